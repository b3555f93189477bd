"""/activities/{id}/repeat and /series: the weeks of a series, each with its own outcome."""

from collections.abc import Sequence
from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.activities.context import Context
from services.activities.domain.weeks import MOST_WEEKS
from services.activities.http.activities import revision_seen
from services.activities.http.inputs import ActivityFields, Reason
from services.activities.operations.publishing.cancel_activity import CancelActivity
from services.activities.operations.publishing.change_activity import ChangeActivity
from services.activities.operations.publishing.change_series import cancel_series, change_series
from services.activities.operations.publishing.repeat_weekly import (
    Repeated,
    RepeatWeekly,
    repeat_weekly,
)
from shared.web import allow, current
from shared.web.openapi import documents_if_match
from shared.web.problems import language
from shared.web.schemas import Input, Instant, WholeNumber, YesNo

Plain = dict[str, Any]


class RepeatInput(Input):
    """``times``: in how many of the weeks to come; ``weeks``: in these of them, as 1, 2, 4."""

    times = WholeNumber(required=True, min=1, max=MOST_WEEKS)
    publish = YesNo(load_default=False)
    weeks = fields.List(
        WholeNumber(min=1, max=MOST_WEEKS),
        load_default=None,
        allow_none=True,
        validate=validate.Length(min=1, max=MOST_WEEKS),
    )


class WeekAnswer(Schema):
    """``status``: done, repeated (it stood there already) or refused; then ``reason`` says why.

    ``kept``: the fields in which a series edit left this week's exception alone.
    """

    starts_at = Instant(required=True)
    status = fields.String(required=True)
    activity_id = fields.String(required=True, allow_none=True)
    reason = fields.String(required=True, allow_none=True)
    kept = fields.List(fields.String())


class WeeksAnswer(Schema):
    items = fields.List(fields.Nested(WeekAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Repeating, and changing or cancelling what follows too."""
    routes = Blueprint("series", __name__, url_prefix="/api/v1/activities")

    @routes.post("/<string:activity_id>/repeat")
    @allow("organiser")
    @routes.arguments(RepeatInput())
    @routes.response(200, WeeksAnswer())
    def repeat(body: Plain, activity_id: str) -> Plain:
        """The same in the weeks to come, as drafts or published; one a week, however often it is
        asked for."""
        message = RepeatWeekly(
            activity_id, body["times"], body["publish"], current(), body["weeks"]
        )
        return _answer(repeat_weekly(message, context=context))

    @routes.patch("/<string:activity_id>/series")
    @allow("organiser")
    @documents_if_match
    @routes.arguments(ActivityFields())
    @routes.response(200, WeeksAnswer())
    def change(body: Plain, activity_id: str) -> Plain:
        """Change this activity and all that follow it in its series alike. Needs If-Match."""
        message = ChangeActivity(activity_id, revision_seen(), body, current())
        return _answer(change_series(message, context=context))

    @routes.post("/<string:activity_id>/series/cancel")
    @allow("organiser")
    @routes.arguments(Reason())
    @routes.response(200, WeeksAnswer())
    def cancel(body: Plain, activity_id: str) -> Plain:
        """Cancel this activity and all that follow it in its series."""
        message = CancelActivity(activity_id, body["reason"], current())
        return _answer(cancel_series(message, context=context))

    return routes


def _answer(weeks: Sequence[Repeated]) -> Plain:
    return {
        "items": [
            {
                "starts_at": one.starts_at,
                "status": one.status,
                "activity_id": one.activity and one.activity["_id"],
                "reason": one.refusal and one.refusal.text(language()),
                "kept": one.kept,
            }
            for one in weeks
        ]
    }
