"""Build the choices of the period picker, ``ui.period_picker``."""

from collections.abc import Callable
from datetime import date, timedelta

from shared.pages.navigation import Link
from shared.pages.words import short_date, t
from shared.time.dates import add_months

_DAY = timedelta(days=1)
_WEEK = timedelta(weeks=1)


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
