"""Lay out a year of the working-day calendar by month, with its holidays' names."""

from calendar import monthrange
from datetime import date
from itertools import groupby
from typing import Literal, NamedTuple

from shared.time.public_holidays import holiday_on
from shared.time.working_days import WorkingDays

DayKind = Literal["working", "weekend", "holiday", "make-up"]
_SATURDAY = 5


class CalendarDay(NamedTuple):
    day: date
    kind: DayKind


class SpecialDays(NamedTuple):
    """Consecutive days of a month that are a holiday or make-up working days.

    ``names`` are those of its public holidays, as "中文 · English". There are two where holidays
    join, as National Day and Mid-Autumn did from 1 to 8 October 2025.
    """

    kind: DayKind
    first: date
    last: date
    names: list[str]


class CalendarMonth(NamedTuple):
    days: list[CalendarDay]
    special: list[SpecialDays]

    @property
    def first(self) -> date:
        return self.days[0].day

    @property
    def working_days(self) -> int:
        return sum(kind in ("working", "make-up") for _, kind in self.days)


def lay_out_year(year: int, calendar: WorkingDays) -> list[CalendarMonth]:
    """Return the twelve months as deadlines count them."""
    return [_lay_out_month(year, month, calendar) for month in range(1, 13)]


def _lay_out_month(year: int, month: int, calendar: WorkingDays) -> CalendarMonth:
    dates = [date(year, month, number + 1) for number in range(monthrange(year, month)[1])]
    days = [CalendarDay(day, _classify(day, calendar)) for day in dates]
    special = []
    for kind, members in groupby(days, key=lambda entry: entry.kind):
        if kind in ("holiday", "make-up"):
            run = [entry.day for entry in members]
            names = dict.fromkeys(holiday_on(day) for day in run if kind == "holiday")
            special.append(SpecialDays(kind, run[0], run[-1], [name for name in names if name]))
    return CalendarMonth(days, special)


def _classify(day: date, calendar: WorkingDays) -> DayKind:
    is_weekend = day.weekday() >= _SATURDAY
    is_exception = day in calendar.overrides
    if calendar.is_working_day(day):
        return "make-up" if is_weekend or is_exception else "working"
    is_named = day.year in calendar.years and holiday_on(day)
    return "holiday" if is_exception or is_named or not is_weekend else "weekend"
