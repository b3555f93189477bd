"""API routes to read and freeze wallets of time credits."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.core.access.views import authorise_read
from services.hours.core.time_credits.api.transactions import add_transaction_routes
from services.hours.core.time_credits.cases import FREEZES, unfreeze_wallet
from services.hours.core.time_credits.views import (
    organisation_wallets,
    read_team_wallet,
    read_wallet,
)
from shared.cases import CaseRepository
from shared.cases.schemas import transition_schema
from shared.web import allow, current
from shared.web.schemas import Instant


class Sums(Schema):
    """Wallet totals: minutes = earned + received - spent."""

    minutes = fields.Integer()
    earned = fields.Integer(metadata={"description": "From hours whose public notice has ended."})
    received = fields.Integer()
    spent = fields.Integer()
    frozen = fields.String(
        allow_none=True, metadata={"description": ("The reason, or null if not frozen.")}
    )


class TeamPurse(Sums):
    """A team's wallet. Its balance can only be donated."""

    team_id = fields.String()
    name = fields.String()
    leads = fields.Boolean()


class Purse(Sums):
    """A volunteer's wallet."""

    volunteer_id = fields.String()
    cap_minutes = fields.Integer(allow_none=True)
    redeem_from = fields.Integer(
        metadata={"description": ("Minutes of service required to redeem.")}
    )
    teams = fields.List(fields.Nested(TeamPurse()))


class OrganisationPurses(Schema):
    """The balances of an organisation's donation, reward and expiry wallets."""

    organisation_id = fields.String()
    pool = fields.Integer(metadata={"description": "Minutes donated to the organisation."})
    shop = fields.Integer(metadata={"description": "Minutes spent on its rewards."})
    expired = fields.Integer(metadata={"description": "Minutes that expired unused."})


def wallets_blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/currency."""
    routes = Blueprint(
        "currency", __name__, url_prefix="/api/v1/currency", description="Time credits"
    )

    def wallet(volunteer_id: str) -> dict[str, Any]:
        authorise_read(volunteer_id, current(), context=context)
        return read_wallet(volunteer_id, context.today, store=context.store)

    @routes.get("/me")
    @allow("volunteer")
    @routes.response(200, Purse())
    def get_my_wallet() -> dict[str, Any]:
        """Get your wallet and your teams' wallets."""
        return wallet(current().volunteer_id)

    @routes.get("/volunteers/<string:volunteer_id>")
    @allow("volunteer")
    @routes.response(200, Purse())
    def get_wallet(volunteer_id: str) -> dict[str, Any]:
        """Get a volunteer's wallet (the volunteer or their coordinators)."""
        return wallet(volunteer_id)

    @routes.get("/teams/<string:team_id>")
    @allow("volunteer")
    @routes.response(200, TeamPurse())
    def get_team_wallet(team_id: str) -> dict[str, Any]:
        """Get a team's wallet (its members or coordinators)."""
        return read_team_wallet(team_id, current(), context.today, store=context.store)

    @routes.get("/organisations/<string:organisation_id>")
    @allow("organiser")
    @routes.response(200, OrganisationPurses())
    def get_organisation_wallets(organisation_id: str) -> dict[str, Any]:
        """Get an organisation's donated, redeemed and expired time credits."""
        return organisation_wallets(organisation_id, current(), store=context.store)

    add_transaction_routes(routes, context)
    return routes


class Freeze(Schema):
    """A block on spending from a volunteer's wallet."""

    freeze_id = fields.String(attribute="_id")
    volunteer_id = fields.String()
    reason = fields.String()
    at = Instant()
    lifted_at = Instant(attribute="lifted.at", allow_none=True, dump_default=None)
    lifted_reason = fields.String(attribute="lifted.reason", allow_none=True, dump_default=None)


def freezes_blueprint(context: Context) -> Blueprint:
    """Build the routes POST …/volunteers/{id}/freeze and …/unfreeze."""
    routes = Blueprint("freezes", __name__, url_prefix="/api/v1/hours/volunteers")
    reason_schema = transition_schema(FREEZES, FREEZES.transitions)

    @routes.post("/<string:volunteer_id>/freeze")
    @allow("coordinator")
    @routes.arguments(reason_schema)
    @routes.response(200, Freeze())
    def post_freeze(body: dict[str, Any], volunteer_id: str) -> dict[str, Any]:
        """Freeze a volunteer's wallet.

        Spending is blocked until another coordinator unfreezes it. Earning continues.
        """
        values = {**body, "volunteer_id": volunteer_id}
        return CaseRepository(FREEZES, context).create(values, by=current())

    @routes.post("/<string:volunteer_id>/unfreeze")
    @allow("coordinator")
    @routes.arguments(reason_schema)
    @routes.response(200, Freeze())
    def post_unfreeze(body: dict[str, Any], volunteer_id: str) -> dict[str, Any]:
        """Unfreeze a wallet frozen by another coordinator."""
        return unfreeze_wallet(volunteer_id, body["reason"], by=current(), context=context)

    return routes
