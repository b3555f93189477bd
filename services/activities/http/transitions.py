"""API routes to publish, cancel, close or reopen an activity, undo a change and link to plans."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import fields, validate

from services.activities.context import Context
from services.activities.domain.records import Activity
from services.activities.http.inputs import Reason
from services.activities.http.responses import ActivityAnswer
from services.activities.operations.publishing.assign_activity import (
    AssignActivity,
    assign_activity,
)
from services.activities.operations.publishing.cancel_activity import (
    CancelActivity,
    CancelShift,
    cancel_activity,
    cancel_shift,
)
from services.activities.operations.publishing.close_activity import (
    CloseActivity,
    close_activity,
    reopen_activity,
)
from services.activities.operations.publishing.publish_activity import (
    PublishActivity,
    publish_activity,
)
from services.activities.operations.publishing.undo_last_edit import UndoLastEdit, undo_last_edit
from services.activities.store import Store
from services.activities.views import activities as views
from services.activities.views.managed_activity import get_managed_activity
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.revisions import etag, if_match
from shared.web.schemas import Id, Input


class BelongsTo(Input):
    """The ids of the plan items and projects that an activity counts towards."""

    belongs_to = fields.List(Id(), required=True, validate=validate.Length(max=10))


def blueprint(context: Context) -> Blueprint:
    """Build the routes; each returns the updated activity."""
    routes = Blueprint("steps", __name__, url_prefix="/api/v1")

    @routes.post("/activities/<string:activity_id>/publish")
    @allow("organiser")
    @routes.response(200, ActivityAnswer())
    def publish(activity_id: str) -> Any:
        """Publish a draft.

        Its shifts must be in the future and its risks must be stated.
        """
        message = PublishActivity(activity_id, current())
        return _activity_response(publish_activity(message, context=context), context.store)

    @routes.post("/activities/<string:activity_id>/cancel")
    @allow("organiser")
    @routes.arguments(Reason())
    @routes.response(200, ActivityAnswer())
    def cancel(body: JsonDict, activity_id: str) -> Any:
        """Cancel an activity and notify everyone who signed up.

        An activity that was only logged afterwards is voided.
        """
        message = CancelActivity(activity_id, body["reason"], current())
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
    @routes.arguments(Reason())
    @routes.response(200, ActivityAnswer())
    def cancel_one_shift(body: JsonDict, shift_id: str) -> Any:
        """Cancel a shift. Cancelling the last one cancels the activity."""
        message = CancelShift(shift_id, body["reason"], current())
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

    return routes


def _activity_response(activity: Activity, store: Store) -> Any:
    """Build the 200 response with the activity and its ETag."""
    body = views.serialise_activity(activity, store)
    return body, 200, etag(body)
