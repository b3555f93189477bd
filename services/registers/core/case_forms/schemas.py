"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.registers.core.case_forms.domain import TYPES
from shared.web.schemas import Input, Lines, Prose


class NewField(Input):
    """A custom field; a "choice" needs at least two ``choices``."""

    name = Prose(required=True, max=40)
    kind = fields.String(required=True, validate=validate.OneOf([*TYPES]))
    choices = Lines(Prose(max=50), load_default=list, validate=validate.Length(max=50))
