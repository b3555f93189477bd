"""The API route and schemas of the schedule."""

from typing import get_args

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.activities.context import Context
from services.activities.staffing.schedule.domain import ShiftFilter, State
from services.activities.staffing.schedule.views import list_shifts
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Id, Input, Instant, Text


class ScheduleArgs(Input):
    """A period of at most 42 days, and filters. ``organisation_id`` includes its subtree."""

    since = Instant(data_key="from", required=True)
    until = Instant(data_key="to", required=True)
    organisation_id = Id(load_default=None)
    team_id = Id(load_default=None)
    kind = Text(load_default=None, max=100)
    only_short = fields.Boolean(data_key="short", load_default=False)


class StaffingAnswer(Schema):
    """A shift's numbers. ``filled`` leaves out those ``accepted`` beyond their role's need."""

    needed = fields.Integer(required=True)
    filled = fields.Integer(required=True)
    missing = fields.Integer(required=True)
    accepted = fields.Integer(required=True)
    places = fields.Integer(required=True)
    applied = fields.Integer(required=True)
    waiting = fields.Integer(required=True)


class ScheduledShiftAnswer(Schema):
    shift_id = fields.String(required=True)
    activity_id = fields.String(required=True)
    title = fields.String(required=True)
    kind = fields.String(required=True)
    address = fields.String(required=True)
    organisation_id = fields.String(required=True)
    person_in_charge_id = fields.String(required=True)
    team_ids = fields.List(fields.String(), required=True)
    start = Instant(required=True)
    end = Instant(required=True)
    is_lesson = fields.Boolean(required=True)
    state = fields.String(required=True, validate=validate.OneOf(get_args(State)))
    staffing = fields.Nested(StaffingAnswer(), required=True)


class ScheduleAnswer(Schema):
    """``complete`` is false if only the period's first 3,000 shifts were considered."""

    items = fields.List(fields.Nested(ScheduledShiftAnswer()), required=True)
    complete = fields.Boolean(required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the route. A person in charge needs no role to see their own shifts."""
    routes = Blueprint("schedule", __name__, url_prefix="/api/v1/schedule")

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(ScheduleArgs(), location="query")
    @routes.response(200, ScheduleAnswer())
    def get_schedule(args: JsonDict) -> JsonDict:
        """List the shifts that you manage in a period, soonest first, with their staffing."""
        shifts, is_complete = list_shifts(
            current(), args["since"], args["until"], args["organisation_id"], context=context
        )
        shift_filter = ShiftFilter(args["team_id"], args["kind"], args["only_short"])
        return {"items": shift_filter.apply(shifts), "complete": is_complete}

    return routes
