"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.activities.staffing.invitations.domain import MAX_NOTE_LENGTH
from shared.contracts.activities_invitations import MAX_INVITEES
from shared.web.schemas import Id, Input, Prose


class VacancyArgs(Input):
    """``role_id`` may be left out when the shift has one role."""

    role_id = Id(load_default=None, allow_none=True)


class InvitationsInput(VacancyArgs):
    volunteer_ids = fields.List(
        Id(), required=True, validate=validate.Length(min=1, max=MAX_INVITEES)
    )
    note = Prose(load_default="", min=0, max=MAX_NOTE_LENGTH)
