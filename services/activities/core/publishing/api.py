"""API routes to list, create and edit activities and weekly series, and to change their status."""

from collections.abc import Sequence
from typing import Any, cast

from flask import request
from flask_smorest import Blueprint
from marshmallow import Schema, fields
from werkzeug.datastructures import FileStorage

from services.activities.context import Context
from services.activities.core.closing.operations.closing import (
    CloseActivity,
    close_activity,
    reopen_activity,
)
from services.activities.core.impacts.api import respond_with_preview
from services.activities.core.programme import views as programme_views
from services.activities.core.programme.api import created_response, required_revision
from services.activities.core.programme.domain.records import Activity, ActivityView
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.programme.schemas import (
    ActivitiesAnswer,
    ActivitiesArgs,
    ActivityAnswer,
    ActivityFields,
    EffectsAnswer,
    NewActivity,
)
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.publishing.operations.cancellation import (
    CancelActivity,
    CancelShift,
    cancel_activity,
    cancel_shift,
)
from services.activities.core.publishing.operations.drafts import (
    CopyActivity,
    DraftActivity,
    copy_activity,
    draft_activity,
)
from services.activities.core.publishing.operations.edit_preview import (
    Effects,
    preview_activity_edit,
)
from services.activities.core.publishing.operations.editing import (
    ChangeActivity,
    UndoLastEdit,
    change_activity,
    undo_last_edit,
)
from services.activities.core.publishing.operations.natures import correct_nature
from services.activities.core.publishing.operations.pictures import (
    ChangePicture,
    change_picture,
    prepare_picture,
)
from services.activities.core.publishing.operations.plan_links import (
    AssignActivity,
    assign_activity,
)
from services.activities.core.publishing.operations.publication import (
    PublishActivity,
    publish_activity,
)
from services.activities.core.publishing.operations.series import (
    RepeatWeekly,
    WeekOutcome,
    cancel_series,
    change_series,
    repeat_weekly,
)
from services.activities.core.publishing.operations.venues import correct_venue
from services.activities.core.publishing.schemas import (
    BelongsTo,
    NatureInput,
    RepeatInput,
    VenueInput,
)
from services.activities.store import Store
from shared.contracts.activity_fields import PRIVATE_FIELD_NAMES
from shared.impacts.domain import Consent
from shared.impacts.schemas import ImpactResponse, ReasonAndConsent, take_consent
from shared.imports.http import File, Routes
from shared.json_types import JsonDict
from shared.pictures import MAX_BYTES
from shared.storage.paging import CursorPage
from shared.web import allow, current, current_or_none
from shared.web.openapi import documents_if_match
from shared.web.problems import language
from shared.web.revisions import etag, if_match
from shared.web.schemas import Input, Instant


class EffectsArgs(Schema):
    """Query parameters for previewing the effects of an edit."""

    series = fields.Boolean(
        load_default=False, metadata={"description": "Include the later weeks."}
    )


class PictureForm(Input):
    """An activity's picture."""

    picture = File(required=True)


class WeekAnswer(Schema):
    """The outcome for one week: done, repeated (it already existed) or refused, with a ``reason``.

    ``kept`` lists the fields whose week-specific values a series edit preserved.
    """

    starts_at = Instant(required=True)
    status = fields.String(required=True)
    activity_id = fields.String(required=True, allow_none=True)
    reason = fields.String(required=True, allow_none=True)
    kept = fields.List(fields.String())


class WeeksAnswer(Schema):
    items = fields.List(fields.Nested(WeekAnswer()), required=True)


def activity_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("activities", __name__, url_prefix="/api/v1/activities")

    @routes.get("")
    @allow("public")
    @routes.arguments(ActivitiesArgs(), location="query")
    @routes.response(200, ActivitiesAnswer())
    def list_activities(args: JsonDict) -> CursorPage[ActivityView]:
        """List activities in order of start time."""
        page = programme_views.search_activities(
            args, current_or_none(), context, is_for_page=False
        )
        page["items"] = [_hide_private_fields(activity) for activity in page["items"]]
        return page

    @routes.get("/<string:activity_id>")
    @allow("public")
    @routes.response(200, ActivityAnswer())
    def get_activity(activity_id: str) -> Any:
        """Get an activity with its shifts and roles.

        Only organisers can see drafts. Protected names and personal numbers in its texts are
        hidden, unless you manage it.
        """
        activity = programme_views.get_activity_for_caller(activity_id, current_or_none(), context)
        body = programme_views.serialise_activity(activity, context.store)
        return _hide_private_fields(body), 200, etag(body)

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
        return _activity_response(change_activity(message, context=context), context.store)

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


def _hide_private_fields(activity: ActivityView) -> ActivityView:
    """Remove the fields that are not public, unless the caller is an organiser in its scope."""
    caller = current_or_none()
    if caller and caller.reaches("organiser", activity["organisation_path"]):
        return activity
    public = {name: value for name, value in activity.items() if name not in PRIVATE_FIELD_NAMES}
    return cast(ActivityView, public)


def transition_blueprint(context: Context) -> Blueprint:
    """Build the routes; each returns the updated activity."""
    routes = Blueprint("steps", __name__, url_prefix="/api/v1")

    @routes.post("/activities/<string:activity_id>/publish")
    @allow("organiser")
    @routes.response(200, ActivityAnswer())
    def publish(activity_id: str) -> Any:
        """Publish a draft.

        It needs a `description`, `risks`, an `address`, and future shifts that each have a role.
        With `bodily_risk` it also needs `insurance`.
        """
        message = PublishActivity(activity_id, current())
        return _activity_response(publish_activity(message, context=context), context.store)

    @routes.post("/activities/<string:activity_id>/cancel")
    @allow("organiser")
    @routes.arguments(ReasonAndConsent())
    @routes.response(200, ActivityAnswer())
    def cancel(body: JsonDict, activity_id: str) -> Any:
        """Cancel an activity and notify everyone who signed up.

        An activity that was only logged afterwards is voided.
        """
        message = CancelActivity(activity_id, body["reason"], current(), take_consent(body))
        return _activity_response(cancel_activity(message, context=context), context.store)

    @routes.post("/activities/<string:activity_id>/close")
    @allow("organiser")
    @routes.response(200, ActivityAnswer())
    def close(activity_id: str) -> Any:
        """Close an activity that has ended."""
        message = CloseActivity(activity_id, current())
        return _activity_response(close_activity(message, context=context), context.store)

    @routes.post("/activities/<string:activity_id>/reopen")
    @allow("organiser")
    @routes.response(200, ActivityAnswer())
    def reopen(activity_id: str) -> Any:
        """Reopen a closed activity to correct its summary or photos."""
        return _activity_response(
            reopen_activity(activity_id, current(), context=context), context.store
        )

    @routes.post("/shifts/<string:shift_id>/cancel")
    @allow("organiser")
    @routes.arguments(ReasonAndConsent())
    @routes.response(200, ActivityAnswer())
    def cancel_one_shift(body: JsonDict, shift_id: str) -> Any:
        """Cancel a shift. Cancelling the last one cancels the activity."""
        message = CancelShift(shift_id, body["reason"], current(), take_consent(body))
        return _activity_response(cancel_shift(message, context=context), context.store)

    @routes.post("/activities/<string:activity_id>/take-back")
    @allow("organiser")
    @routes.response(200, ActivityAnswer())
    def undo_last_change(activity_id: str) -> Any:
        """Undo the last edit or cancellation.

        Allowed until ``take_back_until``. Sign-ups are restored and the volunteers are notified.
        """
        message = UndoLastEdit(activity_id, current())
        return _activity_response(undo_last_edit(message, context=context), context.store)

    @routes.put("/activities/<string:activity_id>/belongs-to")
    @allow("organiser")
    @routes.arguments(BelongsTo())
    @routes.response(200, ActivityAnswer())
    @if_match(lambda key: get_managed_activity(key, current(), store=context.store))
    def link_to_plans(body: JsonDict, activity_id: str) -> Any:
        """Link an activity to plan items and projects, even after it ends."""
        message = AssignActivity(activity_id, body["belongs_to"], current())
        return _activity_response(assign_activity(message, context=context), context.store)

    @routes.put("/activities/<string:activity_id>/venue")
    @allow("organiser")
    @routes.arguments(VenueInput())
    @routes.response(200, ActivityAnswer())
    @if_match(lambda key: get_managed_activity(key, current(), store=context.store))
    def update_venue(body: JsonDict, activity_id: str) -> Any:
        """Set the venue for which an activity counts, even after it ends.

        The address stays, unless the venue is a shelter.
        """
        activity = correct_venue(activity_id, body["place_id"], current(), context=context)
        return _activity_response(activity, context.store)

    @routes.put("/activities/<string:activity_id>/nature")
    @allow("organiser")
    @routes.arguments(NatureInput())
    @routes.response(200, ActivityAnswer())
    @if_match(lambda key: get_managed_activity(key, current(), store=context.store))
    def update_nature(body: JsonDict, activity_id: str) -> Any:
        """Correct what an activity counts as, even after it ends.

        One that has learners by name stays a class.
        """
        activity = correct_nature(activity_id, body["nature"], current(), context=context)
        return _activity_response(activity, context.store)

    return routes


def _activity_response(activity: Activity, store: Store) -> Any:
    """Build the 200 response with the activity and its ETag."""
    body = programme_views.serialise_activity(activity, store)
    return body, 200, etag(body)


def picture_blueprint(context: Context) -> Blueprint:
    routes = Routes("activity_pictures", __name__, url_prefix="/api/v1/activities")

    @routes.before_request
    def raise_upload_limit() -> None:
        request.max_content_length = MAX_BYTES + 64 * 1024

    @routes.post("/<string:activity_id>/picture")
    @allow("organiser")
    @routes.arguments(PictureForm(), location="files", unknown=None)
    @routes.response(200, ActivityAnswer())
    def set_picture(form: dict[str, FileStorage], activity_id: str) -> Any:
        """Add or replace an activity's public picture.

        Accepts JPEG, PNG, HEIC or WebP up to 30 MB. It is resized and its metadata removed.
        """
        get_activity_in_scope(activity_id, current(), context.store)  # before the costly decoding
        message = ChangePicture(activity_id, prepare_picture(form["picture"].read()), current())
        return _activity_response(change_picture(message, context=context), context.store)

    @routes.delete("/<string:activity_id>/picture")
    @allow("organiser")
    @routes.response(204)
    def remove_picture(activity_id: str) -> None:
        """Delete an activity's picture, whatever its status."""
        change_picture(ChangePicture(activity_id, b"", current()), context=context)

    return routes


def series_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("series", __name__, url_prefix="/api/v1/activities")

    @routes.post("/<string:activity_id>/repeat")
    @allow("organiser")
    @routes.arguments(RepeatInput())
    @routes.response(200, WeeksAnswer())
    def create_series(body: JsonDict, activity_id: str) -> JsonDict:
        """Repeat an activity weekly, as drafts or published.

        Weeks that already exist are not duplicated.
        """
        message = RepeatWeekly(
            activity_id, body["times"], body["publish"], current(), body["weeks"]
        )
        return _serialise_weeks(repeat_weekly(message, context=context))

    @routes.patch("/<string:activity_id>/series")
    @allow("organiser")
    @documents_if_match
    @routes.arguments(ActivityFields())
    @routes.response(200, WeeksAnswer())
    def update_series(body: JsonDict, activity_id: str) -> JsonDict:
        """Update this and all later activities in the series.

        Requires If-Match.
        """
        message = ChangeActivity(activity_id, required_revision(), body, current())
        return _serialise_weeks(change_series(message, context=context))

    @routes.post("/<string:activity_id>/series/cancel")
    @allow("organiser")
    @routes.arguments(ReasonAndConsent())
    @routes.response(200, WeeksAnswer())
    def cancel_remaining_weeks(body: JsonDict, activity_id: str) -> JsonDict:
        """Cancel this and all later activities in the series."""
        message = CancelActivity(activity_id, body["reason"], current(), take_consent(body))
        return _serialise_weeks(cancel_series(message, context=context))

    return routes


def preview_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("cancellation_previews", __name__, url_prefix="/api/v1")

    @routes.post("/activities/<string:activity_id>/cancel/preview")
    @allow("organiser")
    @routes.response(200, ImpactResponse())
    def preview_cancellation(activity_id: str) -> JsonDict:
        """Preview whom cancelling an activity would affect."""

        def run(consent: Consent) -> None:
            cancel_activity(CancelActivity(activity_id, "-", current(), consent), context=context)

        return respond_with_preview(run, context)

    @routes.post("/activities/<string:activity_id>/series/cancel/preview")
    @allow("organiser")
    @routes.response(200, ImpactResponse())
    def preview_series_cancellation(activity_id: str) -> JsonDict:
        """Preview whom cancelling this and all later activities in the series would affect."""

        def run(consent: Consent) -> None:
            cancel_series(CancelActivity(activity_id, "-", current(), consent), context=context)

        return respond_with_preview(run, context)

    @routes.post("/shifts/<string:shift_id>/cancel/preview")
    @allow("organiser")
    @routes.response(200, ImpactResponse())
    def preview_shift_cancellation(shift_id: str) -> JsonDict:
        """Preview whom cancelling a shift would affect."""

        def run(consent: Consent) -> None:
            cancel_shift(CancelShift(shift_id, "-", current(), consent), context=context)

        return respond_with_preview(run, context)

    return routes


def _serialise_weeks(weeks: Sequence[WeekOutcome]) -> JsonDict:
    return {
        "items": [
            {
                "starts_at": week.starts_at,
                "status": week.status,
                "activity_id": week.activity and week.activity["_id"],
                "reason": week.refusal and week.refusal.text(language()),
                "kept": week.kept,
            }
            for week in weeks
        ]
    }
