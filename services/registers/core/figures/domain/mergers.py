"""Fit entries to the tree after mergers: a figure is for its organisation as it was when entered.

A total excludes the units that a merger brought in later, and gives up those that one took away.
A successor's own running total or stock includes the units that had merged into it by its day.

For example, a town enters a total of 100, which includes a village's 20. The village then merges
into a village of another town. The first town's total now counts as 80. A total that the second
town entered before the merger excludes the village, whose 20 are added to it.

A merged unit lies below its successor in the tree.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import NamedTuple

from services.registers.core.figures.domain.amounts import combine_amounts
from services.registers.core.figures.domain.entries import Entry
from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.rows import organisation_id_of
from services.registers.core.figures.domain.stocks import combine_stocks


class Placement(NamedTuple):
    """An organisation's position in the tree from the instant ``at``, which lies in ``day``."""

    at: str
    day: str
    ancestors: Sequence[str]
    is_merged: bool
    """Its parent is its successor."""

    @property
    def link(self) -> tuple[Sequence[str], bool]:
        """The parent's id (a list of at most one), and whether the unit is merged into it."""
        return self.ancestors[-1:], self.is_merged


class Unit(NamedTuple):
    """An organisation that has been merged, or handed over with its merged parent."""

    path: str
    history: Sequence[Placement]

    def placement_at(self, at: str) -> Placement:
        return next((row for row in reversed(self.history) if row.at <= at), self.history[0])

    def placement_on(self, day: str) -> Placement:
        return next((row for row in reversed(self.history) if row.day <= day), self.history[0])


@dataclass(frozen=True)
class Mergers:
    """The units by id, with their paths and histories up to the end of one year."""

    units: Mapping[str, Unit]

    def fit(
        self, entry: Entry, entries_of: Callable[[str], Sequence[Entry]], *, is_confidential: bool
    ) -> Entry:
        """Return the entry as it counts now. ``entries_of`` lists the subtree at a unit's path.

        Nothing is deducted from a confidential figure, because the difference would be a village's.
        """
        key = organisation_id_of(entry.path)
        if not (units := self._once_below.get(key)):
            return entry
        merged = self._merged_into(entry, units) if entry.includes_merged else []
        entry = entry._replace(includes=tuple(path for path in merged if entry.covers(path)))
        if entry.is_total and is_confidential:
            arrived = (unit for unit in _changed_since(entry, units) if not _was_in(entry, unit))
            paths = (unit.path for unit in arrived if self._is_in_predecessor(unit, key))
            return entry._replace(excludes=tuple(paths))
        if entry.is_total:
            entry, departed = self._fit_total(entry, entries_of)
            return self._deduct(entry, departed)
        if is_confidential:
            return entry
        # A unit that had merged in, but no longer lies below, has had its merger revoked.
        revoked_paths = [path for path in merged if not entry.covers(path)]
        departed = [
            row
            for path in revoked_paths
            for row in entries_of(path)
            if row.path == path and row.is_stated
        ]
        return self._deduct(entry, departed)

    def _deduct(self, entry: Entry, departed: Sequence[Entry]) -> Entry:
        """Subtract the entries of the units that have left, but never go below zero."""
        if not departed:
            return entry

        def departed_at(path: str) -> list[Entry]:
            return [row for row in departed if row.path.startswith(path)]

        fitted = [self.fit(row, departed_at, is_confidential=False) for row in departed]
        deducted = min(_value_within(entry, fitted), entry.value)
        return entry._replace(value=entry.value - deducted, deducted=deducted)

    @cached_property
    def _once_below(self) -> dict[str, list[Unit]]:
        """The units that have ever been below each organisation, by its id."""
        below: dict[str, list[Unit]] = {}
        for unit in self.units.values():
            for key in {key for row in unit.history for key in row.ancestors}:
                below.setdefault(key, []).append(unit)
        return below

    def _merged_into(self, entry: Entry, units: Iterable[Unit]) -> list[str]:
        """Return the paths of the units that had merged into the entry's, directly or not.

        A merger counts if it was in force when the entry was made, and had happened by the entry's
        day. ``links`` maps those units' paths to their successors' ids.
        """
        links = {
            unit.path: placement.ancestors[-1]
            for unit in units
            if (placement := unit.placement_at(entry.at)).is_merged
            and any(row.link == placement.link and row.day <= entry.day for row in unit.history)
        }
        paths = [entry.path]
        # Follow chains: if C merged into B and B into A, then A includes both.
        while ids := {*map(organisation_id_of, paths)} & {*links.values()}:
            paths += [path for path, successor in links.items() if successor in ids]
            links = {path: successor for path, successor in links.items() if path not in paths}
        return sorted({*paths} - {entry.path})

    def _is_in_predecessor(self, unit: Unit, key: str) -> bool:
        """Check whether the unit is, or lies within, one that has merged into this organisation."""
        # The id after ``key`` in the path is that of the direct child leading to the unit.
        child = self.units.get(unit.path.partition(f"/{key}/")[2].partition("/")[0])
        return child is not None and child.history[-1].is_merged

    def _fit_total(
        self, total: Entry, entries_of: Callable[[str], Sequence[Entry]]
    ) -> tuple[Entry, list[Entry]]:
        """Exclude the units that arrived since, and list the entries of those that departed."""
        key = organisation_id_of(total.path)
        changed = _changed_since(total, self._once_below[key])
        excludes = tuple(
            unit.path
            for unit in changed
            if total.covers(unit.path) and not _was_in(total, unit)
            if self._is_in_predecessor(unit, key) or not _restated(total, unit, entries_of)
        )
        total = total._replace(excludes=excludes)
        departed = list[Entry]()
        for unit in changed:
            if _was_in(total, unit) and not total.covers(unit.path):
                nested = (row for row in self.units.values() if row.path.startswith(unit.path))
                # Do not deduct these subtrees of the departed unit: the total's own, units that
                # changed separately, and answers that were already moved out of the total.
                apart = (
                    *([total.path] if total.path.startswith(unit.path) else ()),
                    *(row.path for row in _changed_since(total, nested) if row is not unit),
                    *(() if unit.path.startswith(excludes) else _restated(total, unit, entries_of)),
                )
                departed += (row for row in entries_of(unit.path) if not row.path.startswith(apart))
        return total, departed


def _changed_since(entry: Entry, units: Iterable[Unit]) -> list[Unit]:
    """Return the units whose parent or merged status has changed since the entry was made."""
    return [unit for unit in units if unit.placement_at(entry.at).link != unit.history[-1].link]


def _was_in(total: Entry, unit: Unit) -> bool:
    """Check whether the unit lay below the total's organisation when the total was entered."""
    return organisation_id_of(total.path) in unit.placement_at(total.at).ancestors


def _restated(total: Entry, unit: Unit, entries_of: Callable[[str], Sequence[Entry]]) -> list[str]:
    """Return the unit's paths whose answers the returns have already moved between their totals.

    If a town and a village both answered a notice, and the village changed towns within that year,
    the notices feature has already corrected the towns' stored totals. Excluding or deducting the
    village here would do so twice.
    """
    year_end = unit.placement_on(f"{total.day[:4]}-12-31")
    if not total.is_return or year_end.link != unit.history[-1].link:
        return []
    answers = (row for row in entries_of(unit.path) if row.is_return)
    return [row.path for row in answers if (row.first, row.day) == (total.first, total.day)]


def _value_within(span: Entry, entries: Sequence[Entry]) -> Decimal:
    """Combine the entries over the days that the entry ``span`` is for."""
    period = Period(span.first or f"{span.day[:4]}-01-01", span.day)
    if span.meaning == "stock":
        return combine_stocks(entries, period, {}) or Decimal(0)
    return combine_amounts(entries, period).value or Decimal(0)


def merged_total_before(entry: Entry, others: Sequence[Entry]) -> Decimal:
    """Return the sum that a successor's first running total for the merged units replaces, or 0."""
    own = [row for row in others if row.path == entry.path and not row.is_total]
    merged = [row for row in others if row.path in entry.includes]
    if not merged or any(row.includes == entry.includes and row.day <= entry.day for row in own):
        return Decimal(0)
    return _value_within(entry, [row for row in (*own, *merged) if row.is_stated])
