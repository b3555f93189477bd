"""Build the rows, groups and total of the table of hours by person, in whole minutes.

The *scope* "hosted" counts service at the organisation's activities, and "members" counts its
volunteers' service anywhere. A *guest* served there but belongs to an organisation outside the
table. ``year_minutes`` run from 1 January to the period's last day.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Literal, NamedTuple

from services.hours.person_totals.domain.places import Tree, Village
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


def add_up(parts: Iterable[Sums]) -> Sums:
    total = Sums()
    for part in parts:
        total.add(part)
    return total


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


class Row(NamedTuple):
    person: Person
    village: Village | None
    """None for a guest, whose own organisation is not disclosed to the host."""
    teams: tuple[Team, ...]
    sums: Sums


class Group(NamedTuple):
    """The rows of a village or team. Without either, they are guests or in no team."""

    owner: Village | Team | None
    is_guests: bool
    rows: list[Row]

    @property
    def total(self) -> Sums:
        return add_up(row.sums for row in self.rows)


class Table(NamedTuple):
    tree: Tree
    rows: list[Row]
    total: Sums
    """The sum of the rows."""
    everyone: Sums
    """The same with those who have no row, because they did not serve in the period."""


def build_table(tree: Tree, sums: Mapping[str, Sums], people: Mapping[str, Person]) -> Table:
    """List by village and volunteer number those who served. ``sums`` is by volunteer id."""
    rows = [_build_row(people[key], own, tree) for key, own in sums.items() if own.has_service]
    rows.sort(key=_row_order)
    return Table(tree, rows, add_up(row.sums for row in rows), add_up(sums.values()))


def _build_row(person: Person, sums: Sums, tree: Tree) -> Row:
    if village := tree.villages.get(person.home_id):
        return Row(person, village, person.teams, sums)
    teams = tuple(team for team in person.teams if team.organisation_id in tree.organisations)
    return Row(person, None, teams, sums)


def _row_order(row: Row) -> tuple[object, ...]:
    """Sort by village, with guests last, and then by volunteer number.

    People who may not be named come last in their village, because their position among the numbers
    would identify them.
    """
    person = row.person
    number = person.number if person.is_named else ""
    place = (row.village is None, row.village or ())
    return (*place, not person.is_named, number, -row.sums.minutes, person.volunteer_id)


def group_rows(rows: Sequence[Row], grouping: Grouping) -> list[Group]:
    """Group the rows. A member of several teams is in each, so team subtotals may overlap."""
    owned: dict[Village | Team, list[Row]] = {}
    members = Group(None, False, [])
    guests = Group(None, True, [])
    for row in rows:
        villages = (row.village,) if row.village else ()
        owners: Sequence[Village | Team] = row.teams if grouping == "team" else villages
        for owner in owners:
            owned.setdefault(owner, []).append(row)
        if not owners:
            (members if row.village else guests).rows.append(row)
    groups = [Group(owner, False, owned[owner]) for owner in sorted(owned)]
    return [group for group in (*groups, members, guests) if group.rows]
