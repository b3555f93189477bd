"""The example's early history: one all-day activity a month, before the programme's three months.

It begins with the year that reports compare with by default, so that every figure has a comparison.
Twice a year the activity is an intake: newcomers join, and sign-ups and check-ins are recorded,
which gives each year a fill rate, no-shows and retention. The other months were kept on paper.

The demo volunteer takes no part, which keeps that account just short of its first star.
"""

from calendar import SUNDAY
from datetime import date, timedelta
from itertools import islice
from random import Random
from typing import NamedTuple

from deploy.example import county, programme
from deploy.example.programme import ActivityScript
from shared.time.dates import add_months, year_in_review

_INTAKE_MONTHS = (1, 8)  # the cadre's town hosts August's activity
_FOUNDERS = 26  # the newcomers of the first intake
_NEWCOMERS = 10  # of each later intake
_YEARLY_GROWTH = 1  # in sign-ups per activity


class EarlyActivity(NamedTuple):
    """An activity and the names of those who sign up; the first ``script.absent`` do not come."""

    script: ActivityScript
    names: list[str]
    is_intake: bool

    @property
    def present(self) -> list[str]:
        """The names of those who come."""
        return self.names[self.script.absent :]


def first_day(today: date) -> date:
    """Return the day on which the example's office opened."""
    return date(year_in_review(today) - 1, 1, 1)


def early_activities(today: date) -> list[EarlyActivity]:
    """Return the activities in order. Each takes any newcomers, and who served longest ago."""
    days = _activity_days(today)
    arrivals = iter(_order_of_arrival())
    activities = []
    regulars = list[str]()
    for day in days:
        script = programme.MONTHLY[day.month - 1]
        is_intake = day.month in _INTAKE_MONTHS
        newcomers = []
        if is_intake:
            newcomers = list(islice(arrivals, _FOUNDERS if day == days[0] else _NEWCOMERS))
        wanted = script.sign_ups + (day.year - days[0].year) * _YEARLY_GROWTH
        available = [name for name in regulars if name != county.ORGANISERS[script.host]]
        returning = available[: max(wanted - len(newcomers), 0)]
        names = [*returning, *newcomers]
        regulars = [name for name in regulars if name not in returning]
        regulars += [name for name in names if name not in county.ONE_TIME_NAMES]
        script = script._replace(
            day=(day - today).days,
            places=len(names) + (script.places - script.sign_ups),
            sign_ups=len(names),
            absent=script.absent if returning else 0,
        )
        activities.append(EarlyActivity(script, names, is_intake))
    return activities


def list_intake_names(today: date, year: int) -> set[str]:
    """Return everybody who signs up for an intake of this year."""
    return {
        name
        for activity in early_activities(today)
        if activity.is_intake and (today + timedelta(days=activity.script.day)).year == year
        for name in activity.names
    }


def _activity_days(today: date) -> list[date]:
    """Return each month's first Sunday after the 1st, up to the start of the programme."""
    days = list[date]()
    second = first_day(today).replace(day=2)
    while True:
        sunday = second + timedelta(days=(SUNDAY - second.weekday()) % 7)
        if (sunday - today).days >= programme.FIRST_DAY:
            return days
        days.append(sunday)
        second = add_months(second, 1)


def _order_of_arrival() -> list[str]:
    """Return the organisers, then the others with the one-time volunteers spread among them."""
    organisers = [name for name in programme.ROTA if name in county.ORGANISERS.values()]
    regulars = [name for name in programme.ROTA if name not in organisers]
    Random(0).shuffle(regulars)
    position = {
        name: index / len(group)
        for group in (regulars, county.ONE_TIME_NAMES)
        for index, name in enumerate(group)
    }
    return [*organisers, *sorted(position, key=position.__getitem__)]
