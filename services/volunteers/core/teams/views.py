"""List, search and serialise teams."""

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date
from operator import attrgetter
from typing import NamedTuple, TypedDict

from services.volunteers.core.people.domain.attributes import list_dated_minutes
from services.volunteers.core.people.views import load_team_censor
from services.volunteers.core.records.domain.types import Team
from services.volunteers.store import Store
from shared.people.shared_names import name_for_volunteers
from shared.people.team_periods import TeamPeriod, find_teams_on, list_counted_periods, list_periods
from shared.people.text_cleaner import list_office_ids
from shared.security.auth import Identity
from shared.storage.paging import CursorPage


class TeamView(TypedDict):
    """A team as shown on pages and in API responses."""

    team_id: str
    name: str
    organisation_id: str
    organisation_path: str
    leader_ids: list[str]
    status: str
    revision: int


def serialise_team(team: Team) -> TeamView:
    return {
        "team_id": team["_id"],
        "name": team["name"],
        "organisation_id": team["organisation_id"],
        "organisation_path": team["organisation_path"],
        "leader_ids": team["leader_ids"],
        "status": team["status"],
        "revision": team["revision"],
    }


def clean_teams(
    teams: Sequence[TeamView], reader: Identity, today: date, store: Store
) -> list[TeamView]:
    """Hide protected names, except from each team's own office."""
    censor = load_team_censor(
        [team["name"] for team in teams], list_office_ids(teams), today, store
    )
    return [
        team
        if reader.reaches("organiser", team["organisation_path"])
        else {**team, "name": censor.hide_names(team["name"])}
        for team in teams
    ]


class OwnTeam(TypedDict):
    """A team as its member sees it."""

    team_id: str
    name: str
    leader_names: list[str]
    is_leader: bool


def list_own_teams(volunteer_id: str, today: date, store: Store) -> list[OwnTeam]:
    """Return the active teams of which the volunteer is a member."""
    teams = store.teams.find_active(store.people.get(volunteer_id)["team_ids"])
    leader_ids = [key for team in teams for key in team["leader_ids"]]
    left_off_ids = store.left_off_names.ids()
    names = {
        leader["_id"]: name_for_volunteers(leader, left_off_ids)
        for leader in store.people.find_many(leader_ids, "name", "merged_ids")
    }
    censor = load_team_censor(
        [team["name"] for team in teams], list_office_ids(teams), today, store
    )
    return [
        {
            "team_id": team["_id"],
            "name": censor.hide_names(team["name"]),
            "leader_names": [names[key] for key in team["leader_ids"] if key in names],
            "is_leader": volunteer_id in team["leader_ids"],
        }
        for team in teams
    ]


def load_leader_names(
    teams: Sequence[TeamView], paths: Sequence[str], store: Store
) -> dict[str, str]:
    """Return the names of the leaders within ``paths``, by id."""
    ids = [key for team in teams for key in team["leader_ids"]]
    return {
        person["_id"]: person["name"]
        for person in store.people.find_many(ids, "name", "organisation_path")
        if person["organisation_path"].startswith(tuple(paths))
    }


def list_teams(
    store: Store,
    *,
    organisation_id: str | None,
    status: str | None,
    cursor: str | None,
    limit: int,
    paths: Sequence[str] = ("/",),
) -> CursorPage[TeamView]:
    """Return a page of teams in an organisation's subtree and within ``paths``, by name.

    Raises CursorInvalid.
    """
    under = store.organisations.get(organisation_id) if organisation_id else None
    rows, next_cursor = store.teams.list_page(
        paths, under=under, status=status, cursor=cursor, limit=limit
    )
    return {"items": [serialise_team(row) for row in rows], "next_cursor": next_cursor}


class MemberTotals(NamedTuple):
    members: int
    minutes: int
    """The time that present and former members served, in any activity, while they belonged."""


def total_teams(
    team_ids: Iterable[str], paths: Sequence[str], store: Store
) -> dict[str, MemberTotals]:
    """Count each team's present members in ``paths``, and its hours, wherever people now live."""
    teams = store.teams.find_many(team_ids)
    members = Counter[str]()
    minutes = Counter[str]()
    for person in store.people.list_ever_in_teams(teams, ["/"], "service.minutes", "service_days"):
        if person["organisation_path"].startswith(tuple(paths)):
            members.update(person["team_ids"])
        periods = list_counted_periods(person, teams)
        for dated, amount in list_dated_minutes(person):
            for team_id in find_teams_on(periods, dated):
                minutes[team_id] += amount
    return {key: MemberTotals(members[key], minutes[key]) for key in teams}


class MemberPeriods(NamedTuple):
    """A present or former member, with her periods in one team."""

    volunteer_id: str
    name: str
    number: str
    periods: list[TeamPeriod]
    is_erased: bool

    @property
    def is_member(self) -> bool:
        return not self.periods[-1].until


def list_member_periods(team_id: str, paths: Sequence[str], store: Store) -> list[MemberPeriods]:
    """Return everyone in ``paths`` who has belonged to the team, by volunteer number."""
    fields = ("name", "number", "closed", "merged_into")
    members = [
        MemberPeriods(
            volunteer_id=person["_id"],
            name=person["name"],
            number=person["number"],
            periods=[period for period in list_periods(person) if period.team_id == team_id],
            is_erased=person.get("closed") == "erased",
        )
        for person in store.people.list_ever_in_teams([team_id], paths, *fields)
        if not person.get("merged_into")
    ]
    return sorted((member for member in members if member.periods), key=attrgetter("number"))
