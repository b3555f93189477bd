"""API routes to sign up for a weekly series and to leave it."""

from collections.abc import Sequence

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.sign_ups.operations import series
from services.activities.core.sign_ups.operations.sign_up import get_shift_activity
from services.activities.core.sign_ups.schemas import SeriesSignUpInput, to_request
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Instant


class SeriesShift(Schema):
    shift_id = fields.String(required=True)
    start = Instant(required=True)


class SeriesShiftList(Schema):
    items = fields.List(fields.Nested(SeriesShift()), required=True)


class DateResult(SeriesShift):
    """One date's outcome: the sign-up's status, or "refused" with a ``reason``."""

    status = fields.String(required=True)
    sign_up_id = fields.String(required=True, allow_none=True)
    reason = fields.String(required=True, allow_none=True)


class DateResultList(Schema):
    items = fields.List(fields.Nested(DateResult()), required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("series_sign_ups", __name__, url_prefix="/api/v1")

    @routes.get("/shifts/<string:shift_id>/series")
    @allow("public")
    @routes.response(200, SeriesShiftList())
    def list_series_dates(shift_id: str) -> JsonDict:
        """List this shift and its weekly repeats that have not started."""
        activity = get_shift_activity(shift_id, context.store)
        dates = series.list_dates(activity, find_shift(activity, shift_id), context)
        return {"items": [date.shift for date in dates]}

    @routes.post("/shifts/<string:shift_id>/series/sign-ups")
    @allow("volunteer", provisional=True)
    @routes.arguments(SeriesSignUpInput())
    @routes.response(200, DateResultList())
    def create_series_sign_ups(body: JsonDict, shift_id: str) -> JsonDict:
        """Sign up for this shift and its weekly repeats, with an outcome for each date."""
        message = to_request(body, shift_id, context)
        return _serialise(series.sign_up_for_series(message, body["shift_ids"], context=context))

    @routes.post("/shifts/<string:shift_id>/series/withdraw")
    @allow("volunteer", provisional=True)
    @routes.response(200, DateResultList())
    def cancel_series_sign_ups(shift_id: str) -> JsonDict:
        """Cancel your sign-ups for this shift and its weekly repeats."""
        return _serialise(series.leave_series(shift_id, current().volunteer_id, context=context))

    return routes


def _serialise(outcomes: Sequence[series.DateOutcome]) -> JsonDict:
    return {
        "items": [
            {
                "shift_id": date.shift_id,
                "start": date.start,
                "status": date.sign_up["status"] if date.sign_up else "refused",
                "sign_up_id": date.sign_up and date.sign_up["_id"],
                "reason": date.refusal and date.refusal.text(language()),
            }
            for date in outcomes
        ]
    }
