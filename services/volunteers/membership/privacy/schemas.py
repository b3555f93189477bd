"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.volunteers.core.accounts.schemas import Secret
from shared.web.schema_fields import Day
from shared.web.schemas import Input, Text

RECEIVED = {
    "in_person": ("本人当面提出", "In person"),
    "in_writing": ("本人书面提出", "In writing"),
    "by_phone": ("本人电话提出", "By phone"),
    "by_relative": ("监护人或逝者近亲属提出", "From a guardian, or next of kin after a death"),
}


class OwnErasureInput(Input):
    password = Secret(metadata={"description": "Not needed just after a sign-in by SMS code."})


class ErasureInput(Input):
    """The volunteer's number as confirmation, and how the request was received."""

    number = Text(required=True, max=40)
    received = fields.String(required=True, validate=validate.OneOf(tuple(RECEIVED)))


class DeathInput(Input):
    died_on = Day(load_default=None, allow_none=True)
