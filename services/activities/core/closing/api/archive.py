"""API routes for an activity's archive: summary, results and photos."""

from typing import Any

from flask import Response, request
from flask_smorest import Blueprint
from marshmallow import Schema, fields
from werkzeug.datastructures import FileStorage

from services.activities.context import Context
from services.activities.core.closing import views as closing_views
from services.activities.core.closing.operations.archive import (
    AddPhoto,
    SaveSummary,
    add_photo,
    remove_photo,
    save_activity_results,
    save_activity_summary,
)
from services.activities.core.closing.operations.co_hosts import save_co_hosts
from services.activities.core.closing.schemas import (
    CoHostsInput,
    PhotoForm,
    ResultsInput,
    SummaryInput,
)
from services.activities.core.programme.api import optional_revision
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.schemas import ActivityAnswer
from services.activities.core.programme.views import get_managed_activity, serialise_activity
from shared.imports.http import Routes
from shared.json_types import JsonDict
from shared.pictures import MAX_BYTES
from shared.web import allow, current, sends
from shared.web.openapi import documents_if_match
from shared.web.revisions import etag, if_match
from shared.web.schemas import Instant


class SummaryAnswer(Schema):
    activity_id = fields.String(required=True, attribute="_id")
    summary = fields.String(required=True)
    revision = fields.Integer(required=True)


class PhotoAnswer(Schema):
    """A photo's metadata. ``about`` is its alternative text."""

    photo_id = fields.String(required=True, attribute="_id")
    about = fields.String(required=True)
    width = fields.Integer(required=True)
    height = fields.Integer(required=True)
    added_at = Instant(required=True)


class PhotosAnswer(Schema):
    items = fields.List(fields.Nested(PhotoAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Routes("files", __name__, url_prefix="/api/v1/activities")

    @routes.before_request
    def raise_upload_limit() -> None:
        if request.endpoint == "files.add":
            request.max_content_length = MAX_BYTES + 64 * 1024

    @routes.post("/<string:activity_id>/photos")
    @allow("volunteer")
    @routes.arguments(PhotoForm(), location="files", unknown=None)
    @routes.response(201, PhotoAnswer())
    def add(form: dict[str, FileStorage], activity_id: str) -> JsonDict:
        """Upload a photo.

        Accepts JPEG, PNG, HEIC or WebP up to 30 MB. It is resized and its metadata removed.
        """
        message = AddPhoto(activity_id, form["photo"].read(), str(form["about"]), current())
        return add_photo(message, context=context)

    @routes.get("/<string:activity_id>/photos")
    @allow("volunteer")
    @routes.response(200, PhotosAnswer())
    def list_photos(activity_id: str) -> JsonDict:
        """List an activity's photos."""
        return {
            "items": closing_views.list_archive_photos(activity_id, current(), store=context.store)
        }

    @routes.get("/<string:activity_id>/photos/<string:photo_id>")
    @allow("volunteer")
    @sends(routes, "image/jpeg")
    def get_photo(activity_id: str, photo_id: str) -> Response:
        """Download a photo."""
        photo = closing_views.get_archive_photo(
            activity_id, photo_id, current(), store=context.store
        )
        response = Response(photo["data"], mimetype="image/jpeg")
        response.headers["X-Content-Type-Options"] = "nosniff"
        return response

    @routes.delete("/<string:activity_id>/photos/<string:photo_id>")
    @allow("volunteer")
    @routes.response(204)
    def delete_photo(activity_id: str, photo_id: str) -> None:
        """Delete a photo from an activity that is not yet closed."""
        remove_photo(activity_id, photo_id, current(), context=context)

    @routes.put("/<string:activity_id>/summary")
    @allow("volunteer")
    @documents_if_match
    @routes.arguments(SummaryInput())
    @routes.response(200, SummaryAnswer())
    def update_summary(body: JsonDict, activity_id: str) -> Activity:
        """Save an activity's summary.

        Allowed from its start until it is closed, or for 30 days after `end` has closed it.
        Send If-Match to detect concurrent edits.
        """
        message = SaveSummary(activity_id, body["summary"], current(), optional_revision())
        return save_activity_summary(message, context=context)

    @routes.put("/<string:activity_id>/results")
    @allow("volunteer")
    @documents_if_match
    @routes.arguments(ResultsInput())
    @routes.response(200, ActivityAnswer())
    def update_results(body: JsonDict, activity_id: str) -> Any:
        """Save an activity's results.

        Allowed from its start, even after closing. Send If-Match to detect concurrent edits.
        """
        activity = save_activity_results(
            activity_id, body, current(), optional_revision(), context=context
        )
        response = serialise_activity(activity, context.store)
        return response, 200, etag(response)

    @routes.put("/<string:activity_id>/co-hosts")
    @allow("organiser")
    @routes.arguments(CoHostsInput())
    @routes.response(200, ActivityAnswer())
    @if_match(lambda key: get_managed_activity(key, current(), store=context.store))
    def update_co_hosts(body: JsonDict, activity_id: str) -> Any:
        """Replace the co-hosts of a published, ended or closed activity."""
        activity = save_co_hosts(activity_id, body["co_hosts"], current(), context=context)
        response = serialise_activity(activity, context.store)
        return response, 200, etag(response)

    return routes
