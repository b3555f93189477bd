"""Periods written as "2019-03-08", "2019-03" or "2019", and the period being reported."""

from calendar import monthrange
from collections.abc import Container
from datetime import date, timedelta

_LAST_DAY_FOR_LAST_MONTH = 15


def is_day(period: str) -> bool:
    return period.count("-") == 2


def first_day(period: str) -> date:
    year, month, day = [*map(int, period.split("-")), 1, 1][:3]
    return date(year, month, day)


def last_day(period: str) -> date:
    first = first_day(period)
    if is_day(period):
        return first
    month = first.month if "-" in period else 12
    return date(first.year, month, monthrange(first.year, month)[1])


def overlaps(period: str, other: str) -> bool:
    """Return whether one period contains the other, so that both may date the same event."""
    return period.startswith(other) or other.startswith(period)


def likely_months(today: date) -> tuple[str, str]:
    """Return the two months that an office may be reporting on, the likelier first.

    >>> likely_months(date(2027, 1, 3))
    ('2026-12', '2027-01')
    >>> likely_months(date(2027, 1, 16))
    ('2027-01', '2026-12')
    """
    this_month = f"{today:%Y-%m}"
    last_month = f"{today.replace(day=1) - timedelta(days=1):%Y-%m}"
    if today.day <= _LAST_DAY_FOR_LAST_MONTH:
        return last_month, this_month
    return this_month, last_month


def reported_month(today: date, months_with_hours: Container[str] = ()) -> date:
    """Return the first day of the month on which a page of figures opens.

    It is the likelier of ``likely_months``, unless only the other one has hours.

    >>> reported_month(date(2027, 1, 2))
    datetime.date(2026, 12, 1)
    >>> reported_month(date(2027, 1, 2), {"2027-01"})
    datetime.date(2027, 1, 1)
    """
    months = likely_months(today)
    return first_day(next((month for month in months if month in months_with_hours), months[0]))
