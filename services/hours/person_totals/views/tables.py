"""Read the table of hours by person for an organisation and each of its units.

``read_tables`` is the entry point, and reads all hours from one snapshot. The *scope* decides whose
hours count. Say that a volunteer of village A serves at an activity of village B. In their town's
tables, those hours appear under B with the scope "hosted", and under A with "members".

A *unit* is an organisation directly below the chosen one, or that one's own share. The *running
counts* are stored sums of the ledger (statistics/domain/counts.py).
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from typing import Any

from services.hours.access.views import COORDINATOR, get_authorised_organisation, log_read
from services.hours.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.ledger.domain.account_types import IssuedTotal
from services.hours.person_totals.domain.entries import EntrySums
from services.hours.person_totals.domain.periods import (
    parse_period,
    split_by_year,
    year_so_far,
)
from services.hours.person_totals.domain.places import Tree, Village, host_of, is_local
from services.hours.person_totals.domain.table import (
    MAX_ATTENDANCES,
    Person,
    Row,
    Scope,
    Sums,
    Table,
    TableTooLong,
    Team,
    build_table,
)
from services.hours.person_totals.store import Part, Selection
from services.hours.statistics.domain.counts import Amounts, combine
from shared.people.shared_names import is_left_off, may_be_named
from shared.precedence import giving_way
from shared.security.auth import Identity
from shared.storage.mongo import Document, one_snapshot
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE
from shared.time.periods import likely_months

Organisation = Mapping[str, Any]
MAX_UNREQUESTED_ATTENDANCES = 50_000
"""A larger table, such as a city's, would delay every visit to Totals by seconds."""


class TableDeferred(Exception):
    """The table for ``days`` is slow to read, and the user has not asked for it."""

    def __init__(self, days: DateRange) -> None:
        super().__init__()
        self.days = days


@dataclass
class _Unit:
    """A unit's sums by volunteer id, and the latest tree of which it is a unit."""

    tree: Tree
    sums: defaultdict[str, Sums] = field(default_factory=lambda: defaultdict(Sums))


@dataclass
class Tables:
    """An organisation's hours by person in a period.

    ``waiting_minutes`` are not credited yet: held attendances, undecided back-entries and hours
    over a daily limit. ``undated_minutes`` were imported without a date. Neither is in the rows.
    """

    days: DateRange
    scope: Scope
    tree: Tree
    waiting_minutes: int
    undated_minutes: int
    author: str
    """The caller's name if the organisation is her own, for the line that she signs."""
    _units: Mapping[str, _Unit]
    _people: Mapping[str, Person]

    @cached_property
    def whole(self) -> Table:
        sums = defaultdict[str, Sums](Sums)
        for unit in self._units.values():
            for key, own in unit.sums.items():
                sums[key].add(own)
        return build_table(self.tree, sums, self._people)

    @property
    def unplaced_minutes(self) -> int:
        """The imported minutes whose date does not say whether they are in the period."""
        return self.undated_minutes + self.whole.everyone.unplaced_minutes

    @cached_property
    def units(self) -> list[Table]:
        """The table of each unit that is open or has hours. The organisation's own is last."""
        order = sorted(self._units.items(), key=lambda item: item[0] == self.tree.root_id)
        tables = (
            build_table(unit.tree.subtree(key), unit.sums, self._people) for key, unit in order
        )
        return [table for table in tables if self._is_listed(table)]

    @cached_property
    def year_minutes_by_village(self) -> dict[Village | None, int]:
        """The year so far of each open village, and of guests. Needs ``places_everyone``."""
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
        if unit.rows or unit.everyone.year_minutes:
            return True
        return unit.tree.root_id != self.tree.root_id and unit.tree.root.get("status") == "active"


@giving_way()
def read_tables(
    organisation_id: str,
    days: DateRange | None,
    scope: Scope | None,
    *,
    by: Identity,
    context: Context,
    may_defer: bool = False,
    places_everyone: bool = False,
) -> Tables:
    """Read the tables, by default of the month being reported. Follow with ``log_rows``.

    A village's default scope is "members", because its town hosts most activities. Raises
    NoSuchOrganisation, OutOfScope, TableTooLong. With ``may_defer`` and no ``days``, a large table
    raises TableDeferred. ``places_everyone`` also finds the villages of those who served only
    earlier in the year.
    """
    store = context.store
    organisation = get_authorised_organisation(organisation_id, COORDINATOR, by, store=store)
    scope = scope or ("members" if is_local(organisation) else "hosted")
    hosts = [row["_id"] for row in store.copies.outline([organisation["path"]])]
    # Members also serve at the levels above, so hours there count when choosing the month.
    above = organisation["path"].strip("/").split("/") if scope == "members" else []
    if days:
        _check_size(_read_months(hosts, days, context), days)
    else:
        # The hours of the levels above say nothing about the size of a village's table.
        days = _choose_month([*hosts, *above], context, may_defer=may_defer and not above)
    with one_snapshot(store.database):
        return _Reader(organisation, days, scope, context).read(by, places_everyone=places_everyone)


def log_rows(rows: Iterable[Row], by: Identity, context: Context) -> None:
    """Enter in these volunteers' access logs that the caller is shown their hours."""
    log_read((row.person.volunteer_id for row in rows), by, context=context)


def _choose_month(hosts: Sequence[str], context: Context, *, may_defer: bool) -> DateRange:
    """Return the likelier month, unless only the other has hours.

    Raises TableTooLong, TableDeferred.
    """
    months = likely_months(context.today)
    both = DateRange(parse_period(min(months)).first, parse_period(max(months)).last)
    totals = _read_months(hosts, DateRange(both.first.replace(month=1), both.last), context)
    with_hours = {row["_id"] for row in totals if row["minutes"]}
    days = parse_period(next((month for month in months if month in with_hours), months[0]))
    _check_size(totals, days)
    if may_defer and _count_attendances(totals, days) > MAX_UNREQUESTED_ATTENDANCES:
        raise TableDeferred(days)
    return days


def _first_month(days: DateRange) -> str:
    """Return the first month that a table reads, for its period or for its year so far."""
    return f"{min(days.first, year_so_far(days).first):%Y-%m}"


def _read_months(hosts: Sequence[str], days: DateRange, context: Context) -> list[IssuedTotal]:
    """Return the hosts' totals for each month. A row's ``_id`` is its month, "2026-05"."""
    accounts = context.store.accounts
    return list(accounts.issued_totals(hosts, _first_month(days), f"{days.last:%Y-%m}", "month"))


def _count_attendances(totals: Sequence[IssuedTotal], days: DateRange) -> int:
    read = [row for row in totals if _first_month(days) <= row["_id"] <= f"{days.last:%Y-%m}"]
    return sum(row["attendances"] for row in read)


def _check_size(totals: Sequence[IssuedTotal], days: DateRange) -> None:
    if _count_attendances(totals, days) > MAX_ATTENDANCES:
        raise TableTooLong(limit=f"{MAX_ATTENDANCES:,}")


class _Reader:
    """The queries for one request. Hours count along the tree of their own year."""

    def __init__(
        self, organisation: Organisation, days: DateRange, scope: Scope, context: Context
    ) -> None:
        self._organisation = organisation
        self._days = days
        self._scope = scope
        self._context = context
        self._queries = context.store.person_totals
        self._tree = self._load_tree(days.last.year)
        self._left_off_ids = context.store.left_off_names.ids()
        self._members = self._load_members() if scope == "members" else {}

    def read(self, by: Identity, *, places_everyone: bool) -> Tables:
        units: dict[str, _Unit] = {}
        left_out = []
        # The latest year comes first, so that ``setdefault`` keeps each unit's latest tree.
        for days in reversed(split_by_year(self._days)):
            tree = self._tree_for(days)
            for key in tree.units():
                units.setdefault(key, _Unit(tree))
            selection = self._select(tree)
            for part in self._list_parts(selection, days):
                # The volunteer's own organisation in the scope "members"; otherwise the host.
                place = self._members.get(part.volunteer_id, part.host_id)
                units[tree.unit_of(place)].sums[part.volunteer_id].add(part.sums)
            left_out.append(self._queries.left_out_minutes(selection, days, self._context.zone))
        served = {
            key
            for unit in units.values()
            for key, own in unit.sums.items()
            if own.has_service or (places_everyone and own.year_minutes)
        }
        replicas = self._queries.people([*served, by.volunteer_id])
        people = self._load_people({key: replicas.get(key) for key in served})
        waiting_minutes = sum(minutes.waiting for minutes in left_out)
        undated_minutes = left_out[0].undated  # along the tree of the period's last year
        author = self._name_author(by, replicas.get(by.volunteer_id))
        return Tables(
            self._days,
            self._scope,
            self._tree,
            waiting_minutes,
            undated_minutes,
            author,
            units,
            people,
        )

    def _load_tree(self, year: int) -> Tree:
        rows = self._context.store.copies.within_year([self._organisation["path"]], year)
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
            return self._queries.members_of(ids, self._days.last.year)
        return self._queries.current_members(ids)

    def _select(self, tree: Tree) -> Selection:
        if self._scope == "members":
            return Selection("volunteer_id", [*self._members])
        paths = [row["path"] for row in tree.organisations.values()]
        return Selection("organisation_id", [*tree.organisations], paths)

    def _list_parts(self, selection: Selection, days: DateRange) -> Iterator[Part]:
        """Yield sums by volunteer and host for ``days``, which lie within one year.

        ``amounts`` maps a *place* (a year and a host's path, "2026/county/town/") to the
        volunteer's running counts there. The parts from ``on_notice`` add no minutes: they only say
        until when a credit is open to objections.
        """
        zone = self._context.zone
        summer = EntrySums(days, zone, is_last_year=days.last == self._days.last)
        hosts = set(selection.ids) if selection.is_of_hosts else None
        for volunteer_id, amounts in self._list_amounts(selection, days.last.year):
            for place, entries in amounts.items():
                host_id = host_of(place)
                if hosts is None or host_id in hosts:
                    yield Part(volunteer_id, host_id, summer.sum(entries))
        yield from self._queries.on_notice(selection, days, zone, self._context.clock())

    def _list_amounts(self, selection: Selection, year: int) -> Iterator[tuple[str, Amounts]]:
        """Yield each volunteer's running counts, with the journals that they do not have yet."""
        prefix = f"{year}|volunteer|"
        latest = self._context.store.counts.count_latest(selection.query())
        for key, amounts in self._queries.counted_subjects(selection, year):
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

    def _load_people(self, served: Mapping[str, Document | None]) -> dict[str, Person]:
        today = self._context.today
        ids = list(served)
        replicas = {key: replica for key, replica in served.items() if replica}
        homes = self._members
        if not homes and self._days.last.year < today.year:
            homes = self._queries.homes_of(ids, self._days.last.year)
        team_ids = {key for replica in replicas.values() for key in replica.get("team_ids", ())}
        teams = {
            key: Team(team["name"], key, team["organisation_id"])
            for key, team in self._context.store.copies.teams(team_ids).items()
        }
        # A volunteer without a replica keeps this nameless entry, so that the hours still count.
        people = {key: Person(key, "", "", False, False, "", "", ()) for key in ids}
        for key, replica in replicas.items():
            home_id = homes.get(key) or replica["organisation_id"]
            people[key] = _build_person(replica, home_id, teams, self._left_off_ids, today)
        return people

    def _name_author(self, by: Identity, own: Document | None) -> str:
        """Return the name for the signature line, if the caller coordinates this very office."""
        paths = by.paths(COORDINATOR)
        is_top = "/" in paths and not self._organisation.get("parent_id")
        if not (own and (is_top or self._organisation["path"] in paths)):
            return ""
        return "" if is_left_off(own, self._left_off_ids) else own["name"]


def _build_person(
    replica: Document, home_id: str, teams: Mapping[str, Team], left_off_ids: Set[str], today: date
) -> Person:
    is_erased = replica.get("closed") == "erased"
    # A name may leave the office only if the person is certainly an adult and is not among
    # ``left_off_ids``, the people whose names are kept off shared lists.
    is_named = not is_erased and may_be_named(replica, left_off_ids, today)
    is_hidden = is_erased or is_left_off(replica, left_off_ids)
    return Person(
        volunteer_id=replica["_id"],
        name="" if is_erased else replica["name"],
        number=replica["number"],
        is_named=is_named,
        is_age_unknown=not (is_named or is_hidden or age_of(replica, today).is_under(ADULT_AGE)),
        home_id=home_id,
        path=replica["organisation_path"],
        teams=tuple(teams[key] for key in replica.get("team_ids", ()) if key in teams),
    )
