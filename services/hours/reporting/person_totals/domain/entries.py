"""Sum a period from a volunteer's entries in the running counts (statistics/domain/counts.py).

The running counts (statistics/domain/counts.py) hold amounts under keys of the form
"name|slot|thing". Three kinds of these entries matter here:

- Name "attendances": the thing is "<shift id>:<start>", and the amount is credits minus reversals.
- Name ``DATED``, slot "minutes" or "back_minutes": the thing is the shift's start.
- Name ``DATED``, a slot that starts with "imported": the thing is the imported date, such as
  "2026-05-03", "2026-05" or "2026", followed by ":<time of the import>".

Times are minutes since 1970. The *year so far* runs from 1 January to the period's last day. A
month or year is *whole* if it lies inside the period, and *cut* if it lies only partly inside.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, tzinfo
from typing import NamedTuple

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.core.ledger.domain.times import to_epoch_minute
from services.hours.reporting.person_totals.domain.periods import (
    bounds,
    split_imprecise_dates,
    year_so_far,
)
from services.hours.reporting.person_totals.domain.table import Sums
from services.hours.reporting.statistics.domain.counts import DATED
from shared.people.team_periods import TeamPeriod, find_teams_on
from shared.time.periods import is_day


class _Effect(NamedTuple):
    """The fields of ``Sums`` that an entry adds to, or the shift in the period that it counts."""

    fields: tuple[str, ...] = ()
    shift: str = ""


class EntrySums:
    """Sums ``days``, which lie within one year. Only a period's last year has a year so far."""

    def __init__(self, days: DateRange, zone: tzinfo, *, is_last_year: bool) -> None:
        self._start, self._end = map(to_epoch_minute, bounds(days, zone))
        self._zone = zone
        self._first = str(days.first)
        self._last = str(days.last)
        self._is_last_year = is_last_year
        self._whole, self._cut = split_imprecise_dates(days)
        self._whole_in_year, self._cut_by_year = split_imprecise_dates(year_so_far(days))
        # Everyone who served at a shift has the same entries for it, so each is parsed only once.
        self._effects: dict[str, _Effect] = {}

    def add(self, entries: Mapping[str, int], sums: Sums) -> None:
        """Add one volunteer's entries at one place to her ``sums``."""
        effects = self._effects
        net_credits: dict[str, int] = {}
        for entry, amount in entries.items():
            if entry not in effects:
                effects[entry] = self._parse(entry)
            fields, shift = effects[entry]
            if shift:
                net_credits[shift] = net_credits.get(shift, 0) + amount
            for field in fields:
                setattr(sums, field, getattr(sums, field) + amount)
        for net in net_credits.values():
            sums.attendances += net > 0

    def add_by_teams(
        self,
        entries: Mapping[str, int],
        periods: Sequence[TeamPeriod],
        shares: dict[frozenset[str], Sums],
    ) -> None:
        """Add each of her entries to the share of the teams to which she then belonged."""
        by_teams: dict[frozenset[str], dict[str, int]] = {}
        for entry, amount in entries.items():
            if dated := self._find_date(entry):
                by_teams.setdefault(find_teams_on(periods, dated), {})[entry] = amount
        for team_ids, selected in by_teams.items():
            self.add(selected, shares.setdefault(team_ids, Sums()))

    def _find_date(self, entry: str) -> str:
        """Return the day, month or year of an entry's service, or "" for one that is not summed."""
        name, slot, thing = entry.split("|")
        if name == DATED and slot.startswith("imported"):
            return thing.partition(":")[0]
        if name not in (DATED, "attendances"):
            return ""
        began = int(thing.rpartition(":")[2])
        return datetime.fromtimestamp(began * 60, self._zone).date().isoformat()

    def _parse(self, entry: str) -> _Effect:
        name, slot, thing = entry.split("|")
        if name == "attendances" and self._start <= int(thing.rpartition(":")[2]) < self._end:
            return _Effect(shift=thing)
        if name != DATED:
            return _Effect()
        if slot.startswith("imported"):
            fields = self._list_imported_fields(slot, thing)
        else:
            fields = self._list_served_fields(slot, int(thing))
        return _Effect(tuple(key for key in fields if self._is_last_year or key != "year_minutes"))

    def _list_served_fields(self, slot: str, began: int) -> Iterator[str]:
        """Yield the fields for a shift's minutes. ``slot`` is "minutes" or "back_minutes"."""
        if self._start <= began < self._end:
            yield slot
        if slot == "minutes" and began < self._end:
            yield "year_minutes"

    def _list_imported_fields(self, slot: str, thing: str) -> Iterator[str]:
        """Yield the fields for imported hours.

        Hours dated "2026" and imported in May do not count for June, but do for its year so far.
        """
        dated, _, imported_at = thing.partition(":")
        if is_day(dated):
            is_inside = self._first <= dated <= self._last
            is_in_year = dated <= self._last
        else:
            is_inside = dated in self._whole
            is_earlier = dated in self._cut_by_year and int(imported_at) < self._end
            is_in_year = is_earlier or dated in self._whole_in_year
        if slot == "imported_attendances":
            if is_inside:
                yield "attendances"
            return
        if is_inside:
            yield from ("minutes", "imported_minutes")
        elif dated in self._cut:
            yield "unplaced_minutes"
        if is_in_year:
            yield "year_minutes"
