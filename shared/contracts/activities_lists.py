"""Events about what an organiser's list says of the people on it."""

from marshmallow import fields

from shared.contracts.envelope import Contract, text


class DetailsListed(Contract):
    """A coordinator confirmed that a list has a volunteer's present phone or village.

    Each is null if it does not change, and applies only while her profile has the value before.
    """

    type = "activities.details_listed"
    volunteer_id = text()
    phone = fields.String(required=True, allow_none=True, metadata={"description": "E.164"})
    phone_before = fields.String(required=True, allow_none=True)
    organisation_id = fields.String(required=True, allow_none=True)
    organisation_id_before = text()
    entered_by = text()
