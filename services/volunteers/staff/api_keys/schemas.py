"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from shared.security.api_keys import PERMISSIONS, READ_ONLY
from shared.web.schemas import Id, Input, Prose


class ApiKeyInput(Input):
    """A new key. Without ``permissions`` it has those that only read."""

    name = Prose(required=True, max=40, metadata={"description": "The program that uses it."})
    organisation_id = Id(required=True)
    permissions = fields.List(
        fields.String(validate=validate.OneOf(list(PERMISSIONS))),
        load_default=list(READ_ONLY),
        validate=validate.Length(1, len(PERMISSIONS)),
    )
    expires_on = fields.Date(
        required=True, metadata={"description": "Its last day, at most a year ahead."}
    )
