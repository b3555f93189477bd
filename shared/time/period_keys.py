"""The period of a table, which URLs name by a key.

A key is "2026-12", "2026-Q4", "2026-H2", "2026" or "2026-11-26_2026-12-25".
"""

import re
from datetime import date, timedelta
from typing import NamedTuple

from shared.refusal import Invalid
from shared.time.dates import add_months

MAX_YEARS = 10
EARLIEST = date(1950, 1, 1)
LATEST = date(2099, 12, 31)
_MONTHS_IN = {"": 1, "Q": 3, "H": 6}
# The groups are the year, the unit ("" for a month, "Q" or "H") and its number within the year.
_KEY = re.compile(r"(\d{4})(?:-([QH]?)(\d\d?))?", re.ASCII)
_DAY = timedelta(days=1)


class Days(NamedTuple):
    """An inclusive range of local dates."""

    first: date
    last: date


class TablePeriodInvalid(Invalid):
    zh = "{cause_zh}"
    en = "{cause_en}"


def refuse_period(zh: str, en: str) -> TablePeriodInvalid:
    return TablePeriodInvalid(field="to", cause_zh=zh, cause_en=en)


def checked_days(first: date, last: date) -> Days:
    """Return the period. Raises TablePeriodInvalid."""
    if last < first:
        raise refuse_period(
            "结束日期早于开始日期，请检查。", "The last day is before the first day."
        )
    if first < EARLIEST or last > LATEST:
        raise refuse_period("年份有误，请检查。", "Check the year of both days.")
    if first <= add_months(last, -12 * MAX_YEARS):
        raise refuse_period(f"期间最长{MAX_YEARS}年。", f"Choose at most {MAX_YEARS} years.")
    return Days(first, last)


def parse_key(key: str) -> Days:
    """Return the period that a key names. Raises TablePeriodInvalid."""
    try:
        if match := _KEY.fullmatch(key):
            length = _MONTHS_IN[match[2]] if match[3] else 12
            first = date(int(match[1]), (int(match[3] or 1) - 1) * length + 1, 1)
            return checked_days(first, add_months(first, length) - _DAY)
        start, _, end = key.partition("_")
        return checked_days(date.fromisoformat(start), date.fromisoformat(end))
    except ValueError:
        raise refuse_period(
            "请填写开始和结束日期，格式如 2026-11-01。",
            "Enter a first and a last day, such as 2026-11-01.",
        ) from None


def keys_around(day: date) -> tuple[str, str, str, str]:
    """Return the keys of the month, quarter, half-year and year that contain a day.

    >>> keys_around(date(2026, 5, 4))
    ('2026-05', '2026-Q2', '2026-H1', '2026')
    """
    year = day.year
    month = day.month
    quarter = f"{year}-Q{(month + 2) // 3}"
    return f"{year}-{month:02}", quarter, f"{year}-H{(month + 5) // 6}", str(year)


def key_of(first: date, last: date) -> str:
    """Return the shortest key: 1 October to 31 December 2026 is "2026-Q4"."""
    keys = (key for key in keys_around(first) if parse_key(key) == (first, last))
    return next(keys, f"{first}_{last}")
