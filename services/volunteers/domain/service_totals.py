"""Sum a volunteer's credited minutes by year, month and day, for directory searches."""

import re
from bisect import bisect_left
from calendar import monthrange
from collections import Counter
from collections.abc import Callable, Iterable
from datetime import date, timedelta
from typing import TypedDict

from services.volunteers.domain.records import ServiceTotals


class Credit(TypedDict):
    """The minutes that the ledger currently credits for one attendance or imported entry."""

    _id: str  # of the attendance or imported entry
    volunteer_id: str
    journal_id: str  # a later journal sorts higher
    day: str | None  # local; an imported entry may have only a month or year, or no date
    minutes: int  # 0 once reversed
    imported: bool


def sum_credits(entries: Iterable[tuple[str | None, int]]) -> ServiceTotals | None:
    """Total (day, minutes) pairs. Return None if no minutes are credited."""
    total, periods, last = 0, Counter[str](), ""
    for day, minutes in entries:
        total += minutes
        if day and minutes:
            last = max(last, day)
            periods.update(dict.fromkeys((day[:4], day[:7]), minutes))
    if not total:
        return None
    return {
        "minutes": total,
        "last": last or None,
        "periods": dict(sorted(periods.items())),
    }


def encode_days(entries: Iterable[tuple[str | None, int]]) -> str:
    """Return the minutes by date as one text that an index can hold: "2025 600,2026-05-20 90"."""
    days = Counter[str]()
    for day, minutes in entries:
        if day and minutes:
            days[day] += minutes
    return ",".join(f"{day} {days[day]}" for day in sorted(days))


def range_total(first: date, last: date) -> Callable[[str], int]:
    """Return a function that sums the encoded days, months and years wholly in the range."""
    start, end = lower_bound(first.isoformat()), (last + timedelta(days=1)).isoformat()
    unfinished = (end[:4], end[:7])

    def total(days: str) -> int:
        entries, result = days.split(","), 0
        for entry in entries[bisect_left(entries, start) : bisect_left(entries, end)]:
            day, _, minutes = entry.partition(" ")
            if day not in unfinished:
                result += int(minutes)
        return result

    return total


def lower_bound(day: str) -> str:
    """Shorten 2025-01-01 to 2025, so that a range includes hours dated only by year or month."""
    return re.sub(r"(-01)+$", "", day)


def period_key(first: date, last: date) -> str | None:
    """Return the key in ``periods`` if the range is exactly one calendar year or month."""
    if (first, last) == (date(first.year, 1, 1), date(first.year, 12, 31)):
        return f"{first:%Y}"
    month_end = first.replace(day=monthrange(first.year, first.month)[1])
    return f"{first:%Y-%m}" if first.day == 1 and last == month_end else None
