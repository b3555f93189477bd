"""API routes to create, update and cancel a weekly series, with an outcome for each week."""

from collections.abc import Sequence

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.activities.context import Context
from services.activities.domain.weeks import MAX_WEEKS
from services.activities.http.activities import required_revision
from services.activities.http.inputs import ActivityFields, Reason
from services.activities.operations.publishing.cancel_activity import CancelActivity
from services.activities.operations.publishing.change_activity import ChangeActivity
from services.activities.operations.publishing.change_series import cancel_series, change_series
from services.activities.operations.publishing.repeat_weekly import (
    RepeatWeekly,
    WeekOutcome,
    repeat_weekly,
)
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.openapi import documents_if_match
from shared.web.problems import language
from shared.web.schemas import Input, Instant, WholeNumber, YesNo


class RepeatInput(Input):
    """A weekly repeat for the next ``times`` weeks. ``weeks`` selects a subset, e.g. 1, 2, 4."""

    times = WholeNumber(required=True, min=1, max=MAX_WEEKS)
    publish = YesNo(load_default=False)
    weeks = fields.List(
        WholeNumber(min=1, max=MAX_WEEKS),
        load_default=None,
        allow_none=True,
        validate=validate.Length(min=1, max=MAX_WEEKS),
    )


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


def blueprint(context: Context) -> Blueprint:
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
    @routes.arguments(Reason())
    @routes.response(200, WeeksAnswer())
    def cancel_remaining_weeks(body: JsonDict, activity_id: str) -> JsonDict:
        """Cancel this and all later activities in the series."""
        message = CancelActivity(activity_id, body["reason"], current())
        return _serialise_weeks(cancel_series(message, context=context))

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
