"""The example's early history: one all-day activity a month, before the programme's three months.

It begins with the year that reports compare with by default, so that every figure has a comparison.
The demo volunteer takes no part, which keeps that account just short of its first star.
"""

from calendar import SUNDAY
from datetime import date, timedelta
from random import Random
from typing import NamedTuple

from deploy.example import county, programme
from deploy.example.programme import ExampleActivity
from shared.time.dates import add_months, year_in_review

_FOUNDERS = 20  # the newcomers of the first month
_YEARLY_GROWTH = 1  # in sign-ups per activity


class EarlyActivity(NamedTuple):
    """An activity and the names of those who sign up; the first ``event.absent`` do not come."""

    event: ExampleActivity
    names: list[str]


def first_day(today: date) -> date:
    """Return the day on which the example's office opened."""
    return date(year_in_review(today) - 1, 1, 1)


def early_activities(today: date) -> list[EarlyActivity]:
    """Return the activities in order. Each has newcomers, and those who served longest ago."""
    days = _activity_days(today)
    arrivals = _order_of_arrival()
    activities = []
    joined = 0
    regulars = list[str]()
    for index, day in enumerate(days):
        event = programme.MONTHLY[day.month - 1]
        members = _FOUNDERS + (len(arrivals) - _FOUNDERS) * index // (len(days) - 1)
        newcomers = arrivals[joined:members]
        joined = members
        wanted = event.sign_ups + (day.year - days[0].year) * _YEARLY_GROWTH
        available = [name for name in regulars if name != county.ORGANISERS[event.unit]]
        returning = available[: max(wanted - len(newcomers), 0)]
        names = [*returning, *newcomers]
        regulars = [name for name in regulars if name not in returning]
        regulars += [name for name in names if name not in county.ONE_TIME_NAMES]
        event = event._replace(
            day=(day - today).days,
            places=len(names) + (event.places - event.sign_ups),
            sign_ups=len(names),
            absent=programme.MONTHLY[(day.month + day.year) % 12].absent if returning else 0,
        )
        activities.append(EarlyActivity(event, names))
    return activities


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
