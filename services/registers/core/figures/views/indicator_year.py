"""Read the indicators of several organisations for one year.

A value has two sources: the entries that people reported, and what the system counts from its
records. This module loads both, fits the entries to the mergers since they were entered, and lets
domain/amounts.py or domain/stocks.py combine them. Small values are not yet suppressed here.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property

from services.registers.context import Context
from services.registers.core.figures.domain.amounts import combine_amounts, replacing_entry
from services.registers.core.figures.domain.entries import (
    RECORDED,
    Entry,
    entry_of,
    has_added_entry,
)
from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.core.figures.domain.indicators import (
    CONFIDENTIAL,
    Indicator,
    sum_of,
)
from services.registers.core.figures.domain.mergers import Mergers
from services.registers.core.figures.domain.readings import Reading
from services.registers.core.figures.domain.registers import (
    cuts_of,
)
from services.registers.core.figures.domain.rows import Line, organisation_id_of
from services.registers.core.figures.domain.small_numbers import REQUESTS
from services.registers.core.figures.domain.stocks import combine_stocks, counted_stocks
from services.registers.core.figures.views.case_values import CaseValues
from services.registers.core.figures.views.mergers import load_mergers
from services.registers.core.figures.views.recorded_values import (
    EntriesByIndicator,
    day_within,
    load_register_values,
    load_row_values,
)
from services.registers.core.figures.views.year_tree import YearTree
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity


@dataclass
class IndicatorYear:
    """The entries and records of the part of ``whole_period`` that lies in ``year``."""

    indicators: Sequence[Indicator]
    organisations: Sequence[OrganisationReplica]
    whole_period: Period
    year: int
    by: Identity
    context: Context
    outer_cuts: frozenset[str] = frozenset()
    """The days that bound entries from outside, such as those of a merged unit's successor."""

    def read(self, indicator: Indicator, organisation: OrganisationReplica) -> Reading:
        path = self.tree.path_then(organisation["path"])
        entries = self._fitted_entries(indicator, path)
        if indicator.kind == "stock":
            changes = self._register_values.get((indicator.key, path), [])
            return self._read_stock(entries, changes)
        records = self._records(indicator.key, path)
        if indicator.key not in CONFIDENTIAL:
            return self._read_amount(entries, records, [])
        cases = self._cases.entries([indicator.key], organisation)
        is_typed_total = any(
            entry.is_total and entry.path == path and Period(entry.first, entry.day) == self._period
            for entry in entries
        )
        reading = self._read_amount(entries, records, cases)._replace(is_typed_total=is_typed_total)
        # Late requests have no channel. One of the two must bring them into all requests.
        if indicator.key == "visits" and self._cases.entries([REQUESTS], organisation):
            with_late = self._cases.entries([indicator.key, REQUESTS], organisation)
            return reading._replace(in_all_requests=self._read_amount(entries, records, with_late))
        return reading

    def withholds_cases(self, indicator: Indicator, organisation: OrganisationReplica) -> bool:
        return indicator.key in CONFIDENTIAL and self._cases.is_withheld(
            indicator.key, organisation
        )

    def value_without_cases(
        self, indicator: Indicator, organisation: OrganisationReplica
    ) -> Decimal:
        """Return what the entries and registers give, or 0 if they give no answer."""
        if indicator.kind == "stock":
            return self.read(indicator, organisation).value or Decimal(0)
        path = self.tree.path_then(organisation["path"])
        entries = self._fitted_entries(indicator, path)
        reading = self._read_amount(entries, self._records(indicator.key, path), [])
        return reading.value or Decimal(0)

    def own_value(self, indicator: Indicator, organisation: OrganisationReplica) -> Decimal | None:
        """Return what the organisation's own entries give, as entered, if anything."""
        path = self.tree.path_then(organisation["path"])
        entries = [row for row in self._entries.get((indicator.key, path), ()) if row.path == path]
        if indicator.kind == "stock":
            return self._read_stock(entries, []).value
        return self._read_amount(entries, [], []).value

    def value_of_others(
        self, indicator: Indicator, organisation: OrganisationReplica
    ) -> Decimal | None:
        """Return what the lower organisations' entries and the records give, if anything."""
        path = self.tree.path_then(organisation["path"])
        entries = [row for row in self._fitted_entries(indicator, path) if row.path != path]
        records = self._records(indicator.key, path)
        if indicator.kind == "stock":
            return self._read_stock(entries, records).value
        return self._read_amount(entries, records, []).value

    def stated_total(
        self, indicator: Indicator, organisation: OrganisationReplica, *, only_returns: bool
    ) -> Decimal | None:
        """Return what the totals that the organisation entered itself give, if anything."""
        path = self.tree.path_then(organisation["path"])
        totals = [
            entry
            for entry in self._fitted_entries(indicator, path)
            if entry.path == path and entry.is_total and (entry.is_return or not only_returns)
        ]
        if indicator.kind == "stock":
            return self._read_stock(totals, []).value
        return combine_amounts(totals, self._period).value

    @property
    def has_values_of_others(self) -> bool:
        """Check whether anything but the entries of the caller's own organisations may count."""
        own_paths = {*map(self.tree.path_then, self.by.paths("coordinator"))}
        return any(indicator.register_id for indicator in self.indicators) or any(
            entry.path not in own_paths for entries in self._entries.values() for entry in entries
        )

    def _read_amount(
        self, entries: list[Entry], records: list[Entry], cases: list[Entry]
    ) -> Reading:
        recorded = sum_of(entry.value for entry in _within(self._period, [*records, *cases]))
        from_cases = int(sum(entry.value for entry in cases))
        if not entries:
            return Reading(value=recorded, recorded=recorded, from_cases=from_cases)
        other_cases = [self._cases.less_totals_below(entry, entries) for entry in cases]
        combined = combine_amounts([*entries, *records, *other_cases], self._period)
        current = _within(self._period, entries)
        return Reading(
            value=combined.value,
            recorded=recorded,
            is_unknown=combined.is_unknown,
            has_entries=bool(current),
            may_count_twice=bool(recorded) and has_added_entry(current),
            from_cases=from_cases,
            has_returns=any(entry.is_return for entry in current),
        )

    def _read_stock(self, entries: list[Entry], changes: list[Entry]) -> Reading:
        if not entries and not changes:
            return Reading()
        closures = self._closures if entries else {}
        current = _within(self.whole_period, entries)
        return Reading(
            value=combine_stocks([*entries, *changes], self.whole_period, closures),
            recorded=combine_stocks(changes, self.whole_period, closures={}),
            has_entries=bool(current),
            may_count_twice=bool(changes) and has_added_entry(entries),
            has_returns=any(entry.is_return for entry in current),
        )

    def replaced(
        self, rows: Sequence[Line], indicator: Indicator, organisation: OrganisationReplica
    ) -> Iterator[tuple[str, str | None]]:
        """Yield the ids of the rows that add nothing, each with the organisation including it."""
        entries = self._fitted_entries(indicator, self.tree.path_then(organisation["path"]))
        if indicator.confidential:  # a hidden entry must not show through the rows below it
            own_paths = {*map(self.tree.path_then, self.by.paths("coordinator"))}
            entries = [entry for entry in entries if entry.path in own_paths]
        is_stock = indicator.kind == "stock"
        if is_stock:
            entries = counted_stocks(entries, self.whole_period, self._closures)
        entries = [entry for entry in entries if entry.day <= self._period.last]
        for row in rows:
            entry = self._as_entry(row)
            above = [other for other in entries if other.covers(entry.path)]
            if is_stock:
                is_counted = entry in [stock.as_entered for stock in above]
                if not is_counted:
                    yield row["_id"], _highest_including(entry.path, above)
            elif including := replacing_entry(entry, above):
                yield row["_id"], organisation_id_of(including.path)

    def _as_entry(self, row: Line) -> Entry:
        path = self.tree.path_then(row["path"])
        if row["what"] == "reported":
            return entry_of(row, path)
        return Entry(path, day_within(row["day"], self._period), Decimal(0), RECORDED)

    def fit(self, indicator: Indicator, entries: Iterable[Entry]) -> list[Entry]:
        """Adjust entries for the mergers since they were entered."""

        def merged_entries(path: str) -> list[Entry]:
            merged = self._merged_units
            records = merged._records(indicator.key, path)
            return [*merged._entries.get((indicator.key, path), ()), *records]

        return [
            self._mergers.fit(entry, merged_entries, is_confidential=indicator.confidential)
            if entry.is_total or entry.includes_merged
            else entry
            for entry in entries
        ]

    def _fitted_entries(self, indicator: Indicator, path: str) -> list[Entry]:
        return self.fit(indicator, self._entries.get((indicator.key, path), []))

    def _records(self, key: str, path: str) -> list[Entry]:
        from_rows = self._row_values.get((key, path), [])
        return from_rows + self._register_values.get((key, path), [])

    @cached_property
    def tree(self) -> YearTree:
        return YearTree(self.organisations, self.year, self.context)

    @cached_property
    def _period(self) -> Period:
        first, last = period_of(self.year)
        return Period(max(first, self.whole_period.first), min(last, self.whole_period.last))

    @cached_property
    def _entries(self) -> EntriesByIndicator:
        """Load the reported entries: those of the year, and stocks of earlier years too."""
        store = self.context.store.indicators
        year = period_of(self.year)
        stocks = {indicator.key for indicator in self.indicators if indicator.kind == "stock"}
        others = {indicator.key for indicator in self.indicators} - stocks
        requests = [(others, year), (stocks, Period("", year.last))]
        rows = store.entry_rows_together(requests, self.tree.row_filter)
        # Rows that the caller may not read count only in whole half-years. Otherwise the caller
        # could find a confidential row's day by narrowing the period.
        hidden = {indicator.key for indicator in self.indicators if indicator.confidential}
        if self.whole_period.is_whole_half_years:
            hidden = set()
        own_paths = self.by.paths("coordinator")
        entries: EntriesByIndicator = defaultdict(list)
        for row in rows:
            if row["kind"] not in hidden or row["path"] in own_paths:
                entry = entry_of(row, self.tree.path_then(row["path"]))
                for path in self.tree.requested_above(entry.path):
                    entries[row["kind"], path].append(entry)
        return entries

    @cached_property
    def _row_values(self) -> EntriesByIndicator:
        return load_row_values(self.indicators, self.tree, self._period, self.context)

    @cached_property
    def _register_values(self) -> EntriesByIndicator:
        return load_register_values(self.indicators, self.tree, self._cuts, self.context)

    @cached_property
    def _cases(self) -> CaseValues:
        return CaseValues(self.tree, self._period, self.by, self.context)

    @cached_property
    def _cuts(self) -> frozenset[str]:
        """Return the days at which the period, or an entry, divides a register's sums."""
        keys = {indicator.key for indicator in self.indicators if indicator.register_id}
        periods = [self._period]
        if keys and self.organisations:
            for (key, _), entries in self._entries.items():
                if key in keys:
                    periods += [Period(entry.first, entry.day) for entry in entries]
        return self.outer_cuts | cuts_of(periods)

    @cached_property
    def _mergers(self) -> Mergers:
        return load_mergers(self.year, self.tree.path_then, self.context)

    @cached_property
    def _merged_units(self) -> "IndicatorYear":
        """Return the same year for the merged units, which may lie outside the requested ones."""
        units = self.context.store.replicas.organisations(self._mergers.units)
        return replace(self, organisations=[*units.values()], outer_cuts=self._cuts)

    @cached_property
    def _closures(self) -> dict[str, str]:
        """Return by path the closing days of the organisations with entries and no successor."""
        paths = {entry.path for entries in self._entries.values() for entry in entries}
        store = self.context.store
        days = store.indicators.closing_days(map(organisation_id_of, paths))
        return {
            self.tree.path_then(closed["path"]): days[key]
            for key, closed in store.replicas.organisations(days).items()
            if not closed.get("successor_id")
        }


def _highest_including(path: str, stocks: Iterable[Entry]) -> str | None:
    """Return the id of the highest organisation whose stock includes the one at ``path``."""
    paths = [
        stock.path for stock in stocks if stock.is_total or path in (stock.path, *stock.includes)
    ]
    return organisation_id_of(min(paths)) if paths else None


def _within(period: Period, entries: Iterable[Entry]) -> list[Entry]:
    return [entry for entry in entries if period.first <= entry.day <= period.last]
