"""Sum a period from a volunteer's entries in the running counts (statistics/domain/counts.py)."""

from collections.abc import Mapping
from datetime import tzinfo

from services.hours.certificates.domain.period import DateRange
from services.hours.ledger.domain.times import to_epoch_minute
from services.hours.person_totals.domain.periods import bounds, split_imprecise_dates, year_so_far
from services.hours.person_totals.domain.table import Sums
from services.hours.statistics.domain.counts import DATED
from shared.time.periods import is_day


class EntrySums:
    """Sums ``days``, which lie within one year. Only a period's last year has a year so far."""

    def __init__(self, days: DateRange, zone: tzinfo, *, is_last_year: bool) -> None:
        self._start, self._end = map(to_epoch_minute, bounds(days, zone))
        self._first = str(days.first)
        self._last = str(days.last)
        self._is_last_year = is_last_year
        self._earlier: set[str] = set()
        self._other_months = tuple(
            f"attendances|{month:02}"
            for month in range(1, 13)
            if not days.first.month <= month <= days.last.month
        )
        self._whole, self._cut = split_imprecise_dates(days)
        self._whole_in_year, self._cut_by_year = split_imprecise_dates(year_so_far(days))

    def sum(self, entries: Mapping[str, int]) -> Sums:
        """Sum one volunteer's entries at one place."""
        sums = Sums()
        credits_: dict[str, int] = {}
        for entry, amount in entries.items():
            if entry in self._earlier:  # most entries of a year, and the same for everyone
                sums.year_minutes += amount
                continue
            if entry.startswith(self._other_months):
                continue
            name, slot, thing = entry.split("|")
            if name == "attendances":
                if self._start <= int(thing.rpartition(":")[2]) < self._end:
                    credits_[thing] = credits_.get(thing, 0) + amount
            elif name == DATED and slot.startswith("imported"):
                self._add_imported(sums, slot, thing, amount)
            elif name == DATED:
                self._add_served(sums, slot, int(thing), amount)
                if slot == "minutes" and int(thing) < self._start:
                    self._earlier.add(entry)
        sums.attendances += sum(net > 0 for net in credits_.values())
        if not self._is_last_year:
            sums.year_minutes = 0
        return sums

    def _add_served(self, sums: Sums, slot: str, began: int, minutes: int) -> None:
        if began >= self._end:
            return
        if slot == "minutes":
            sums.year_minutes += minutes
            if began >= self._start:
                sums.minutes += minutes
        elif began >= self._start:
            sums.back_minutes += minutes

    def _add_imported(self, sums: Sums, slot: str, thing: str, amount: int) -> None:
        """Hours dated "2026" and imported in May are not in June, but in June's year so far."""
        dated, _, imported_at = thing.partition(":")
        if is_day(dated):
            is_inside = self._first <= dated <= self._last
            is_in_year = dated <= self._last
        else:
            is_inside = dated in self._whole
            is_earlier = dated in self._cut_by_year and int(imported_at) < self._end
            is_in_year = is_earlier or dated in self._whole_in_year
        if slot == "imported_attendances":
            sums.attendances += amount if is_inside else 0
            return
        if is_inside:
            sums.minutes += amount
            sums.imported_minutes += amount
        elif dated in self._cut:
            sums.unplaced_minutes += amount
        if is_in_year:
            sums.year_minutes += amount
