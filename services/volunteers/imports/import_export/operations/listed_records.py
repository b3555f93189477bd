"""The staged record of a row in a list of people."""

from typing import NotRequired, TypedDict

from services.volunteers.core.records.domain.types import Organisation, Volunteer
from services.volunteers.imports.import_export.operations.background import BackgroundChanges
from services.volunteers.imports.import_export.operations.updates import Replaced


class TeamToJoin(TypedDict):
    """A person's place in a team, which is created if it does not exist."""

    organisation_id: str
    name: str
    leads: bool


class Listing(TypedDict):
    """The writes that a row needs besides, or instead of, inserting its person."""

    places: list[Organisation]
    teams: list[TeamToJoin]
    completes: str | None  # the id of the profile that the row is about
    key: str | None  # the row's list key or external key
    replaces: NotRequired[Replaced]
    team_ids: NotRequired[list[str]]  # of all teams in the row, also those that she is in


class Remark(TypedDict):
    """The details that a row adds to a known person, whatever the state of her profile."""

    volunteer_id: str
    text: str  # for her note
    is_left_off: NotRequired[bool]  # no list ends that, and no undo of one
    background: NotRequired[BackgroundChanges]


class ListedRecord(Volunteer):
    listing: NotRequired[Listing]
    remark: NotRequired[Remark]
