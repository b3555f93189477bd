"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.volunteers.core.people.domain import roles
from shared.web.schemas import Id, Input


class StaffInvitationInput(Input):
    role = fields.String(required=True, validate=validate.OneOf(roles.ROLES))
    organisation_id = Id(required=True)
