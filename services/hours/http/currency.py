"""API routes for time credits: wallets, statements, and irreversible donations and transfers.

Time credits (``currency`` in code) are spendable minutes earned by volunteering.
"""

from typing import Any

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.domain.ledger.currency import CurrencyJournal, team_wallet, volunteer_wallet
from services.hours.http import currency_schemas as schemas
from services.hours.operations.ledger.donate_minutes import donate_for_team, donate_minutes
from services.hours.operations.ledger.transfer_minutes import transfer_minutes
from services.hours.views.access import authorise_read
from services.hours.views.ledger.wallet import (
    must_reach_team,
    organisation_wallets,
    read_team_wallet,
    read_wallet,
)
from services.hours.views.ledger.wallet_statement import serialise_wallet_entries, wallet_statement
from shared.web import allow, current
from shared.web.problems import language


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/currency."""
    routes = Blueprint(
        "currency", __name__, url_prefix="/api/v1/currency", description="Time credits"
    )
    _add_wallet_routes(routes, context)
    _add_statement_routes(routes, context)
    _add_gift_routes(routes, context)
    return routes


def _add_wallet_routes(routes: Blueprint, context: Context) -> None:
    def wallet(volunteer_id: str) -> dict[str, Any]:
        authorise_read(volunteer_id, current(), context=context)
        return read_wallet(volunteer_id, context.today, store=context.store)

    @routes.get("/me")
    @allow("volunteer")
    @routes.response(200, schemas.Purse())
    def get_my_wallet() -> dict[str, Any]:
        """Get your wallet and your teams' wallets."""
        return wallet(current().volunteer_id)

    @routes.get("/volunteers/<string:volunteer_id>")
    @allow("volunteer")
    @routes.response(200, schemas.Purse())
    def get_wallet(volunteer_id: str) -> dict[str, Any]:
        """Get a volunteer's wallet (the volunteer or their coordinators)."""
        return wallet(volunteer_id)

    @routes.get("/teams/<string:team_id>")
    @allow("volunteer")
    @routes.response(200, schemas.TeamPurse())
    def get_team_wallet(team_id: str) -> dict[str, Any]:
        """Get a team's wallet (its members or coordinators)."""
        return read_team_wallet(team_id, current(), store=context.store)

    @routes.get("/organisations/<string:organisation_id>")
    @allow("organiser")
    @routes.response(200, schemas.OrganisationPurses())
    def get_organisation_wallets(organisation_id: str) -> dict[str, Any]:
        """Get an organisation's donated, redeemed and expired time credits."""
        return organisation_wallets(organisation_id, current(), store=context.store)


def _add_statement_routes(routes: Blueprint, context: Context) -> None:
    def statement(wallet: str, args: dict[str, Any]) -> dict[str, Any]:
        page = (args["cursor"], args["limit"])
        return wallet_statement(wallet, *page, context=context, language=language())

    @routes.get("/me/statement")
    @allow("volunteer")
    @routes.arguments(schemas.StatementArgs(), location="query")
    @routes.response(200, schemas.CurrencyStatement())
    def get_my_statement(args: dict[str, Any]) -> dict[str, Any]:
        """List your time credit transactions, newest first."""
        return statement(volunteer_wallet(current().volunteer_id), args)

    @routes.get("/volunteers/<string:volunteer_id>/statement")
    @allow("volunteer")
    @routes.arguments(schemas.StatementArgs(), location="query")
    @routes.response(200, schemas.CurrencyStatement())
    def get_statement(args: dict[str, Any], volunteer_id: str) -> dict[str, Any]:
        """List a volunteer's transactions (the volunteer or their coordinators)."""
        authorise_read(volunteer_id, current(), context=context)
        return statement(volunteer_wallet(volunteer_id), args)

    @routes.get("/teams/<string:team_id>/statement")
    @allow("volunteer")
    @routes.arguments(schemas.StatementArgs(), location="query")
    @routes.response(200, schemas.CurrencyStatement())
    def get_team_statement(args: dict[str, Any], team_id: str) -> dict[str, Any]:
        """List the donations a team has received and made."""
        must_reach_team(team_id, current(), store=context.store)
        return statement(team_wallet(team_id), args)


def _add_gift_routes(routes: Blueprint, context: Context) -> None:
    def line(journal: CurrencyJournal, wallet: str) -> dict[str, Any]:
        return serialise_wallet_entries([journal], wallet, context=context, language=language())[0]

    @routes.post("/donations")
    @allow("volunteer")
    @routes.arguments(schemas.DonationBody())
    @routes.response(201, schemas.CurrencyLine())
    def post_donation(body: dict[str, Any]) -> dict[str, Any]:
        """Donate to your organisation's pool or your team. Cannot be undone."""
        journal = donate_minutes(**body, by=current(), context=context)
        return line(journal, volunteer_wallet(current().volunteer_id))

    @routes.post("/teams/<string:team_id>/donations")
    @allow("volunteer")
    @routes.arguments(schemas.Gift())
    @routes.response(201, schemas.CurrencyLine())
    def post_team_donation(body: dict[str, Any], team_id: str) -> dict[str, Any]:
        """Donate team credits to the organisation's pool. Cannot be undone."""
        journal = donate_for_team(team_id, **body, by=current(), context=context)
        return line(journal, team_wallet(team_id))

    @routes.post("/transfers")
    @allow("volunteer")
    @routes.arguments(schemas.TransferBody())
    @routes.response(201, schemas.CurrencyLine())
    def post_transfer(body: dict[str, Any]) -> dict[str, Any]:
        """Transfer time credits by volunteer number. Cannot be undone."""
        journal = transfer_minutes(**body, by=current(), context=context)
        return line(journal, volunteer_wallet(current().volunteer_id))
