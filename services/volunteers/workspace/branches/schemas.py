"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.volunteers.core.sms_budget.domain import MAX_LIMIT
from shared.contracts.volunteers import COLOURS
from shared.pages.menu import OPTIONAL_AREAS
from shared.web.schemas import Input, Prose, Text, WholeNumber


class BranchFields(Input):
    """A branch's own settings. Null inherits the top organisation's."""

    name = Text(allow_none=True, min=0, max=40)
    name_en = Text(allow_none=True, min=0, max=80)
    colour = fields.String(allow_none=True, validate=validate.OneOf(COLOURS))
    welcome = Prose(allow_none=True, min=0, max=200)
    welcome_en = Prose(allow_none=True, min=0, max=300)
    contact = Text(allow_none=True, min=0, max=100)
    hidden_areas = fields.List(
        fields.String(validate=validate.OneOf(OPTIONAL_AREAS)),
        allow_none=True,
        validate=validate.Length(max=len(OPTIONAL_AREAS)),
    )
    sms_code_limit = WholeNumber(allow_none=True, min=1, max=MAX_LIMIT)
