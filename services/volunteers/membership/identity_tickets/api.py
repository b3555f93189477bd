"""The API route that issues a ticket with ID numbers."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.membership.identity_tickets.operations import request_ticket
from services.volunteers.membership.identity_tickets.schemas import IdentityTicketRequest
from shared.json_types import JsonDict
from shared.web import allow, current


class IdentityTicket(Schema):
    """The ticket holds the ID numbers in readable form, and works for ten minutes."""

    identity_ticket = fields.String(required=True)
    without_number_ids = fields.List(fields.String(), required=True)
    out_of_scope_ids = fields.List(fields.String(), required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("identity_tickets", __name__, url_prefix="/api/v1/volunteers")

    @routes.post("/identity-tickets")
    @allow("volunteer", secret=True)
    @routes.arguments(IdentityTicketRequest())
    @routes.response(200, IdentityTicket())
    @routes.alt_response(409)
    @routes.alt_response(429)
    def issue_identity_ticket(body: JsonDict) -> JsonDict:
        """Get a ticket that puts ID numbers into a hand-over's file or onto a certificate.

        An administrator gives a reason, which is logged. A volunteer types her own number.
        """
        release = request_ticket(body, actor=current(), context=context)
        return {
            "identity_ticket": release.ticket,
            "without_number_ids": [person["_id"] for person in release.without_number],
            "out_of_scope_ids": release.out_of_scope_ids,
        }

    return routes
