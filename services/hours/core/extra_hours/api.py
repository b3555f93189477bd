"""API routes to list and decide extra hours (hours over the daily limit)."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.core.extra_hours.domain import parse_long_day
from services.hours.core.extra_hours.operations import Decision, decide_long_day
from services.hours.core.extra_hours.schemas import LongDayBody
from services.hours.core.extra_hours.views import list_pending_approvals, list_volunteer_long_days
from services.hours.core.ledger.domain.approval_types import Approval
from shared.web import allow, current
from shared.web.conditions import unmet_conditions_field
from shared.web.schemas import CursorArgs, Instant


class Decided(Schema):
    """One approver's decision on a day's extra hours."""

    decision = fields.String()
    stage = fields.Integer()
    minutes = fields.Integer(
        metadata={"description": ("The day's credited minutes after this decision.")}
    )
    by = fields.String()
    at = Instant()
    reason = fields.String()


class Part(Schema):
    """One attendance of the day."""

    attendance_id = fields.String()
    activity_title = fields.String()
    organisation_id = fields.String()
    minutes = fields.Integer()
    held = fields.Integer()


class LongDay(Schema):
    """A day on which a volunteer exceeded the daily limit, with its approval status."""

    volunteer_id = fields.String()
    name = fields.String(allow_none=True)
    date = fields.String()
    minutes = fields.Integer(metadata={"description": "Minutes credited."})
    held = fields.Integer(metadata={"description": "Minutes over the daily limit."})
    waiting = fields.Boolean(metadata={"description": "Whether a decision is pending."})
    stage = fields.Integer(
        allow_none=True, metadata={"description": "1: the parent organisation, 2: the level above"}
    )
    ceiling = fields.Integer(
        allow_none=True, metadata={"description": "The most minutes this stage can approve."}
    )
    claims = fields.List(fields.Nested(Part()))
    decisions = fields.List(fields.Nested(Decided()))
    unmet_conditions = unmet_conditions_field()


class LongDays(Schema):
    """A page of days over the daily limit."""

    items = fields.List(fields.Nested(LongDay()))
    next_cursor = fields.String(allow_none=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/approvals."""
    routes = Blueprint(
        "approvals", __name__, url_prefix="/api/v1/approvals", description="Extra hours"
    )

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, LongDays())
    def get_approvals(args: dict[str, Any]) -> dict[str, Any]:
        """List extra hours awaiting your approval, oldest first."""
        return list_pending_approvals(current(), **args, context=context)

    @routes.get("/me")
    @allow("volunteer")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, LongDays())
    def get_my_long_days(args: dict[str, Any]) -> dict[str, Any]:
        """List your extra hours and their decisions, newest first."""
        return list_volunteer_long_days(current().volunteer_id, **args, context=context)

    @routes.post("/<string:volunteer_id>/<string:day>")
    @allow("coordinator")
    @routes.arguments(LongDayBody())
    @routes.response(200, LongDay())
    def post_decision(body: dict[str, Any], volunteer_id: str, day: str) -> Approval:
        """Approve or reject extra hours.

        You cannot decide on your own hours or on hours you recorded.
        """
        approve = body["decision"] == "approve"
        return decide_long_day(
            volunteer_id,
            parse_long_day(day),
            Decision(approve, body["reason"], body["minutes_up_to"]),
            by=current(),
            context=context,
        )

    return routes
