"""Calendar arithmetic: ages, whole months and the year to report on."""

from calendar import monthrange
from collections.abc import Callable
from datetime import date

ADULT_AGE = 18
_LAST_REVIEW_MONTH = 2


def age_on(born: date, day: date) -> int:
    """Return the age in whole years. A 29 February birthday falls on 1 March in common years."""
    return day.year - born.year - ((day.month, day.day) < (born.month, born.day))


def add_months(day: date, months: int) -> date:
    """Add or, if negative, subtract months, clamping to the last day of a shorter month."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def years_to_review(today: date, chosen: int) -> list[int]:
    """Return the years that a report offers, latest first: the last eight and the chosen one."""
    return sorted({chosen, *range(today.year - 7, today.year + 1)}, reverse=True)


def year_in_review(today: date, has_records: Callable[[int], bool] = lambda _: True) -> int:
    """Return the year on which annual reports open: the one just ended until February's end.

    That year is skipped unless it ``has_records``, which is asked only in those two months.

    >>> year_in_review(date(2027, 2, 28)), year_in_review(date(2027, 2, 28), lambda year: False)
    (2026, 2027)
    """
    ended = today.year - 1
    return ended if today.month <= _LAST_REVIEW_MONTH and has_records(ended) else today.year
