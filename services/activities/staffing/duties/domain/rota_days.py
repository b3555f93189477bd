"""Turn the days that a rota writes into dates, and ask where they are unclear.

For example, "Monday" under the title "May" means every Monday in May. The answer ALL means every
week of the month, and HERE the month for which the rota was uploaded (``read_for``).
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, timedelta

from services.activities.staffing.duties.domain.pattern import (
    add_months,
    days_of_month,
    parse_month,
)
from services.activities.staffing.duties.domain.rotas import ALL, HERE, Issue, NotPlaced, Rota, ask
from shared.parsing.days_in_text import Day
from shared.rotas.records import Slot

BY_DATE = "date"
BY_WEEKDAY = "weekday"
_LONGEST_RANGE = 731
_WEEK = timedelta(days=7)


class Calendar:
    """Dates the slots of one rota. A title without a month is about the month of the upload."""

    def __init__(self, rota: Rota, slots: Sequence[Slot]) -> None:
        self._rota = rota
        self._base = parse_month(rota["read_for"])
        # Staff are asked only for the Monday of the lowest-numbered week. The others count from it.
        numbered = [slot for slot in slots if slot.week and not slot.first]
        self._first_week = min(numbered, key=lambda slot: slot.week, default=Slot())

    def list_days(self, slot: Slot) -> list[date]:
        """Return the dates, unchecked against a single day's weekday. Raises NotPlaced."""
        if not slot.has_days:
            raise NotPlaced(Issue("no_day"))
        month = self._find_month(slot)
        if slot.first is None:
            days = self._list_weeks(slot, month)
        elif slot.last is None:
            return [_to_date(slot.first, slot, month)]
        else:
            days = _list_range(slot.first, slot.last, slot, month)
        return [day for day in days if not slot.weekdays or day.weekday() in slot.weekdays]

    def may_include(self, slot: Slot, day: date) -> bool:
        """Check a day against those that a note names. If they are unclear, it may be one."""
        if slot.first is None:
            return day.weekday() in slot.weekdays
        try:
            return day in self.list_days(slot)
        except NotPlaced:
            return True

    def check_weekday(self, slot: Slot, day: date) -> date:
        """Return the day that is meant where a weekday contradicts its date. Raises NotPlaced."""
        if not slot.first or slot.last or not slot.weekdays or day.weekday() in slot.weekdays:
            return day
        if ask(self._rota, "weekday", "", (BY_DATE, BY_WEEKDAY)) == BY_DATE:
            return day
        # Take the nearest such weekday, up to three days before or after.
        return day + timedelta(days=(slot.weekdays[0] - day.weekday() + 3) % 7 - 3)

    def can_move_here(self, slot: Slot) -> bool:
        """Return whether only a title or a year puts the slot in another month."""
        return slot.first is None or slot.first.month in (0, self._base.month)

    def move_here(self, slot: Slot) -> Slot:
        """Return the slot in the upload's month, after staff said that it is meant for that one."""
        first, last = (day and day._replace(year=0) for day in (slot.first, slot.last))
        return replace(
            slot, first=first, last=last, year=self._base.year, months=(self._base.month,)
        )

    def _find_month(self, slot: Slot) -> date:
        """Return the first day of the month that the slot's title names."""
        if not slot.months:
            return self._base.replace(year=slot.year or self._base.year)
        first = _nearest(slot.months[0], self._base)
        first = first.replace(year=slot.year or first.year)
        # A title can name several months, even across New Year. The upload's is preferred.
        months = [add_months(first, (month - first.month) % 12) for month in slot.months]
        if self._base not in months:
            return first
        if months[1:] and slot.first and not slot.first.month:
            # "The 5th" under "May and June" is ambiguous. This raises until staff confirm the
            # month.
            ask(self._rota, "months", "", (HERE,))
        return self._base

    def _list_weeks(self, slot: Slot, month: date) -> list[date]:
        """Return the days of the weeks that weekdays without a date are about."""
        days = days_of_month(month)
        mondays = sorted({day - timedelta(days=day.weekday()) for day in days})
        options = [monday.isoformat() for monday in mondays]
        if not slot.week_label:
            is_stated = slot.is_weekly or slot.months or slot.year
            answer = ALL if is_stated else ask(self._rota, "week", "", [ALL, *options])
            return days if answer == ALL else _list_week(date.fromisoformat(answer))
        if not slot.week:  # alternate weeks, such as 单周 (odd weeks): ask which comes first
            answer = ask(self._rota, "week", slot.week_label, options[:2], about=str(month))
            return [day for day in days if (day - date.fromisoformat(answer)).days // 7 % 2 == 0]
        label = self._first_week.week_label
        # "Week 1" (第1周) needs no question only in a named month that starts on a Monday.
        answer = options[0]
        if not (
            label[0] == "第" and self._first_week.week == 1 and slot.months and month == mondays[0]
        ):
            answer = ask(self._rota, "week", label, options, about=str(month))
        week = _list_week(date.fromisoformat(answer) + _WEEK * (slot.week - self._first_week.week))
        # "Week 1" of a named month stops at that month's edges, but "next week" does not.
        return [day for day in week if day in days] if slot.months and label[0] == "第" else week


def _list_week(monday: date) -> list[date]:
    return [monday + timedelta(days=number) for number in range(7)]


def _nearest(month: int, near: date) -> date:
    """Return the closest such month: in December, 1月 is next year's."""
    return add_months(near, (month - near.month + 6) % 12 - 6)


def _find_first(day: Day, slot: Slot, month: date) -> date:
    """Return the first day of a written day's month."""
    if not day.month:
        return add_months(month, day.offset)
    # If the title has a month too, its year may not be this day's: 1月2日 under "December 2026" is
    # in 2027.
    if year := day.year or (0 if slot.months else slot.year):
        return date(year, day.month, 1)
    return _nearest(day.month, month)


def _to_date(day: Day, slot: Slot, month: date) -> date:
    with suppress(ValueError):
        return _find_first(day, slot, month).replace(day=day.day)
    raise NotPlaced(Issue("bad_day"))


def _list_range(first: Day, last: Day, slot: Slot, month: date) -> list[date]:
    """List the dates from ``first`` to ``last``, both included.

    A range may end on the 31st of a shorter month. Raises NotPlaced if it is reversed or too long.
    """
    start = _to_date(first, slot, month)
    last_month = _find_first(last, slot, month)
    if last.month and not last.year:
        last_month = add_months(start, (last.month - start.month) % 12)
    end = days_of_month(last_month)[: last.day][-1]
    if not 0 <= (end - start).days < _LONGEST_RANGE:
        raise NotPlaced(Issue("bad_day"))
    return [start + timedelta(days=number) for number in range((end - start).days + 1)]
