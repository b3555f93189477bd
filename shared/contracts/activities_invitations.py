"""Events about invitations to shifts, published by the activities service."""

from marshmallow import fields

from shared.contracts.envelope import Contract, Instant, text

MAX_INVITEES = 500
"""The limit per request, which the directory also applies before handing over a result."""


class InvitationSent(Contract):
    """An organiser invited a volunteer to a shift. An invitation does not reserve a place."""

    type = "activities.invitation_sent"
    invitation_id = text()
    volunteer_id = text()
    activity_id = text()
    activity_title = text()
    shift_id = text()
    address = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)
    message = fields.String(required=True, metadata={"description": "A note; may be empty."})
