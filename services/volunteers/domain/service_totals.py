"""Sum a volunteer's credits by year, month and day."""

from calendar import monthrange
from collections import Counter
from collections.abc import Iterable
from datetime import date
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
    total, periods, days = 0, Counter[str](), Counter[str]()
    for day, minutes in entries:
        total += minutes
        if day and minutes:
            days[day] += minutes
            periods.update(dict.fromkeys((day[:4], day[:7]), minutes))
    if not total:
        return None
    return {
        "minutes": total,
        "last": max(days, default=None),
        "periods": dict(sorted(periods.items())),
        "days": [{"day": day, "minutes": days[day]} for day in sorted(days)],
    }


def period_key(first: date, last: date) -> str | None:
    """Return the key in ``periods`` if the range is exactly one calendar year or month."""
    if (first, last) == (date(first.year, 1, 1), date(first.year, 12, 31)):
        return f"{first:%Y}"
    month_end = first.replace(day=monthrange(first.year, first.month)[1])
    return f"{first:%Y-%m}" if first.day == 1 and last == month_end else None
