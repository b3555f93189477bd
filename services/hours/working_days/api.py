"""API routes for the working-day calendar: official holidays and local exceptions."""

from datetime import date
from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.hours.context import Context
from services.hours.store import Store
from services.hours.working_days.views import calendar_for_year
from shared.security.auth import Identity
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Input, Prose

_DATE_RANGE = validate.Range(min=date(2017, 1, 1), max=date(2100, 12, 31))


class DayArgs(Input):
    """The date of a calendar exception."""

    day = fields.Date(required=True, validate=_DATE_RANGE)


class DayBody(DayArgs):
    """Whether a date is a working day, and the source (a State Council or local notice)."""

    working = fields.Boolean(required=True, truthy={True}, falsy={False})
    reason = Prose(required=True, min=2, max=200)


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


def require_root_administrator(store: Store) -> Identity:
    """Return the caller, who must administer the root organisation: the calendar is site-wide."""
    by = current()
    root = store.copies.root()
    by.must_reach("administrator", root["path"] if root else "/")
    return by
