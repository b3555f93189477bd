"""API routes to list, read, create and edit activities."""

from typing import Any

from flask import request
from flask_smorest import Blueprint
from marshmallow import Schema
from marshmallow.fields import Boolean

from services.activities.context import Context
from services.activities.domain.records import Activity, ActivityView
from services.activities.http.inputs import ActivitiesArgs, ActivityFields, NewActivity
from services.activities.http.responses import ActivitiesAnswer, ActivityAnswer, EffectsAnswer
from services.activities.operations.publishing.change_activity import (
    ChangeActivity,
    change_activity,
)
from services.activities.operations.publishing.draft_activity import (
    CopyActivity,
    DraftActivity,
    copy_activity,
    draft_activity,
)
from services.activities.operations.publishing.preview_activity_edit import (
    Effects,
    preview_activity_edit,
)
from services.activities.store import Store
from services.activities.views import activities as views
from shared.json_types import JsonDict
from shared.paging import CursorPage
from shared.refusal import Invalid
from shared.web import allow, current, current_or_none
from shared.web.openapi import documents_if_match
from shared.web.revisions import etag


class IfMatchMissing(Invalid):
    """Raised when an update has no valid If-Match header."""

    zh = "修改时请在 If-Match 中带上读取时的 ETag。"
    en = "Send the current ETag in the If-Match header."


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("activities", __name__, url_prefix="/api/v1/activities")

    @routes.get("")
    @allow("public")
    @routes.arguments(ActivitiesArgs(), location="query")
    @routes.response(200, ActivitiesAnswer())
    def list_activities(args: JsonDict) -> CursorPage[ActivityView]:
        """List activities in order of start time."""
        return views.search_activities(
            args, current_or_none(), store=context.store, now=context.clock()
        )

    @routes.get("/<string:activity_id>")
    @allow("public")
    @routes.response(200, ActivityAnswer())
    def get_activity(activity_id: str) -> Any:
        """Get an activity with its shifts and roles.

        Only organisers can see drafts.
        """
        body = views.get_activity_view(activity_id, current_or_none(), store=context.store)
        return body, 200, etag(body)

    @routes.post("")
    @allow("organiser")
    @routes.arguments(NewActivity())
    @routes.response(201, ActivityAnswer())
    def create_draft(fields: JsonDict) -> Any:
        """Create a draft activity."""
        message = DraftActivity(fields, current())
        return created_response(draft_activity(message, context=context), context.store)

    @routes.post("/<string:activity_id>/copy")
    @allow("organiser")
    @routes.response(201, ActivityAnswer())
    def create_copy(activity_id: str) -> Any:
        """Copy an activity to a new draft."""
        message = CopyActivity(activity_id, current())
        return created_response(copy_activity(message, context=context), context.store)

    @routes.patch("/<string:activity_id>")
    @allow("organiser")
    @documents_if_match
    @routes.arguments(ActivityFields())
    @routes.response(200, ActivityAnswer())
    def update_activity(fields: JsonDict, activity_id: str) -> Any:
        """Update an activity.

        A list of shifts replaces the existing shifts. Requires If-Match.
        """
        message = ChangeActivity(activity_id, required_revision(), fields, current())
        changed = change_activity(message, context=context)
        body = views.serialise_activity(changed, context.store)
        return body, 200, etag(body)

    @routes.post("/<string:activity_id>/effects")
    @allow("organiser")
    @routes.arguments(ActivityFields())
    @routes.arguments(EffectsArgs(), location="query")
    @routes.response(200, EffectsAnswer())
    def preview_update(fields: JsonDict, query: JsonDict, activity_id: str) -> Effects:
        """Preview who an update would affect.

        Accepts the same body as PATCH and saves nothing.
        """
        message = ChangeActivity(activity_id, required_revision(), fields, current())
        return preview_activity_edit(message, context=context, whole_series=query["series"])

    return routes


class EffectsArgs(Schema):
    """Query parameters for previewing the effects of an edit."""

    series = Boolean(load_default=False, metadata={"description": "Include the later weeks."})


def created_response(activity: Activity, store: Store) -> Any:
    """Build the 201 response for a new activity."""
    body = views.serialise_activity(activity, store)
    location = {"Location": f"/api/v1/activities/{body['activity_id']}"}
    return body, 201, etag(body) | location


def optional_revision() -> int | None:
    """Return the revision in If-Match, or None if the header is absent."""
    return required_revision() if "If-Match" in request.headers else None


def required_revision() -> int:
    """Return the revision in If-Match. Raises IfMatchMissing."""
    revision = request.headers.get("If-Match", "").strip().removeprefix("W/").strip('"')
    if not (revision.isascii() and revision.isdigit() and len(revision) < 10):
        raise IfMatchMissing(field="If-Match")
    return int(revision)
