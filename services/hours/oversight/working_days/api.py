"""API routes for the working-day calendar: official holidays and local exceptions."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.oversight.working_days.schemas import DayArgs, DayBody
from services.hours.oversight.working_days.views import calendar_for_year
from services.hours.oversight.working_days.web import require_root_administrator
from shared.web import allow
from shared.web.problems import language


class DayOut(Schema):
    """A holiday, make-up working day or local exception."""

    day = fields.Date()
    working = fields.Boolean()
    reason = fields.String(allow_none=True)


class Year(Schema):
    """A year's exceptions to the Monday-to-Friday week."""

    year = fields.Integer()
    announced = fields.Boolean()
    warning = fields.String(allow_none=True)
    days = fields.List(fields.Nested(DayOut()))


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/calendar."""
    routes = Blueprint("calendar", __name__, url_prefix="/api/v1/calendar", description="Calendar")

    @routes.get("/<int(min=2017,max=2100):year>")
    @allow("volunteer")
    @routes.response(200, Year())
    def get_year(year: int) -> dict[str, Any]:
        """List a year's holidays and make-up working days."""
        return calendar_for_year(year, store=context.store, language=language())

    @routes.put("/days")
    @allow("administrator")
    @routes.arguments(DayBody())
    @routes.response(200, DayOut())
    def put_day(body: dict[str, Any]) -> dict[str, Any]:
        """Mark a date as a working or non-working day for deadlines."""
        by = require_root_administrator(context.store)
        context.store.calendar.set_override(**body, by=by.volunteer_id, at=context.clock())
        return body

    @routes.delete("/days")
    @allow("administrator")
    @routes.arguments(DayArgs(), location="query")
    @routes.response(204)
    def delete_day(args: dict[str, Any]) -> None:
        """Delete a calendar exception. Safe to repeat."""
        require_root_administrator(context.store)
        context.store.calendar.delete_override(args["day"])

    return routes
