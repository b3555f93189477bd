"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.volunteers.core.organisations.domain.tree import LEVELS
from shared.web.schemas import Id, Input, Text


class NewOrganisationInput(Input):
    name = Text(required=True, max=100)
    level = fields.String(required=True, validate=validate.OneOf(LEVELS))
    parent_id = Id(required=True)
    code = Text(load_default=None, allow_none=True, max=20)
    founded_on = fields.Date(metadata={"description": "Defaults to today."})
