"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from shared.security.identity_tickets import MAX_PEOPLE, PURPOSES
from shared.web.schemas import Id, Input, Text


class IdentityTicketRequest(Input):
    """Send `identity_number` for your own certificate, and otherwise a `reason`."""

    purpose = fields.String(required=True, validate=validate.OneOf(PURPOSES))
    volunteer_ids = fields.List(Id(), required=True, validate=validate.Length(1, MAX_PEOPLE))
    reason = Text(load_default="", min=0, max=200)
    identity_number = Text(load_default="", min=0, max=40)
