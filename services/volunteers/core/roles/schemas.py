"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.volunteers.core.people.domain import roles
from shared.web.schemas import CursorArgs, Id, Input


class GrantsArgs(CursorArgs):
    organisation_id = Id(load_default=None)
    volunteer_id = Id(load_default=None)


class GrantInput(Input):
    volunteer_id = Id(required=True)
    role = fields.String(required=True, validate=validate.OneOf(roles.ROLES))
    organisation_id = Id(required=True)
