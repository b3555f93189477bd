"""Sum credits by calendar period, so that any date range is the sum of a few stored values."""

from calendar import monthrange
from collections import Counter
from collections.abc import Iterable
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
    total, periods = 0, Counter[str]()
    for day, minutes in entries:
        total += minutes
        if day and minutes:
            periods.update(dict.fromkeys((day[:4], day[:7], day), minutes))
    if not total:
        return None
    last = max(periods, default=None)
    return {"minutes": total, "last": last, "periods": dict(sorted(periods.items()))}


def period_keys(first: date, last: date) -> list[str]:
    """Cover an inclusive date range with the fewest whole years, months and days."""
    keys, day = [], first
    while day <= last:
        year_end = date(day.year, 12, 31)
        month_end = day.replace(day=monthrange(day.year, day.month)[1])
        if (day.month, day.day) == (1, 1) and year_end <= last:
            key, end = f"{day:%Y}", year_end
        elif day.day == 1 and month_end <= last:
            key, end = f"{day:%Y-%m}", month_end
        else:
            key, end = day.isoformat(), day
        keys.append(key)
        day = end + timedelta(days=1)
    return keys
