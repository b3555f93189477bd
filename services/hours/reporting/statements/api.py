"""API routes and schemas for balances, statements and organisation totals, in whole minutes."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.core.access.views import authorise_read
from services.hours.core.earlier_hours.api import ImportedEntry
from services.hours.core.held_hours.operations import list_profile_ids, sum_unconfirmed_minutes
from services.hours.core.ledger.api import Line
from services.hours.core.ledger.views import get_balance
from services.hours.reporting.statements.views import StatementPage, read_statement
from services.hours.reporting.statistics import api as statistics_api
from services.hours.reporting.statistics.domain.periods import Period
from services.hours.reporting.statistics.views import totals_by_month, totals_by_organisation
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import CursorArgs


class StatementArgs(CursorArgs):
    """Pagination of a statement."""


class NextStar(Schema):
    """The next star rating that the volunteer can reach."""

    star = fields.Integer()
    minutes = fields.Integer(metadata={"description": "Minutes still needed to reach it."})


class Balance(Schema):
    """A volunteer's total hours, attendances and star rating."""

    volunteer_id = fields.String()
    minutes = fields.Integer()
    back_minutes = fields.Integer(metadata={"description": "Minutes that are back-entries."})
    imported_minutes = fields.Integer(metadata={"description": "The imported part, if any."})
    attendances = fields.Integer(
        metadata={"description": "Shifts attended, and imported entries with a full date (人次)."}
    )
    star = fields.Integer()
    next_star = fields.Nested(NextStar(), allow_none=True)
    may_apply_for = fields.Integer(
        allow_none=True, metadata={"description": "The star the volunteer can apply for, if any."}
    )
    waiting_minutes = fields.Integer(
        metadata={"description": "Minutes held for a coordinator's confirmation or an ID."}
    )


class Statement(Schema):
    """A page of a volunteer's hour entries."""

    items = fields.List(fields.Nested(Line()))
    imported = fields.List(
        fields.Nested(ImportedEntry()), metadata={"description": "On the first page, if any."}
    )
    next_cursor = fields.String(allow_none=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/hours."""
    routes = Blueprint("hours", __name__, url_prefix="/api/v1/hours", description="Hours")

    def balance(volunteer_id: str) -> dict[str, Any]:
        authorise_read(volunteer_id, current(), context=context)
        return get_balance(volunteer_id, context.today, store=context.store)

    @routes.get("/me")
    @allow("volunteer")
    @routes.response(200, Balance())
    def get_my_hours() -> dict[str, Any]:
        """Get your hours, attendances and star rating."""
        return balance(current().volunteer_id)

    @routes.get("/volunteers/<string:volunteer_id>")
    @allow("volunteer")
    @routes.response(200, Balance())
    def get_hours(volunteer_id: str) -> dict[str, Any]:
        """Get a volunteer's hours (the volunteer or their coordinators)."""
        profile_ids = list_profile_ids(volunteer_id, context)
        pending_minutes = context.store.held_attendances.minutes(*profile_ids)
        pending_minutes += sum_unconfirmed_minutes(profile_ids, context.store)
        return balance(volunteer_id) | (
            {"waiting_minutes": pending_minutes} if pending_minutes else {}
        )

    def statement(volunteer_id: str, args: dict[str, Any]) -> StatementPage:
        authorise_read(volunteer_id, current(), context=context)
        page = (args["cursor"], args["limit"])
        is_own = volunteer_id == current().volunteer_id
        return read_statement(
            volunteer_id, *page, context=context, language=language(), is_own=is_own
        )

    @routes.get("/me/statement")
    @allow("volunteer")
    @routes.arguments(StatementArgs(), location="query")
    @routes.response(200, Statement())
    def get_my_statement(args: dict[str, Any]) -> StatementPage:
        """List your hour entries with their calculations, newest first."""
        return statement(current().volunteer_id, args)

    @routes.get("/volunteers/<string:volunteer_id>/statement")
    @allow("volunteer")
    @routes.arguments(StatementArgs(), location="query")
    @routes.response(200, Statement())
    def get_statement(args: dict[str, Any], volunteer_id: str) -> StatementPage:
        """List a volunteer's hour entries (the volunteer or their coordinators)."""
        return statement(volunteer_id, args)

    @routes.get("/totals")
    @allow("organiser")
    @routes.arguments(statistics_api.TotalsArgs(), location="query")
    @routes.response(200, statistics_api.Totals())
    def get_totals(args: dict[str, Any]) -> dict[str, Any]:
        """Get hour and attendance totals by month or organisation.

        Includes sub-organisations.
        """
        period = Period(args["first"], args["last"])
        read = totals_by_month if args["by"] == "month" else totals_by_organisation
        return read(args["organisation_id"], period, current(), store=context.store)

    return routes
