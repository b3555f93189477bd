"""API routes for hour balances, statements and organisation totals."""

from typing import Any

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.domain.periods import Period
from services.hours.http import schemas
from services.hours.views.access import authorise_read
from services.hours.views.balance import get_balance
from services.hours.views.statement import Statement, read_statement
from services.hours.views.totals import totals_by_month, totals_by_organisation
from shared.web import allow, current
from shared.web.problems import language


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/hours."""
    routes = Blueprint("hours", __name__, url_prefix="/api/v1/hours", description="Hours")

    def balance(volunteer_id: str) -> dict[str, Any]:
        authorise_read(volunteer_id, current(), context=context)
        return get_balance(volunteer_id, context.today, store=context.store)

    @routes.get("/me")
    @allow("volunteer")
    @routes.response(200, schemas.Balance())
    def get_my_hours() -> dict[str, Any]:
        """Get your hours, attendances and star rating."""
        return balance(current().volunteer_id)

    @routes.get("/volunteers/<string:volunteer_id>")
    @allow("volunteer")
    @routes.response(200, schemas.Balance())
    def get_hours(volunteer_id: str) -> dict[str, Any]:
        """Get a volunteer's hours (the volunteer or their coordinators)."""
        pending_minutes = context.store.unidentified.minutes(volunteer_id)
        return balance(volunteer_id) | (
            {"waiting_minutes": pending_minutes} if pending_minutes else {}
        )

    def statement(volunteer_id: str, args: dict[str, Any]) -> Statement:
        authorise_read(volunteer_id, current(), context=context)
        page = (args["cursor"], args["limit"])
        return read_statement(volunteer_id, *page, context=context, language=language())

    @routes.get("/me/statement")
    @allow("volunteer")
    @routes.arguments(schemas.StatementArgs(), location="query")
    @routes.response(200, schemas.Statement())
    def get_my_statement(args: dict[str, Any]) -> Statement:
        """List your hour entries with their calculations, newest first."""
        return statement(current().volunteer_id, args)

    @routes.get("/volunteers/<string:volunteer_id>/statement")
    @allow("volunteer")
    @routes.arguments(schemas.StatementArgs(), location="query")
    @routes.response(200, schemas.Statement())
    def get_statement(args: dict[str, Any], volunteer_id: str) -> Statement:
        """List a volunteer's hour entries (the volunteer or their coordinators)."""
        return statement(volunteer_id, args)

    @routes.get("/totals")
    @allow("organiser")
    @routes.arguments(schemas.TotalsArgs(), location="query")
    @routes.response(200, schemas.Totals())
    def get_totals(args: dict[str, Any]) -> dict[str, Any]:
        """Get hour and attendance totals by month or organisation.

        Includes sub-organisations.
        """
        period = Period(args["first"], args["last"])
        read = totals_by_month if args["by"] == "month" else totals_by_organisation
        return read(args["organisation_id"], period, current(), store=context.store)

    return routes
