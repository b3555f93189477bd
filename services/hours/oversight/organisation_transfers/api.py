"""API routes that move records to another organisation: volunteer transfers and mergers."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.oversight.organisation_transfers.cases.mergers import MERGERS
from services.hours.oversight.organisation_transfers.cases.transfers import TRANSFERS
from shared.cases.routes import CaseRoutes, routes
from shared.web.conditions import unmet_conditions_field
from shared.web.schemas import Instant

_MAX_PAGE_SIZE = 200


class Custody(Schema):
    """A transfer or merger, which passes the right to certify hours to another organisation."""

    transfer_id = fields.String(attribute="_id")
    kind = fields.String()
    volunteer_id = fields.String()
    from_organisation_id = fields.String(attribute="from_id")
    to_organisation_id = fields.String(attribute="to_id")
    status = fields.String(
        metadata={"description": "asked, accepted, declined, withdrawn or revoked"}
    )
    hands_over = fields.Boolean(
        metadata={"description": "The merger also hands over members, activities and figures."}
    )
    at = Instant()
    unmet_conditions = unmet_conditions_field()


def blueprints(context: Context) -> list[Blueprint]:
    """Build the routes under /api/v1/transfers and /api/v1/successions."""
    mergers = Blueprint("successions", __name__, url_prefix="/api/v1/successions")
    merger_routes = CaseRoutes(mergers, MERGERS, context, response=Custody())
    merger_routes.add_create()
    merger_routes.add_transitions()
    options: dict[str, Any] = {"answer": Custody(), "lines": _MAX_PAGE_SIZE, "key": "transfer_id"}
    return [routes(TRANSFERS, context, "transfers", **options), mergers]
