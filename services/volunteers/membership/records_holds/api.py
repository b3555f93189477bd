"""API routes for the holds on confidential records after a reorganisation."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.core.records.schemas import text_field
from services.volunteers.membership.records_holds.operations import confirm_hold
from services.volunteers.membership.records_holds.views import HoldView, list_holds
from shared.contracts.volunteers import REORGANISATIONS
from shared.web import allow, current


class RecordsHoldAnswer(Schema):
    hold_id = text_field()
    organisation_id = text_field()
    organisation = text_field()
    change = fields.String(required=True, validate=validate.OneOf(REORGANISATIONS))
    successor = text_field(null=True)
    parent = text_field(null=True)
    administrator = text_field(null=True)
    at = fields.AwareDateTime(required=True)
    until = fields.AwareDateTime(required=True)
    confirmers = fields.List(
        fields.String(), required=True, metadata={"description": "Who can confirm, by name."}
    )
    can_confirm = fields.Boolean(required=True)


class RecordsHoldsAnswer(Schema):
    items = fields.List(fields.Nested(RecordsHoldAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the /organisations/holds blueprint."""
    routes = Blueprint("records_holds", __name__, url_prefix="/api/v1/organisations/holds")

    @routes.get("")
    @allow("coordinator")
    @routes.response(200, RecordsHoldsAnswer())
    def holds() -> dict[str, list[HoldView]]:
        """List the reorganisations whose confidential records have not passed on yet."""
        return {"items": list_holds(current(), context=context)}

    @routes.post("/<string:hold_id>/confirm")
    @allow("coordinator")
    @routes.response(204)
    def confirm(hold_id: str) -> None:
        """Confirm a reorganisation as the second person, so that its records pass on at once."""
        confirm_hold(hold_id, actor=current(), context=context)

    return routes
