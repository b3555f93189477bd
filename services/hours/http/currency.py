"""Routes of the time currency: what a wallet holds, and giving it away. Nothing undoes a gift."""

from typing import Any

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.domain.ledger.currency import team_wallet, volunteer_wallet
from services.hours.http import currency_schemas as schemas
from services.hours.operations.ledger.donate_minutes import donate_for_team, donate_minutes
from services.hours.operations.ledger.transfer_minutes import transfer_minutes
from services.hours.views.access import authorise_read
from services.hours.views.ledger.wallet import (
    must_reach_team,
    organisation_wallets,
    team_wallet_of,
    wallet_of,
)
from services.hours.views.ledger.wallet_statement import lines_of, wallet_statement
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.problems import language


def blueprint(context: Context) -> Blueprint:
    """The routes under /api/v1/currency."""
    routes = Blueprint(
        "currency", __name__, url_prefix="/api/v1/currency", description="Time currency"
    )
    _wallets(routes, context)
    _statements(routes, context)
    _gifts(routes, context)
    return routes


def _wallets(routes: Blueprint, context: Context) -> None:
    def wallet(volunteer_id: str) -> dict[str, Any]:
        authorise_read(volunteer_id, current(), context=context)
        return wallet_of(volunteer_id, context.today, store=context.store)

    @routes.get("/me")
    @allow("volunteer")
    @routes.response(200, schemas.Purse())
    def get_my_wallet() -> dict[str, Any]:
        """My time currency, and my teams'."""
        return wallet(current().volunteer_id)

    @routes.get("/volunteers/<string:volunteer_id>")
    @allow("volunteer")
    @routes.response(200, schemas.Purse())
    def get_wallet(volunteer_id: str) -> dict[str, Any]:
        """A volunteer's time currency: for herself and the coordinators of her organisation."""
        return wallet(volunteer_id)

    @routes.get("/teams/<string:team_id>")
    @allow("volunteer")
    @routes.response(200, schemas.TeamPurse())
    def get_team_wallet(team_id: str) -> dict[str, Any]:
        """What a team was given: for its members and the coordinators of its organisation."""
        return team_wallet_of(team_id, current(), store=context.store)

    @routes.get("/organisations/<string:organisation_id>")
    @allow("organiser")
    @routes.response(200, schemas.OrganisationPurses())
    def get_organisation_wallets(organisation_id: str) -> dict[str, Any]:
        """What an organisation was given and paid."""
        return organisation_wallets(organisation_id, current(), store=context.store)


def _statements(routes: Blueprint, context: Context) -> None:
    def statement(wallet: str, args: dict[str, Any]) -> dict[str, Any]:
        page = (args["cursor"], args["limit"])
        return wallet_statement(wallet, *page, context=context, language=language())

    @routes.get("/me/statement")
    @allow("volunteer")
    @routes.arguments(schemas.StatementArgs(), location="query")
    @routes.response(200, schemas.CurrencyStatement())
    def get_my_statement(args: dict[str, Any]) -> dict[str, Any]:
        """What moved my time currency, the latest first."""
        return statement(volunteer_wallet(current().volunteer_id), args)

    @routes.get("/volunteers/<string:volunteer_id>/statement")
    @allow("volunteer")
    @routes.arguments(schemas.StatementArgs(), location="query")
    @routes.response(200, schemas.CurrencyStatement())
    def get_statement(args: dict[str, Any], volunteer_id: str) -> dict[str, Any]:
        """What moved a volunteer's: for herself and the coordinators of her organisation."""
        authorise_read(volunteer_id, current(), context=context)
        return statement(volunteer_wallet(volunteer_id), args)

    @routes.get("/teams/<string:team_id>/statement")
    @allow("volunteer")
    @routes.arguments(schemas.StatementArgs(), location="query")
    @routes.response(200, schemas.CurrencyStatement())
    def get_team_statement(args: dict[str, Any], team_id: str) -> dict[str, Any]:
        """Who gave to a team, by number, and what it donated."""
        must_reach_team(team_id, current(), store=context.store)
        return statement(team_wallet(team_id), args)


def _gifts(routes: Blueprint, context: Context) -> None:
    def line(journal: Document, wallet: str) -> dict[str, Any]:
        return lines_of([journal], wallet, context=context, language=language())[0]

    @routes.post("/donations")
    @allow("volunteer")
    @routes.arguments(schemas.DonationBody())
    @routes.response(201, schemas.CurrencyLine())
    def post_donation(body: dict[str, Any]) -> dict[str, Any]:
        """Donate to my organisation's pool, or to a team of mine. Nothing undoes it."""
        made = donate_minutes(**body, by=current(), context=context)
        return line(made, volunteer_wallet(current().volunteer_id))

    @routes.post("/teams/<string:team_id>/donations")
    @allow("volunteer")
    @routes.arguments(schemas.Gift())
    @routes.response(201, schemas.CurrencyLine())
    def post_team_donation(body: dict[str, Any], team_id: str) -> dict[str, Any]:
        """Donate what my team was given to its organisation's pool. Nothing undoes it."""
        made = donate_for_team(team_id, **body, by=current(), context=context)
        return line(made, team_wallet(team_id))

    @routes.post("/transfers")
    @allow("volunteer")
    @routes.arguments(schemas.TransferBody())
    @routes.response(201, schemas.CurrencyLine())
    def post_transfer(body: dict[str, Any]) -> dict[str, Any]:
        """Transfer to another volunteer by her number. Nothing undoes it."""
        made = transfer_minutes(**body, by=current(), context=context)
        return line(made, volunteer_wallet(current().volunteer_id))
