"""API routes to freeze and unfreeze a volunteer's wallet."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.cases.freezes import FREEZES, unfreeze_wallet
from services.hours.context import Context
from shared.cases import (
    CaseRepository,
)
from shared.cases.schemas import transition_schema
from shared.web import allow, current
from shared.web.schemas import Instant


class Freeze(Schema):
    """A block on spending from a volunteer's wallet."""

    freeze_id = fields.String(attribute="_id")
    volunteer_id = fields.String()
    reason = fields.String()
    at = Instant()
    lifted_at = Instant(attribute="lifted.at", allow_none=True, dump_default=None)
    lifted_reason = fields.String(attribute="lifted.reason", allow_none=True, dump_default=None)


def blueprint(context: Context) -> Blueprint:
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
