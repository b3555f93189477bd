"""Build the rows, groups and total of the table of hours by person, in whole minutes.

``year_minutes`` run from 1 January to the period's last day.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from datetime import datetime
from functools import cached_property
from operator import attrgetter
from typing import Literal, NamedTuple

from services.hours.reporting.person_totals.domain.tree import Tree, Village
from shared.refusal import Invalid

MAX_ATTENDANCES = 400_000
Scope = Literal["hosted", "members"]
Grouping = Literal["village", "team"]
SCOPES: tuple[Scope, ...] = ("hosted", "members")
GROUPINGS: tuple[Grouping, ...] = ("village", "team")


class TableTooLong(Invalid):
    zh = "所选期间连同年度累计超过{limit}人次，无法按人列出。请选择下级组织，或缩短期间。"
    en = (
        "This period and its year so far have more than {limit} attendances, too many to list by "
        "person. Choose a lower organisation or a shorter period."
    )


@dataclass(slots=True)
class Sums:
    """The service of one person or of several. ``minutes`` includes the two parts after it."""

    attendances: int = 0
    minutes: int = 0
    back_minutes: int = 0
    imported_minutes: int = 0
    year_minutes: int = 0
    unplaced_minutes: int = 0
    """Imported for a month or year that the period covers only in part, and so left out."""
    notice_due: datetime | None = None
    """The end of the last public notice that is still open."""

    def add(self, other: "Sums") -> None:
        self.attendances += other.attendances
        self.minutes += other.minutes
        self.back_minutes += other.back_minutes
        self.imported_minutes += other.imported_minutes
        self.year_minutes += other.year_minutes
        self.unplaced_minutes += other.unplaced_minutes
        if other.notice_due:
            self.notice_due = max(other.notice_due, self.notice_due or other.notice_due)

    @property
    def has_service(self) -> bool:
        return bool(self.minutes or self.attendances)


_AMOUNTS = [each.name for each in fields(Sums) if each.name != "notice_due"]


def add_up(parts: Collection[Sums]) -> Sums:
    """Add up column by column, which for thousands of people is much quicker than ``Sums.add``."""
    amounts = {name: sum(map(attrgetter(name), parts)) for name in _AMOUNTS}
    notice_ends = filter(None, map(attrgetter("notice_due"), parts))
    return Sums(**amounts, notice_due=max(notice_ends, default=None))


def tenths_of_hours(minutes: int) -> int:
    """Round half up, as Excel and a calculator do: 147 minutes are 2.5 hours."""
    return (minutes + 3) // 6


class Team(NamedTuple):
    name: str
    team_id: str
    organisation_id: str


class Person(NamedTuple):
    volunteer_id: str
    name: str
    """Empty if her record was erased or has not arrived."""
    number: str
    is_named: bool
    """Whether her name may leave the office."""
    is_age_unknown: bool
    home_id: str
    """The volunteer's organisation at the end of the period's last year."""
    path: str
    """The path of her organisation today, whose coordinators may open her record."""
    teams: tuple[Team, ...]
    """The teams to which she belonged at any time in the period's years."""


Shares = Mapping[frozenset[str], Sums]
"""One volunteer's sums, split by the ids of the teams to which she belonged when she served."""


class Row(NamedTuple):
    person: Person
    village: Village | None
    """None for a guest, whose own organisation is not disclosed to the host."""
    teams: tuple[Team, ...]
    sums: Sums
    shares: Shares | None = None
    """None if her teams did not change."""


class Group(NamedTuple):
    """The rows of a village or team. Without either, they are guests or in no team."""

    owner: Village | Team | None
    is_guests: bool
    rows: list[Row]

    @property
    def total(self) -> Sums:
        return add_up([row.sums for row in self.rows])


@dataclass(frozen=True)
class Table:
    """An organisation's sums by volunteer id. Only ``rows`` needs ``people``."""

    tree: Tree
    sums: Mapping[str, Sums]
    people: Mapping[str, Person]
    shares: Mapping[str, Shares] = field(default_factory=dict)
    """Only of those whose teams changed."""

    @cached_property
    def served(self) -> dict[str, Sums]:
        """The sums of those who served in the period, and not only earlier in the year."""
        return {key: own for key, own in self.sums.items() if own.has_service}

    @cached_property
    def rows(self) -> list[Row]:
        """The rows of the people who served, by village and volunteer number."""
        by_village: dict[Village | None, list[Row]] = {}
        for key, own in self.served.items():
            row = _build_row(self.people[key], own, self.shares.get(key), self.tree)
            by_village.setdefault(row.village, []).append(row)
        villages = [*sorted(filter(None, by_village)), None]  # guests come last
        return [row for key in villages for row in sorted(by_village.get(key, ()), key=_row_order)]

    @cached_property
    def total(self) -> Sums:
        """The sum of the rows."""
        return add_up(self.served.values())

    @cached_property
    def everyone(self) -> Sums:
        """The same with those who have no row, because they did not serve in the period."""
        return add_up(self.sums.values())


def _build_row(person: Person, sums: Sums, shares: Shares | None, tree: Tree) -> Row:
    village = tree.villages.get(person.home_id)
    teams = [team for team in person.teams if village or team.organisation_id in tree.organisations]
    if shares is not None:
        served_ids = {key for ids, share in shares.items() if share.has_service for key in ids}
        teams = [team for team in teams if team.team_id in served_ids]
    return Row(person, village, tuple(teams), sums, shares)


def _row_order(row: Row) -> tuple[object, ...]:
    """Sort the rows of a village by volunteer number.

    People who may not be named come last in their village, because their position among the numbers
    would identify them.
    """
    person = row.person
    number = person.number if person.is_named else ""
    return not person.is_named, number, -row.sums.minutes, person.volunteer_id


def group_rows(rows: Sequence[Row], grouping: Grouping) -> list[Group]:
    """Group the rows. A member of several teams is in each, so team subtotals may overlap."""
    owned: dict[Village | Team, list[Row]] = {}
    members = Group(None, False, [])
    guests = Group(None, True, [])
    for whole in rows:
        parts = _split_by_team(whole) if grouping == "team" else [(whole.village, whole)]
        for owner, row in parts:
            if owner:
                owned.setdefault(owner, []).append(row)
            else:
                (members if row.village else guests).rows.append(row)
    groups = [Group(owner, False, owned[owner]) for owner in sorted(owned)]
    return [group for group in (*groups, members, guests) if group.rows]


def _split_by_team(row: Row) -> Sequence[tuple[Village | Team | None, Row]]:
    """Return her row in each team, and under None that of her service outside them all."""
    if row.shares is None:
        return [(team, row) for team in row.teams] or [(None, row)]
    shares: dict[Team | None, list[Sums]] = {}
    for team_ids, share in row.shares.items():
        teams = [team for team in row.teams if team.team_id in team_ids]
        for team in teams:
            shares.setdefault(team, []).append(share)
        if not teams:
            shares.setdefault(None, []).append(share)
    totals = {team: add_up(parts) for team, parts in shares.items()}
    return [
        (team, row._replace(sums=replace(total, notice_due=row.sums.notice_due)))
        for team, total in totals.items()
        if total.has_service
    ]
