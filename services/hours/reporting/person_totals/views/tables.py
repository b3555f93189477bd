"""Read the table of hours by person for an organisation and each of its units.

``read_tables`` reads one snapshot for the result of ``choose_table``. The scope decides whose
hours count. Say that a volunteer of village A serves at an activity of village B. In their town's
tables, those hours appear under B with the scope "hosted", and under A with "members".
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field
from datetime import date
from functools import cache, cached_property
from typing import Literal

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.core.access.views import COORDINATOR, log_read
from services.hours.reporting.person_totals.domain.entries import EntrySums
from services.hours.reporting.person_totals.domain.periods import (
    split_by_year,
)
from services.hours.reporting.person_totals.domain.table import (
    Person,
    Row,
    Scope,
    Sums,
    Table,
    Team,
    add_up,
)
from services.hours.reporting.person_totals.domain.tree import Tree, Village, is_local
from services.hours.reporting.person_totals.store import Selection
from services.hours.reporting.person_totals.views.choice import TableChoice
from services.hours.reporting.statistics.domain.counts import Amounts, combine, host_of
from shared.people.shared_names import is_left_off, may_be_named
from shared.people.team_periods import TeamPeriod, list_counted_periods, list_periods
from shared.precedence import giving_way
from shared.replicas.moves import current_paths
from shared.security.auth import Identity
from shared.storage.mongo import Document, one_snapshot
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE

Profiles = Literal["none", "served", "year"]
"""Whose profiles to read. Totals need none, and rows those of the people who served in the period.
"year" adds those who served only earlier in the year."""


@dataclass
class UnitSums:
    """A unit's sums by volunteer id, and the latest tree of which it is a unit."""

    tree: Tree
    sums: defaultdict[str, Sums] = field(default_factory=lambda: defaultdict(Sums))
    shares: dict[str, dict[frozenset[str], Sums]] = field(default_factory=dict)


@dataclass
class Tables:
    """An organisation's hours by person in a period.

    ``waiting_minutes`` are not credited yet: held attendances, undecided back-entries and hours
    over a daily limit. ``filed_minutes`` are the back-entries among them. ``undated_minutes`` were
    imported without a date. None of these is in the rows.
    """

    days: DateRange
    scope: Scope
    tree: Tree
    waiting_minutes: int
    filed_minutes: int
    undated_minutes: int
    author: str
    """The caller's name if the organisation is her own, for the line that she signs."""
    _units: Mapping[str, UnitSums]
    _people: Mapping[str, Person]

    @cached_property
    def whole(self) -> Table:
        sums: dict[str, Sums] = {}
        for unit in self._units.values():
            shared = {key: add_up([sums[key], unit.sums[key]]) for key in unit.sums if key in sums}
            sums |= unit.sums | shared
        return Table(self.tree, sums, self._people, _add_up_shares(self._units.values()))

    @property
    def held_minutes(self) -> int:
        """The waiting minutes that the warning about the hosts' batches does not mention."""
        return self.waiting_minutes - (self.filed_minutes if self.scope == "hosted" else 0)

    @property
    def unplaced_minutes(self) -> int:
        """The imported minutes whose date does not say whether they are in the period."""
        return self.undated_minutes + self.whole.everyone.unplaced_minutes

    @cached_property
    def all_units(self) -> list[Table]:
        """The table of each unit. The organisation's own is last."""
        order = sorted(self._units.items(), key=lambda item: item[0] == self.tree.root_id)
        return [
            Table(unit.tree.subtree(key), unit.sums, self._people, unit.shares)
            for key, unit in order
        ]

    @cached_property
    def units(self) -> list[Table]:
        return [table for table in self.all_units if self._is_listed(table)]

    @cached_property
    def year_minutes_by_village(self) -> dict[Village | None, int]:
        """The year so far of each open village, and of guests. Needs the profiles "year"."""
        minutes: dict[Village | None, int] = {
            village: 0
            for key, village in self.tree.villages.items()
            if is_local(self.tree.organisations[key])
            and self.tree.organisations[key].get("status") == "active"
        }
        for unit in self._units.values():
            for key, own in unit.sums.items():
                if own.year_minutes:
                    village = self.tree.villages.get(self._people[key].home_id)
                    minutes[village] = minutes.get(village, 0) + own.year_minutes
        return minutes

    def _is_listed(self, unit: Table) -> bool:
        """Return whether the unit has hours, or is an open organisation below."""
        if unit.served or unit.everyone.year_minutes:
            return True
        return unit.tree.root_id != self.tree.root_id and unit.tree.root.get("status") == "active"


@giving_way()
def read_tables(
    choice: TableChoice, *, by: Identity, context: Context, profiles: Profiles = "served"
) -> Tables:
    """Read the tables. Follow with ``log_rows``."""
    with one_snapshot(context.store.database):
        return _Reader(choice, context).read(by, profiles)


def log_rows(rows: Iterable[Row], by: Identity, context: Context) -> None:
    """Enter in these volunteers' access logs that the caller is shown their hours."""
    log_read((row.person.volunteer_id for row in rows), by, context=context)


def list_amounts(
    selection: Selection, year: int, context: Context
) -> Iterator[tuple[str, Amounts]]:
    """Yield each volunteer's running counts, with the journals that they do not have yet."""
    prefix = f"{year}|volunteer|"
    latest = context.store.counts.count_latest(selection.query())
    for key, amounts in context.store.person_totals.counted_subjects(selection, year):
        if key in latest:
            yield (
                key.removeprefix(prefix),
                combine([*amounts.items(), *latest.pop(key).items()]),
            )
        else:
            yield key.removeprefix(prefix), amounts
    # The remaining volunteers have new journals, but no running counts yet.
    for key, amounts in latest.items():
        if key.startswith(prefix):
            yield key.removeprefix(prefix), amounts


class _Reader:
    """The queries for one request. Hours count along the tree of their own year."""

    def __init__(self, choice: TableChoice, context: Context) -> None:
        self._organisation, self._days, self._scope = choice
        self._context = context
        self._queries = context.store.person_totals
        self._tree = self._load_tree(self._days.last.year)
        self._left_off_ids = context.store.left_off_names.ids()
        self._members = self._load_members() if self._scope == "members" else {}

    def read(self, by: Identity, profiles: Profiles) -> Tables:
        units: dict[str, UnitSums] = {}
        left_out = []
        # The latest year comes first, so that ``setdefault`` keeps each unit's latest tree.
        for days in reversed(split_by_year(self._days)):
            tree = self._tree_for(days)
            for key in tree.units():
                units.setdefault(key, UnitSums(tree))
            selection = self._select(tree)
            self._add_hours(selection, days, tree, units)
            left_out.append(self._queries.left_out_minutes(selection, days, self._context.zone))
        ids = _select_profiles(units.values(), profiles)
        replicas = self._queries.people([*ids, by.volunteer_id])
        periods, teams = self._load_teams([replicas[key] for key in ids if key in replicas])
        self._split_by_teams(periods, units)
        return Tables(
            days=self._days,
            scope=self._scope,
            tree=self._tree,
            waiting_minutes=sum(minutes.waiting for minutes in left_out),
            filed_minutes=sum(minutes.filed for minutes in left_out),
            undated_minutes=left_out[0].undated,  # along the tree of the period's last year
            author=self._name_author(by, replicas.get(by.volunteer_id)),
            _units=units,
            _people=self._load_people(ids, replicas, teams) if ids else {},
        )

    def _load_tree(self, year: int) -> Tree:
        rows = self._context.store.replicas.within_year([self._organisation["path"]], year)
        return Tree(self._organisation["_id"], rows)

    def _tree_for(self, days: DateRange) -> Tree:
        """Return the organisations as they were arranged in the year of ``days``.

        The scope "members" uses the last year's tree throughout, as it takes the members from that
        year.
        """
        if self._scope == "members" or days.last == self._days.last:
            return self._tree
        return self._load_tree(days.last.year)

    def _load_members(self) -> dict[str, str]:
        """Map each member's id to her organisation's id, as of the period's last year."""
        ids = [*self._tree.organisations]
        if self._days.last.year < self._context.today.year:
            return self._context.store.homes.members_of(
                ids, self._days.last.year, self._context.zone
            )
        return self._queries.current_members(ids)

    def _select(self, tree: Tree) -> Selection:
        if self._scope == "members":
            return Selection("volunteer_id", [*self._members])
        paths = [row["path"] for row in tree.organisations.values()]
        return Selection("organisation_id", [*tree.organisations], paths)

    def _add_hours(
        self, selection: Selection, days: DateRange, tree: Tree, units: Mapping[str, UnitSums]
    ) -> None:
        """Add to the units each volunteer's hours of ``days``, which lie within one year.

        The parts from ``on_notice`` add no minutes: they only say until when a credit is open to
        objections.
        """
        zone = self._context.zone
        entry_sums = EntrySums(days, zone, is_last_year=days.last == self._days.last)
        unit_sums = {key: units[tree.unit_of(key)].sums for key in tree.organisations}
        find_host = cache(host_of)
        locations: set[str] = set()
        for volunteer_id, amounts in list_amounts(selection, days.last.year, self._context):
            # Hours count for the volunteer's own organisation in the scope "members". Otherwise
            # they count for the host, which may be outside the table.
            home_id = self._members.get(volunteer_id)
            locations.update(amounts)
            for location, entries in amounts.items():
                sums = unit_sums.get(home_id or find_host(location))
                if sums is not None:
                    entry_sums.add(entries, sums[volunteer_id])
        if not selection.is_of_hosts:
            # Members may have served anywhere. A location is a year, followed by the host's path.
            paths = current_paths(self._context.store.database, {key[4:] for key in locations})
            selection = selection._replace(host_paths=[*paths.values()])
        unopened = self._context.store.unopened_notices
        for part in self._queries.on_notice(selection, days, zone, self._context.clock(), unopened):
            owner_id = self._members.get(part.volunteer_id, part.host_id)
            unit_sums[owner_id][part.volunteer_id].add(part.sums)

    def _load_teams(
        self, people: Sequence[Document]
    ) -> tuple[dict[str, list[TeamPeriod]], dict[str, tuple[Team, ...]]]:
        """Return the periods and the teams of each person who was in one in the table's years."""
        team_ids = {period.team_id for person in people for period in list_periods(person)}
        records = self._context.store.replicas.teams(team_ids)
        teams = {
            key: Team(row["name"], key, row["organisation_id"]) for key, row in records.items()
        }
        periods = {}
        own_teams = {}
        for person in people:
            own = [
                period
                for period in list_counted_periods(person, records)
                if period.since[:4] <= str(self._days.last.year)
                and not "" < period.until < str(self._days.first.year)
            ]
            if own:
                periods[person["_id"]] = own
                own_teams[person["_id"]] = tuple({teams[row.team_id]: None for row in own})
        return periods, own_teams

    def _split_by_teams(
        self, periods: Mapping[str, Sequence[TeamPeriod]], units: Mapping[str, UnitSums]
    ) -> None:
        """Add to the units the shares of those who joined or left a team in the table's years."""
        bounds = (f"{self._days.first.year}-01-01", str(self._days.last))
        changed_ids = [
            key
            for key, own in periods.items()
            if not all(period.covers(day) for period in own for day in bounds)
        ]
        if not changed_ids:
            return
        selection = Selection("volunteer_id", changed_ids)
        for days in split_by_year(self._days):
            tree = self._tree_for(days)
            is_last_year = days.last == self._days.last
            entry_sums = EntrySums(days, self._context.zone, is_last_year=is_last_year)
            for key, amounts in list_amounts(selection, days.last.year, self._context):
                for location, entries in amounts.items():
                    owner_id = self._members.get(key) or host_of(location)
                    if owner_id in tree.organisations:
                        shares = units[tree.unit_of(owner_id)].shares.setdefault(key, {})
                        entry_sums.add_by_teams(entries, periods[key], shares)

    def _load_people(
        self, ids: Set[str], replicas: Mapping[str, Document], teams: Mapping[str, tuple[Team, ...]]
    ) -> dict[str, Person]:
        today = self._context.today
        homes = self._members
        if not homes and self._days.last.year < today.year:
            homes = self._context.store.homes.homes_of(
                [*ids], self._days.last.year, self._context.zone
            )
        people = {}
        for key in ids:
            if replica := replicas.get(key):
                home_id = homes.get(key) or replica["organisation_id"]
                own_teams = teams.get(key, ())
                people[key] = _build_person(replica, home_id, own_teams, self._left_off_ids, today)
            else:  # her replica has not arrived, but her hours count
                people[key] = Person(
                    volunteer_id=key,
                    name="",
                    number="",
                    is_named=False,
                    is_age_unknown=False,
                    home_id="",
                    path="",
                    teams=(),
                )
        return people

    def _name_author(self, by: Identity, own: Document | None) -> str:
        """Return the name for the signature line, if the caller coordinates this very office."""
        paths = by.paths(COORDINATOR)
        is_top = "/" in paths and not self._organisation.get("parent_id")
        if not (own and (is_top or self._organisation["path"] in paths)):
            return ""
        return "" if is_left_off(own, self._left_off_ids) else own["name"]


def _add_up_shares(units: Iterable[UnitSums]) -> dict[str, dict[frozenset[str], Sums]]:
    totals: dict[str, dict[frozenset[str], Sums]] = {}
    for unit in units:
        for key, shares in unit.shares.items():
            for team_ids, share in shares.items():
                totals.setdefault(key, {}).setdefault(team_ids, Sums()).add(share)
    return totals


def _select_profiles(units: Iterable[UnitSums], profiles: Profiles) -> set[str]:
    if profiles == "none":
        return set()
    return {
        key
        for unit in units
        for key, own in unit.sums.items()
        if own.has_service or (profiles == "year" and own.year_minutes)
    }


def _build_person(
    replica: Document, home_id: str, teams: tuple[Team, ...], left_off_ids: Set[str], today: date
) -> Person:
    is_erased = replica.get("closed") == "erased"
    # A name may leave the office only if the person is certainly an adult and is not among
    # ``left_off_ids``, the people whose names are kept off shared lists.
    is_named = not is_erased and may_be_named(replica, left_off_ids, today)
    is_age_unknown = not (
        is_named
        or is_erased
        or is_left_off(replica, left_off_ids)
        or age_of(replica, today).is_under(ADULT_AGE)
    )
    return Person(
        volunteer_id=replica["_id"],
        name="" if is_erased else replica["name"],
        number=replica["number"],
        is_named=is_named,
        is_age_unknown=is_age_unknown,
        home_id=home_id,
        path=replica["organisation_path"],
        teams=teams,
    )
