"""Build the choices of the period picker, ``ui.period_picker``."""

from collections.abc import Callable
from datetime import date, timedelta

from flask import request

from shared.pages.navigation import Link
from shared.pages.words import full_date, short_date, t
from shared.time.dates import add_months
from shared.time.period_keys import Days, key_of, parse_key

_DAY = timedelta(days=1)
_WEEK = timedelta(weeks=1)
_MONTHS_OFFERED = 15


def list_periods(today: date, first: str, last: str, url: Callable[[str, str], str]) -> list[Link]:
    """Return a link for each common period and for all dates, with the chosen one marked.

    ``first`` and ``last`` are the chosen days in ISO format, each "" if the period is open at that
    end. ``url`` returns the page's address for two such days. If the chosen days are no common
    period, they come first as a link of their own.
    """
    periods = {label: (str(start), str(end)) for label, (start, end) in _common(today).items()}
    periods[t("全部日期", "All dates")] = ("", "")
    links = [Link(url(*days), label, days == (first, last)) for label, days in periods.items()]
    if not any(link.is_current for link in links):
        links.insert(0, Link(url(first, last), _describe(first, last, today), is_current=True))
    return links


def _common(today: date) -> dict[str, tuple[date, date]]:
    monday = today - timedelta(days=today.weekday())
    month = today.replace(day=1)
    return {
        t("今天", "Today"): (today, today),
        t("明天", "Tomorrow"): (today + _DAY, today + _DAY),
        t("本周", "This week"): (monday, monday + _WEEK - _DAY),
        t("下周", "Next week"): (monday + _WEEK, monday + 2 * _WEEK - _DAY),
        t("本月", "This month"): (month, add_months(month, 1) - _DAY),
        t("上月", "Last month"): (add_months(month, -1), month - _DAY),
        t("今年", "This year"): (date(today.year, 1, 1), date(today.year, 12, 31)),
    }


def _describe(first: str, last: str, today: date) -> str:
    """Name a period by its days, such as 3月1日至3月8日. The form reports a day that is invalid."""
    try:
        start = first and short_date(date.fromisoformat(first), today)
        end = last and short_date(date.fromisoformat(last), today)
    except ValueError:
        return t("自选日期", "Other dates")
    if not end:
        return t(f"{start}起", f"From {start}")
    if not start:
        return t(f"截至{end}", f"Until {end}")
    return start if start == end else t(f"{start}至{end}", f"{start} to {end}")


def requested_days() -> Days | None:
    """Return the typed days or else the chosen period, if any. Raises TablePeriodInvalid."""
    days = [request.args.get(name, "").strip() for name in ("from", "to")]
    key = "_".join(days) if any(days) else request.args.get("period")
    return parse_key(key) if key else None


def list_table_periods(today: date, chosen: str) -> list[tuple[str, str]]:
    """List the keys and labels of recent months, then of the quarters, halves and years begun."""
    keys = [f"{add_months(today, -back):%Y-%m}" for back in range(_MONTHS_OFFERED)]
    for year in (today.year, today.year - 1):
        keys += [f"{year}{part}" for part in ("", "-H2", "-H1", "-Q4", "-Q3", "-Q2", "-Q1")]
    keys = [key for key in keys if parse_key(key).first <= today]
    if chosen and chosen not in keys:
        keys.insert(0, chosen)
    return [(key, period_label(*parse_key(key))) for key in keys]


def period_label(first: date, last: date) -> str:
    key = key_of(first, last)
    year = first.year
    if "_" in key:
        return t("{}至{}", "{} to {}").format(full_date(first), full_date(last))
    if "Q" in key:
        return t(f"{year}年第{'一二三四'[int(key[-1]) - 1]}季度", f"Quarter {key[-1]} of {year}")
    if key.endswith("H1"):
        return t(f"{year}年上半年", f"First half of {year}")
    if key.endswith("H2"):
        return t(f"{year}年下半年", f"Second half of {year}")
    if "-" in key:
        return t(f"{year}年{first.month}月", f"{first:%B} {year}")
    return t(f"{year}年度", key)
