"""Parse and divide the period of the table of hours by person, which URLs name by a key.

A key is "2026-12", "2026-Q4", "2026-H2", "2026" or "2026-11-26_2026-12-25".
"""

import re
from datetime import date, datetime, time, timedelta, tzinfo

from services.hours.benefits.certificates.domain.period import DateRange, years_before
from shared.refusal import Invalid
from shared.time.dates import add_months

MAX_YEARS = 10
EARLIEST = date(1950, 1, 1)
LATEST = date(2099, 12, 31)
_MONTHS_IN = {"": 1, "Q": 3, "H": 6}
# The groups are the year, the unit ("" for a month, "Q" or "H") and its number within the year.
_KEY = re.compile(r"(\d{4})(?:-([QH]?)(\d\d?))?", re.ASCII)
_DAY = timedelta(days=1)


class TablePeriodInvalid(Invalid):
    zh = "{cause_zh}"
    en = "{cause_en}"


def _refuse(zh: str, en: str) -> TablePeriodInvalid:
    return TablePeriodInvalid(field="to", cause_zh=zh, cause_en=en)


def checked_period(first: date, last: date) -> DateRange:
    """Return the period. Raises TablePeriodInvalid."""
    if last < first:
        raise _refuse("结束日期早于开始日期，请检查。", "The last day is before the first day.")
    if first < EARLIEST or last > LATEST:
        raise _refuse("年份有误，请检查。", "Check the year of both days.")
    if first <= years_before(last, MAX_YEARS):
        raise _refuse(f"期间最长{MAX_YEARS}年。", f"Choose at most {MAX_YEARS} years.")
    return DateRange(first, last)


def parse_period(key: str) -> DateRange:
    """Return the period that a key names. Raises TablePeriodInvalid."""
    try:
        if match := _KEY.fullmatch(key):
            length = _MONTHS_IN[match[2]] if match[3] else 12
            first = date(int(match[1]), (int(match[3] or 1) - 1) * length + 1, 1)
            return checked_period(first, add_months(first, length) - _DAY)
        start, _, end = key.partition("_")
        return checked_period(date.fromisoformat(start), date.fromisoformat(end))
    except ValueError:
        raise _refuse(
            "请填写开始和结束日期，格式如 2026-11-01。",
            "Enter a first and a last day, such as 2026-11-01.",
        ) from None


def period_key(days: DateRange) -> str:
    """Return the shortest key: 1 October to 31 December 2026 is "2026-Q4"."""
    year = days.first.year
    month = days.first.month
    keys = (
        f"{year}-{month:02}",
        f"{year}-Q{(month + 2) // 3}",
        f"{year}-H{(month + 5) // 6}",
        str(year),
    )
    return next((key for key in keys if parse_period(key) == days), f"{days.first}_{days.last}")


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
