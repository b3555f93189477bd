"""The indicators that an organisation may use, and their values under the privacy rules.

    indicators = usable_indicators(organisation, context)
    readings = read_indicators(indicators.values(), villages, period, by, context)
    readings[village["_id"]]["screened"].value

A value has two sources. Entries are numbers that people reported. Records are counted by the
system, from fact rows, custom registers and confidential cases. ``_Year`` loads both for one year,
and ``domain.entries`` combines them.

Write values with ``context.store.indicators.put_values``.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property, partial

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.figures.domain.amounts import combine_amounts, replacing_entry
from services.registers.figures.domain.entries import RECORDED, Entry, entry_of, has_added_entry
from services.registers.figures.domain.figures import Figure, Period, period_of
from services.registers.figures.domain.indicators import (
    CONFIDENTIAL,
    INDICATORS,
    Indicator,
    recorded_figures,
    session_aggregate,
    sum_of,
)
from services.registers.figures.domain.mergers import Mergers
from services.registers.figures.domain.privacy import RELEASED_LEVELS, could_identify_people
from services.registers.figures.domain.readings import Reading, reading_from_parts
from services.registers.figures.domain.registers import (
    FIRST_YEAR,
    cuts_of,
    days_of_periods,
)
from services.registers.figures.domain.rows import Line, organisation_id_of
from services.registers.figures.domain.stocks import combine_stocks, counted_stocks
from services.registers.figures.store.indicators import at_paths, spanning
from services.registers.figures.store.row_filters import build_filter
from services.registers.figures.views.case_statistics import CaseStatistics
from services.registers.figures.views.confidential_types import counted_types
from services.registers.figures.views.mergers import load_mergers
from shared.cases import CaseRepository
from shared.contracts.envelope import format_instant
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document


def usable_indicators(
    organisation: OrganisationReplica,
    context: Context,
    *,
    with_retired: bool = False,
    session: ClientSession | None = None,
) -> dict[str, Indicator]:
    """Return by key the presets, and the definitions of the organisation and those above it.

    After a merger, the successor also has those of the merged organisation.
    """
    store = context.store
    defined = store.indicators.defined_by(store.copies.lineage([organisation["path"]]), session)
    return INDICATORS | {
        indicator.key: indicator
        for indicator in defined
        if with_retired or not indicator.is_retired
    }


def read_indicators(
    indicators: Iterable[Indicator],
    organisations: Sequence[OrganisationReplica],
    period: Period,
    by: Identity,
    context: Context,
) -> dict[str, dict[str, Reading]]:
    """Return readings by organisation id and indicator key. The period may span several years.

    The number of queries does not grow with the organisations. The caller checks that ``by`` may
    see them; values that could identify people are suppressed here.
    """
    wanted = list(indicators)
    if not organisations or period.last < period.first:
        keys = [indicator.key for indicator in wanted]
        return {row["_id"]: dict.fromkeys(keys, Reading()) for row in organisations}
    known = {indicator.key: indicator for indicator in wanted}
    # A ratio's parts are its numerator and denominator. Any other indicator is its own only part.
    needed = {key for indicator in wanted for key in indicator.parts}
    known |= context.store.indicators.get_many(needed - known.keys())
    parts = [known[key] for key in needed]
    years = [
        _Year(parts, organisations, period, year, by, context)
        for year in range(int(period.first[:4]), int(period.last[:4]) + 1)
    ]
    own_paths = by.paths("coordinator")
    threshold = context.settings.privacy_threshold
    readings: dict[str, dict[str, Reading]] = {}
    for organisation in organisations:
        values = {part.key: _over_years(part, organisation, years) for part in parts}
        # Suppress the parts before dividing them, so that a ratio cannot reveal a hidden value.
        # Only the coordinators of this very organisation are exempt, and not those above it.
        for key, reading in values.items():
            is_guarded = known[key].confidential and organisation["path"] not in own_paths
            if is_guarded and could_identify_people(
                float(reading.value or 0), organisation["level"], threshold
            ):
                values[key] = Reading(is_suppressed=True)
        readings[organisation["_id"]] = {
            indicator.key: reading_from_parts(indicator, values) for indicator in wanted
        }
    return readings


def replaced_rows(
    rows: Sequence[Line],
    indicator: Indicator,
    organisation: OrganisationReplica,
    period: Period,
    by: Identity,
    context: Context,
) -> dict[str, str | None]:
    """Map each of an indicator's rows that adds nothing to the organisation that includes it.

    That is None for a stock that has lapsed.
    """
    last_year = int(period.last[:4])
    replaced = dict[str, str | None]()
    by_year: dict[int, list[Line]] = defaultdict(list)
    for row in rows:
        by_year[last_year if indicator.kind == "stock" else int(row["day"][:4])].append(row)
    for year, own in by_year.items():
        entries = _Year([indicator], [organisation], period, year, by, context)
        replaced |= entries.replaced(own, indicator, organisation)
    return replaced


def fit_entries(
    indicator: Indicator, entries: Sequence[Entry], year: int, by: Identity, context: Context
) -> list[Entry]:
    """Return entries, given at their current paths, as they count in a year after its mergers."""
    cuts = frozenset(cuts_of(Period(entry.first, entry.day) for entry in entries))
    view = _Year([indicator], [], period_of(year), year, by, context, cuts)
    return view.fit(indicator, [row._replace(path=view.path_then(row.path)) for row in entries])


def _over_years(
    indicator: Indicator, organisation: OrganisationReplica, years: list["_Year"]
) -> Reading:
    """Add up the years' readings. A stock is a level, so it is read from the last year alone."""
    if indicator.kind == "stock" or len(years) == 1:
        return years[-1].read(indicator, organisation)
    readings = [year.read(indicator, organisation) for year in years]
    is_unknown = any(reading.is_unknown for reading in readings)
    return Reading(
        None if is_unknown else sum_of(reading.value for reading in readings),
        sum_of(reading.recorded for reading in readings),
        is_unknown=is_unknown,
        has_entries=any(reading.has_entries for reading in readings),
        may_count_twice=any(reading.may_count_twice for reading in readings),
        from_cases=sum(reading.from_cases for reading in readings),
        has_returns=any(reading.has_returns for reading in readings),
    )


def _within(period: Period, entries: Iterable[Entry]) -> list[Entry]:
    return [entry for entry in entries if period.first <= entry.day <= period.last]


_Record = tuple[Entry, str | None]
"""The recorded value for one day and organisation, with the person for a distinct count."""


@dataclass
class _Year:
    """The entries and records of one year of a period, in that year's organisation tree."""

    indicators: Sequence[Indicator]
    organisations: Sequence[OrganisationReplica]
    whole_period: Period
    year: int
    by: Identity
    context: Context
    outer_cuts: frozenset[str] = frozenset()
    """The days that bound entries from outside, such as those of a merged unit's successor."""

    def read(self, indicator: Indicator, organisation: OrganisationReplica) -> Reading:
        path = self.path_then(organisation["path"])
        period = self._period
        entries = self.fit(indicator, self._entries.get((indicator.key, path), []))
        if indicator.kind == "stock":
            changes = self._register_sums.get((indicator.key, path), [])
            return self._stock(entries, changes) if entries or changes else Reading()
        records = self._distinct(self._records.get((indicator.key, path), ()))
        records += self._register_sums.get((indicator.key, path), ())
        cases = self._cases(indicator.key, organisation) if indicator.key in CONFIDENTIAL else []
        recorded = sum_of(entry.value for entry in _within(period, [*records, *cases]))
        from_cases = int(sum(entry.value for entry in cases))
        if not entries:
            return Reading(recorded, recorded, from_cases=from_cases)
        records += [self._less_totals_below(entry, entries) for entry in cases]
        value, is_unknown = combine_amounts([*entries, *records], period)
        current = _within(period, entries)
        return Reading(
            value,
            recorded,
            is_unknown=is_unknown,
            has_entries=bool(current),
            may_count_twice=bool(recorded) and has_added_entry(current),
            from_cases=from_cases,
            has_returns=any(entry.is_return for entry in current),
        )

    def replaced(
        self, rows: Sequence[Line], indicator: Indicator, organisation: OrganisationReplica
    ) -> Iterator[tuple[str, str | None]]:
        """Yield the ids of the rows that add nothing, each with the organisation including it."""
        entries = self._entries.get((indicator.key, self.path_then(organisation["path"])), [])
        entries = self.fit(indicator, entries)
        if indicator.confidential:  # a hidden entry must not show through the rows below it
            own_paths = {*map(self.path_then, self.by.paths("coordinator"))}
            entries = [entry for entry in entries if entry.path in own_paths]
        is_stock = indicator.kind == "stock"
        if is_stock:
            entries = counted_stocks(entries, self.whole_period, self._closures)
        entries = [entry for entry in entries if entry.day <= self._period.last]
        for row in rows:
            path = self.path_then(row["path"])
            if row["what"] == "reported":
                entry = entry_of(row, path)
            else:
                entry = Entry(path, _day_within(row["day"], self._period), Decimal(0), RECORDED)
            above = [other for other in entries if other.covers(path)]
            if not is_stock:
                if including := replacing_entry(entry, above):
                    yield row["_id"], organisation_id_of(including.path)
            # ``above`` has only stocks that count. ``as_entered`` undoes their fitting, so that the
            # row can be compared. ``min`` below picks the highest organisation.
            elif entry not in [other.as_entered for other in above]:
                paths = [
                    other.path
                    for other in above
                    if other.is_total or path in (other.path, *other.includes)
                ]
                yield row["_id"], organisation_id_of(min(paths)) if paths else None

    def fit(self, indicator: Indicator, entries: Iterable[Entry]) -> list[Entry]:
        entries_of = partial(self._unit_entries, indicator.key)
        return [
            self._mergers.fit(entry, entries_of, is_confidential=indicator.confidential)
            if entry.is_total or entry.includes_merged
            else entry
            for entry in entries
        ]

    def _unit_entries(self, key: str, path: str) -> list[Entry]:
        return self._merged_units.entries_and_records(key, path)

    def entries_and_records(self, key: str, path: str) -> list[Entry]:
        records = self._distinct(self._records.get((key, path), ()))
        records += self._register_sums.get((key, path), ())
        return [*self._entries.get((key, path), ()), *records]

    def _stock(self, entries: Sequence[Entry], changes: Sequence[Entry]) -> Reading:
        closures = self._closures if entries else {}
        current = _within(self.whole_period, entries)
        has_returns = any(entry.is_return for entry in current)
        return Reading(
            combine_stocks([*entries, *changes], self.whole_period, closures),
            combine_stocks(changes, self.whole_period, {}),
            has_entries=bool(current),
            may_count_twice=bool(changes) and has_added_entry(entries),
            has_returns=has_returns,
        )

    @cached_property
    def _cuts(self) -> frozenset[str]:
        """Return the days at which the period, or an entry, divides a register's sums."""
        keys = {indicator.key for indicator in self.indicators if indicator.register_id}
        stored = self._entries if keys and self.organisations else {}
        entries = (row for (key, _), rows in stored.items() if key in keys for row in rows)
        spans = (Period(entry.first, entry.day) for entry in entries)
        return self.outer_cuts | cuts_of([self._period, *spans])

    @cached_property
    def _register_sums(self) -> dict[tuple[str, str], list[Entry]]:
        """Load what custom registers give, by indicator and requested path."""
        store = self.context.store
        sums = defaultdict[tuple[str, str], list[Entry]](list)
        registers: dict[tuple[str, str], list[Indicator]] = defaultdict(list)
        for indicator in (row for row in self.indicators if row.register_id):
            registers[indicator.register_id, indicator.kind].append(indicator)
        roots = [organisation["path"] for organisation in self.organisations]
        members = store.copies.within_year(roots, self.year) if registers else []
        paths = {member["_id"]: member["year_path"] for member in members}
        for kind in {kind for _, kind in registers}:
            ids = [key for key, of_kind in registers if of_kind == kind]
            years = range(FIRST_YEAR if kind == "stock" else self.year, self.year + 1)
            days = days_of_periods(years, self._cuts)
            keys = {row.column for key in ids for row in registers[key, kind]}
            for part in store.custom_registers.sums(
                ids, paths, days, keys, is_stock=kind == "stock"
            ):
                own = registers[part.register_id, kind]
                place = paths[part.organisation_id]
                for row in (row for row in own if row.column in part.amounts):
                    entry = Entry(place, part.day, part.amounts[row.column], RECORDED)
                    for path in self._requested_above(entry.path):
                        sums[row.key, path].append(entry)
        return sums

    @cached_property
    def _period(self) -> Period:
        first, last = period_of(self.year)
        return Period(max(first, self.whole_period.first), min(last, self.whole_period.last))

    @cached_property
    def _moved_paths(self) -> dict[str, str]:
        """Map each current path to the path in that year, if anything has moved since."""
        copies = self.context.store.copies
        if not copies.moves_since(self.year):
            return {}
        return {row["path"]: row["year_path"] for row in copies.within_year(["/"], self.year)}

    def path_then(self, path: str) -> str:
        """Return the path that the organisation now at ``path`` had in this year."""
        return self._moved_paths.get(path, path)

    @cached_property
    def _requested(self) -> set[str]:
        return {self.path_then(organisation["path"]) for organisation in self.organisations}

    def _requested_above(self, path: str) -> list[str]:
        """Return the requested paths that include this one."""
        if path not in self._above:
            prefixes = (path[: index + 1] for index, sign in enumerate(path) if sign == "/")
            self._above[path] = [prefix for prefix in prefixes if prefix in self._requested]
        return self._above[path]

    @cached_property
    def _above(self) -> dict[str, list[str]]:
        return {}

    @cached_property
    def _subtrees(self) -> Document:
        if self._moved_paths:
            members = self._moved_paths.items()
            return at_paths(now for now, then in members if self._requested_above(then))
        roots = [path for path in self._requested if len(self._requested_above(path)) == 1]
        return spanning(roots)  # rows between the subtrees are dropped later

    @cached_property
    def _entries(self) -> dict[tuple[str, str], list[Entry]]:
        """Load the entries by indicator and requested path."""
        store = self.context.store.indicators
        year = period_of(self.year)
        stocks = {indicator.key for indicator in self.indicators if indicator.kind == "stock"}
        others = {indicator.key for indicator in self.indicators} - stocks
        requests = [(others, year), (stocks, Period("", year.last))]
        rows = store.entry_rows_together(requests, self._subtrees)
        # Rows that the caller may not read count only in whole half-years. Otherwise the caller
        # could find a confidential row's day by narrowing the period.
        hidden = {indicator.key for indicator in self.indicators if indicator.confidential}
        if self.whole_period.is_whole_half_years:
            hidden = set()
        own_paths = self.by.paths("coordinator")
        entries: dict[tuple[str, str], list[Entry]] = defaultdict(list)
        for row in rows:
            if row["kind"] not in hidden or row["path"] in own_paths:
                entry = entry_of(row, self.path_then(row["path"]))
                for path in self._requested_above(entry.path):
                    entries[row["kind"], path].append(entry)
        return entries

    @cached_property
    def _mergers(self) -> Mergers:
        return load_mergers(self.year, self.path_then, self.context)

    @cached_property
    def _merged_units(self) -> "_Year":
        """Return the same year for the merged units, which may lie outside the requested ones."""
        units = self.context.store.copies.organisations(self._mergers.units)
        return replace(self, organisations=[*units.values()], outer_cuts=self._cuts)

    @cached_property
    def _records(self) -> dict[tuple[str, str], list[_Record]]:
        """Load what the records give, by indicator and requested path."""
        store = self.context.store
        now = format_instant(self.context.clock())
        item_ids: tuple[str, ...] = ()
        if any(session_aggregate(indicator.figure) for indicator in self.indicators):
            item_ids = tuple(store.plan_links.childrens_item_ids())
        # ``build_filter`` uses only the values: the items for children and their assigned copies.
        linked = {"": [*item_ids], **(store.plan_links.assigned_ids(item_ids) if item_ids else {})}
        records: dict[tuple[str, str], list[_Record]] = defaultdict(list)
        figures = [
            (indicator.key, figure)
            for indicator in self.indicators
            for figure in recorded_figures(indicator.key, item_ids)
            if figure.filters["what"] in self._recorded_types
        ]
        queries = [
            (figure, build_filter(figure, period_of(self.year), self._subtrees, linked, now))
            for _, figure in figures
        ]
        for (key, figure), sums in zip(figures, store.indicators.record_sums(queries), strict=True):
            for entry, who in self._records_of(figure, sums):
                for path in self._requested_above(entry.path):
                    records[key, path].append((entry, who))
        return records

    @cached_property
    def _recorded_types(self) -> set[str]:
        return self.context.store.lines.types_until(period_of(self.year).last)

    def _records_of(self, figure: Figure, sums: Iterable[Document]) -> Iterator[_Record]:
        for row in sums:
            day = _day_within(row["day"], self._period)
            value = Decimal(1 if "who" in row else row["value"])
            if figure.aggregate == "sum:fen":
                value /= 100  # indicators are in yuan
            if day:
                yield Entry(self.path_then(row["path"]), day, value, RECORDED), row.get("who")

    def _distinct(self, records: Iterable[_Record]) -> list[Entry]:
        """Count a person once before the period and once from its start."""
        seen = set()
        entries = []
        for entry, who in sorted(records, key=lambda record: (record[0].day, record[0].path)):
            key = (who, entry.day < self._period.first)
            if who is None or key not in seen:
                seen.add(key)
                entries.append(entry)
        return entries

    @cached_property
    def _closures(self) -> dict[str, str]:
        """Return by path the closing days of the organisations with entries and no successor."""
        paths = {entry.path for entries in self._entries.values() for entry in entries}
        store = self.context.store
        days = store.indicators.closing_days(map(organisation_id_of, paths))
        return {
            self.path_then(closed["path"]): days[key]
            for key, closed in store.copies.organisations(days).items()
            if not closed.get("successor_id")
        }

    def _cases(self, key: str, organisation: OrganisationReplica) -> list[Entry]:
        """Return the part counted from confidential cases: the caller's own, and frozen totals."""
        path = self.path_then(organisation["path"])
        entries = []
        for statistics in self._case_statistics.get(organisation["_id"], ()):
            entries += [
                Entry(
                    path, max(f"{fact.month}-01", self._period.first), Decimal(fact.value), RECORDED
                )
                for fact in statistics.live
                if fact.indicator == key
            ]
            sums: dict[tuple[str, bool, str], int] = defaultdict(int)
            for row in statistics.released_beside_live:
                if row.indicator == key:
                    sums[row.area_id, row.is_own, row.half] += row.value
            areas = self.context.store.copies.organisations({area for area, _, _ in sums})
            for (area, is_own, half), value in sums.items():
                place = self.path_then(areas[area]["path"]) + ("" if is_own else _DESKS_BELOW)
                last = period_of(self.year, 1 if half.endswith("01-01") else 2).last
                entries.append(Entry(place, last, Decimal(value), RECORDED))
        return entries

    def _less_totals_below(self, cases: Entry, entries: Sequence[Entry]) -> Entry:
        """Take from a frozen total of the lower desks all that their own totals may include.

        Subtracting their exact cases would tell the county how many each town has.
        """
        if not cases.path.endswith(_DESKS_BELOW):
            return cases
        area = cases.path.removesuffix(_DESKS_BELOW)
        totals = [
            entry
            for entry in entries
            if entry.is_total and entry.path != area and entry.path.startswith(area)
        ]
        half = period_of(self.year, 1 if cases.day.endswith("06-30") else 2)
        included = combine_amounts(totals, half).value or 0
        return cases._replace(value=max(cases.value - included, Decimal(0)))

    @cached_property
    def _case_statistics(self) -> dict[str, list[CaseStatistics]]:
        """Return the statistics of the organisations for which the caller can have any."""
        statistics: dict[str, list[CaseStatistics]] = defaultdict(list)
        for entry in counted_types().values():
            desks = CaseRepository(entry.case_type, self.context).handled_organisations(by=self.by)
            for row in self.organisations:
                if row["_id"] in desks or row.get("level") in RELEASED_LEVELS:
                    statistics[row["_id"]].append(
                        CaseStatistics(entry, row, self._period, self.by, self.context)
                    )
        return statistics


_DESKS_BELOW = "desks/"
"""The path, under a county, at which the frozen total of its lower desks is placed."""


def _day_within(day: str, period: Period) -> str:
    """Give a record that is dated by month or year a day, unless the period only overlaps it.

    >>> first_half = Period("2026-01-01", "2026-06-30")
    >>> _day_within("2026-03", first_half), _day_within("2026", first_half)
    ('2026-03-01', '')
    """
    if len(day) == len(period.first):
        return day
    # Every month has a 28th, which stands for its end here.
    first, last = (f"{day}-01", f"{day}-28") if "-" in day else (f"{day}-01-01", f"{day}-12-31")
    is_inside = period.first <= first and last <= period.last
    # Earlier records are kept, because a total since January includes them.
    return first if is_inside or last < period.first else ""
