"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.volunteers.core.people.domain import volunteers
from services.volunteers.core.records.schemas import MAX_LIST_LENGTH
from shared.web.schemas import CursorArgs, Id, Input, Text


class VolunteersArgs(CursorArgs):
    q = Text(load_default=None, max=50)
    phone_tail = Text(load_default=None, validate=validate.Regexp(r"\d{3,15}\Z"))
    number = Text(load_default=None, validate=validate.Regexp(r"\d{12}\Z"))
    status = fields.String(load_default=None, validate=validate.OneOf(volunteers.STATUSES))
    team_id = Id(load_default=None)
    organisation_id = Id(load_default=None)
    unverified = fields.Boolean(
        load_default=False,
        metadata={"description": "Only imported volunteers without an ID document."},
    )
    incomplete = fields.Boolean(
        load_default=False,
        metadata={"description": "Only volunteers who were entered or imported by name only."},
    )
    provisional = fields.Boolean(
        load_default=False,
        metadata={"description": "Only volunteers whose password, set by code, is unconfirmed."},
    )
    sort = fields.String(load_default="name", validate=validate.OneOf(("name", "newest")))


class TeamsArgs(CursorArgs):
    organisation_id = Id(load_default=None)
    status = fields.String(load_default="active", validate=validate.OneOf(("active", "dissolved")))


class NewTeamInput(Input):
    name = Text(required=True, max=100)
    organisation_id = Id(required=True)
    leader_ids = fields.List(Id(), load_default=list, validate=MAX_LIST_LENGTH)
    founded_on = fields.Date(metadata={"description": "Unknown if left out."})
