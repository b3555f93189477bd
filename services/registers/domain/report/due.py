"""Deadlines for the half-year and annual work reports."""

from datetime import date, timedelta
from typing import NamedTuple

REMIND_BEFORE = timedelta(days=14)
"""How long before the deadline the reminder appears."""
_REMIND_AFTER = timedelta(days=30)
"""How long after the deadline the reminder remains, as some offices submit reports elsewhere."""


class DueReport(NamedTuple):
    """A report and its deadline (``day``); ``half`` is None for the annual report."""

    year: int
    half: int | None
    day: date


def due_on(today: date, days: tuple[str, str]) -> DueReport | None:
    """Return the report that is currently due, if any.

    ``days`` holds the half-year and annual deadlines, like "07-10". An annual deadline before July
    refers to the previous year.
    """
    for year in (today.year, today.year + 1):
        for text, half in zip(days, (1, None), strict=True):
            day = date.fromisoformat(f"{year}-{text}")
            if day - REMIND_BEFORE <= today <= day + _REMIND_AFTER:
                return DueReport(year - (half is None and day.month < 7), half, day)
    return None
