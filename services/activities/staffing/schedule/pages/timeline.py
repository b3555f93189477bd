"""The time axis of the day's schedule. Positions are in percent of its width."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, tzinfo
from typing import NamedTuple

from services.activities.staffing.schedule.domain import ScheduledShift

_OFFICE_HOURS = (8, 18)
_TICK_HOURS = 2


class Bar(NamedTuple):
    x: float
    width: float


class Tick(NamedTuple):
    x: float
    label: str


@dataclass(frozen=True, slots=True)
class Timeline:
    """The hours ``first`` to ``last`` of one day, by the office's clock."""

    day: date
    zone: tzinfo
    first: int
    last: int

    @property
    def ticks(self) -> list[Tick]:
        hours = range(self.first, self.last + 1, _TICK_HOURS)
        return [Tick(self._percent(hour), f"{hour}:00") for hour in hours]

    def bar(self, shift: ScheduledShift) -> Bar:
        """Place a shift. On an axis from 8:00 to 18:00, 9:00–11:00 is at 10% and 20% wide."""
        start = self._percent(_hour_of(shift.start, self.day, self.zone))
        end = self._percent(_hour_of(shift.end, self.day, self.zone))
        return Bar(start, round(max(end - start, 0), 2))

    def position(self, moment: datetime) -> float | None:
        """Return the position of a moment, or None unless it is within the axis."""
        hour = _hour_of(moment, self.day, self.zone)
        return self._percent(hour) if self.first < hour < self.last else None

    def _percent(self, hour: float) -> float:
        return round(100 * (hour - self.first) / (self.last - self.first), 2)


def build_timeline(shifts: Sequence[ScheduledShift], day: date, zone: tzinfo) -> Timeline:
    """Span the office's hours and all the shifts: one from 18:30 to 20:30 gives 8:00 to 22:00."""
    hours = [_hour_of(moment, day, zone) for shift in shifts for moment in (shift.start, shift.end)]
    hours += _OFFICE_HOURS
    first = math.floor(min(hours) / _TICK_HOURS) * _TICK_HOURS
    last = math.ceil(max(hours) / _TICK_HOURS) * _TICK_HOURS
    return Timeline(day, zone, first, last)


def _hour_of(moment: datetime, day: date, zone: tzinfo) -> float:
    """Return the clock's hour: 0 for a moment before the day, and 24 for one after it."""
    local = moment.astimezone(zone)
    if local.date() != day:
        return 0 if local.date() < day else 24
    return local.hour + local.minute / 60
