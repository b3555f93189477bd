"""The API route that issues a ticket with ID numbers."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.identity_tickets import operations
from services.volunteers.identity_tickets.domain import Release
from shared.json_types import JsonDict
from shared.security.identity_tickets import MAX_PEOPLE, PURPOSES
from shared.web import allow, current
from shared.web.schemas import Id, Input, Text


class IdentityTicketRequest(Input):
    """Send `identity_number` for your own certificate, and otherwise a `reason`."""

    purpose = fields.String(required=True, validate=validate.OneOf(PURPOSES))
    volunteer_ids = fields.List(Id(), required=True, validate=validate.Length(1, MAX_PEOPLE))
    reason = Text(load_default="", min=0, max=200)
    identity_number = Text(load_default="", min=0, max=40)


class IdentityTicket(Schema):
    """The ticket holds the ID numbers in readable form, and works for ten minutes."""

    identity_ticket = fields.String(required=True)
    without_number_ids = fields.List(fields.String(), required=True)
    out_of_scope_ids = fields.List(fields.String(), required=True)


def request_ticket(body: JsonDict, context: Context) -> Release:
    """Take the volunteer's way if she typed a number for herself, and otherwise the office's."""
    actor = current()
    purpose = body["purpose"]
    ids = body["volunteer_ids"]
    if body["identity_number"] and operations.is_own_certificate(purpose, ids, actor):
        return operations.confirm_own_number(body["identity_number"], actor=actor, context=context)
    return operations.release_numbers(purpose, ids, body["reason"], actor=actor, context=context)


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
        release = request_ticket(body, context)
        return {
            "identity_ticket": release.ticket,
            "without_number_ids": [person["_id"] for person in release.without_number],
            "out_of_scope_ids": release.out_of_scope_ids,
        }

    return routes
