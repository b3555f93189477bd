"""The retention of newcomers."""

from datetime import date, timedelta
from typing import NamedTuple

RETURN_WITHIN = timedelta(days=90)


class Newcomer(NamedTuple):
    """The organisation path and day of a volunteer's first attendance, and their next day."""

    path: str
    first_day: date
    second_day: date | None

    @property
    def has_returned(self) -> bool:
        return self.second_day is not None and self.second_day - self.first_day <= RETURN_WITHIN


def last_judged_day(today: date) -> date:
    """Return the end of the latest month whose newcomers have all had their time to return."""
    return (today - RETURN_WITHIN).replace(day=1) - timedelta(days=1)
