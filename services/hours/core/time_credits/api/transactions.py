"""API routes to list transactions, and to donate or transfer time credits."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.core.access.views import authorise_read
from services.hours.core.time_credits.domain.journals import (
    TimeCreditJournal,
    team_wallet,
    volunteer_wallet,
)
from services.hours.core.time_credits.operations.gifts import (
    donate_for_team,
    donate_minutes,
    transfer_minutes,
)
from services.hours.core.time_credits.schemas import DonationBody, Gift, TransferBody
from services.hours.core.time_credits.views import (
    must_reach_team,
    serialise_wallet_entries,
    wallet_statement,
)
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import CursorArgs, Instant


class StatementArgs(CursorArgs):
    """Pagination of a wallet statement."""


class CurrencyLine(Schema):
    """A wallet transaction."""

    journal_id = fields.String()
    kind = fields.String()
    minutes = fields.Integer(metadata={"description": "Negative for outgoing amounts."})
    explanation = fields.String()
    reason = fields.String(allow_none=True)
    refers = fields.String(allow_none=True)
    at = Instant()


class CurrencyStatement(Schema):
    """A page of wallet transactions."""

    items = fields.List(fields.Nested(CurrencyLine()))
    next_cursor = fields.String(allow_none=True)


def add_transaction_routes(routes: Blueprint, context: Context) -> None:
    """Declare the routes of statements, donations and transfers."""

    def statement(wallet: str, args: dict[str, Any]) -> dict[str, Any]:
        page = (args["cursor"], args["limit"])
        return wallet_statement(wallet, *page, context=context, language=language())

    @routes.get("/me/statement")
    @allow("volunteer")
    @routes.arguments(StatementArgs(), location="query")
    @routes.response(200, CurrencyStatement())
    def get_my_statement(args: dict[str, Any]) -> dict[str, Any]:
        """List your time credit transactions, newest first."""
        return statement(volunteer_wallet(current().volunteer_id), args)

    @routes.get("/volunteers/<string:volunteer_id>/statement")
    @allow("volunteer")
    @routes.arguments(StatementArgs(), location="query")
    @routes.response(200, CurrencyStatement())
    def get_statement(args: dict[str, Any], volunteer_id: str) -> dict[str, Any]:
        """List a volunteer's transactions (the volunteer or their coordinators)."""
        authorise_read(volunteer_id, current(), context=context)
        return statement(volunteer_wallet(volunteer_id), args)

    @routes.get("/teams/<string:team_id>/statement")
    @allow("volunteer")
    @routes.arguments(StatementArgs(), location="query")
    @routes.response(200, CurrencyStatement())
    def get_team_statement(args: dict[str, Any], team_id: str) -> dict[str, Any]:
        """List the donations a team has received and made."""
        must_reach_team(team_id, current(), store=context.store)
        return statement(team_wallet(team_id), args)

    def line(journal: TimeCreditJournal, wallet: str) -> dict[str, Any]:
        return serialise_wallet_entries([journal], wallet, context=context, language=language())[0]

    @routes.post("/donations")
    @allow("volunteer")
    @routes.arguments(DonationBody())
    @routes.response(201, CurrencyLine())
    def post_donation(body: dict[str, Any]) -> dict[str, Any]:
        """Donate to your organisation's pool or your team. Cannot be undone."""
        journal = donate_minutes(**body, by=current(), context=context)
        return line(journal, volunteer_wallet(current().volunteer_id))

    @routes.post("/teams/<string:team_id>/donations")
    @allow("volunteer")
    @routes.arguments(Gift())
    @routes.response(201, CurrencyLine())
    def post_team_donation(body: dict[str, Any], team_id: str) -> dict[str, Any]:
        """Donate team credits to the organisation's pool. Cannot be undone."""
        journal = donate_for_team(team_id, **body, by=current(), context=context)
        return line(journal, team_wallet(team_id))

    @routes.post("/transfers")
    @allow("volunteer")
    @routes.arguments(TransferBody())
    @routes.response(201, CurrencyLine())
    def post_transfer(body: dict[str, Any]) -> dict[str, Any]:
        """Transfer time credits by volunteer number. Cannot be undone."""
        journal = transfer_minutes(**body, by=current(), context=context)
        return line(journal, volunteer_wallet(current().volunteer_id))
