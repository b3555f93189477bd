"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.activities.core.sign_ups.domain import agreements
from shared.web.schemas import Id, Input, Prose, WholeNumber


class AgreementInput(Input):
    """The text of the agreement. An empty one removes it."""

    text = Prose(required=True, min=0, max=agreements.MAX_LENGTH)


class AcceptanceInput(Input):
    """The version that was read, and the people for whom it is accepted."""

    agreement_version = WholeNumber(required=True, min=1)
    volunteer_ids = fields.List(Id(), required=True, validate=validate.Length(min=1, max=500))
