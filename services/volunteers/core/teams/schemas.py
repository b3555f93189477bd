"""The input that both the pages and the API accept."""

from collections.abc import Iterable, Mapping
from datetime import date

from marshmallow import fields, validate

from services.volunteers.core.people.domain import volunteers
from services.volunteers.core.records.schemas import MAX_LIST_LENGTH
from shared.people.team_periods import TeamPeriod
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


class JoinArgs(Input):
    since = fields.Date(
        load_default=None,
        metadata={
            "description": (
                "The day from which a new member's hours count for the team. Only for "
                "coordinators. Defaults to 1 January, or to today if she has been in a team "
                "this year."
            )
        },
    )


class PeriodInput(Input):
    since = fields.Date(load_default=None, metadata={"description": "Null: all earlier hours."})
    until = fields.Date(load_default=None, metadata={"description": "Null: she is a member."})


class PeriodsInput(Input):
    periods = fields.List(fields.Nested(PeriodInput()), required=True, validate=MAX_LIST_LENGTH)


def to_periods(team_id: str, rows: Iterable[Mapping[str, date | None]]) -> list[TeamPeriod]:
    """Convert the loaded rows of ``PeriodsInput``."""
    return [TeamPeriod(team_id, str(row["since"] or ""), str(row["until"] or "")) for row in rows]
