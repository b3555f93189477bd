"""Divide the period of the table of hours by person. Its key is in shared/time/period_keys.py."""

from datetime import date, datetime, time, timedelta, tzinfo

from services.hours.benefits.certificates.domain.period import DateRange
from shared.time.period_keys import checked_days, key_of, parse_key

_DAY = timedelta(days=1)


def checked_period(first: date, last: date) -> DateRange:
    """Return the period. Raises TablePeriodInvalid."""
    return DateRange(*checked_days(first, last))


def parse_period(key: str) -> DateRange:
    """Return the period that a key names. Raises TablePeriodInvalid."""
    return DateRange(*parse_key(key))


def period_key(days: DateRange) -> str:
    return key_of(days.first, days.last)


def is_month(days: DateRange) -> bool:
    return period_key(days) == f"{days.first:%Y-%m}"


def is_year(days: DateRange) -> bool:
    return period_key(days) == str(days.first.year)


def bounds(days: DateRange, zone: tzinfo) -> tuple[datetime, datetime]:
    """Return the first instant of the days, and the first after them."""
    start = datetime.combine(days.first, time(), zone)
    return start, datetime.combine(days.last + _DAY, time(), zone)


def split_by_year(days: DateRange) -> list[DateRange]:
    return [
        DateRange(max(days.first, date(year, 1, 1)), min(days.last, date(year, 12, 31)))
        for year in range(days.first.year, days.last.year + 1)
    ]


def year_so_far(days: DateRange) -> DateRange:
    """Return the days from New Year to the end of the period."""
    return DateRange(date(days.last.year, 1, 1), days.last)


def split_imprecise_dates(days: DateRange) -> tuple[list[str], list[str]]:
    """Return the months and year that lie wholly within ``days``, and those that lie partly within.

    Imported hours may be dated only by a month or a year. ``days`` must be within one year.

    For 15 May to 30 June 2026 they are ["2026-06"], and ["2026", "2026-05"].
    """
    year = days.first.year
    months = range(days.first.month, days.last.month + 1)
    whole: list[str] = []
    cut: list[str] = []
    for key in (str(year), *(f"{year}-{month:02}" for month in months)):
        span = parse_period(key)
        is_inside = days.first <= span.first and span.last <= days.last
        (whole if is_inside else cut).append(key)
    return whole, cut
