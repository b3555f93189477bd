"""The Chinese working-day calendar, for statutory deadlines and public notices.

The State Council publishes each year's holidays and make-up working days late in the previous year.
Years without a schedule fall back to Monday to Friday.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import cached_property
from hashlib import sha256

_ONE_DAY = timedelta(days=1)
_SATURDAY = 5


@dataclass(frozen=True)
class WorkingDays:
    """A calendar of working days.

    ``free`` and ``worked`` are holidays and make-up working days; ``years`` have a published
    schedule; ``overrides`` are an administrator's exceptions (True for a working day).
    """

    free: Collection[date] = frozenset()
    worked: Collection[date] = frozenset()
    years: Collection[int] = frozenset()
    overrides: Mapping[date, bool] = field(default_factory=dict)

    def is_working_day(self, day: date) -> bool:
        override = self.overrides.get(day)
        if override is not None:
            return override
        if day.year in self.years and (day in self.free or day in self.worked):
            return day in self.worked
        return day.weekday() < _SATURDAY

    def after(self, day: date, working_days: int) -> date:
        """Return the date ``working_days`` working days after ``day``; 0 returns ``day``."""
        while working_days > 0:
            day += _ONE_DAY
            working_days -= self.is_working_day(day)
        return day

    def between(self, day: date, later: date) -> int:
        """Count the working days after ``day`` through ``later``; negative if it is earlier."""
        if later < day:
            return -self.between(later, day)
        span = (later - day).days
        return sum(self.is_working_day(day + timedelta(days=step)) for step in range(1, span + 1))

    def unscheduled_years(self, first: date, last: date) -> list[int]:
        """Return the years from ``first`` to ``last`` that have no installed schedule."""
        return [year for year in range(first.year, last.year + 1) if year not in self.years]

    def fingerprint(self) -> str:
        """Return a digest that changes whenever the schedule or an override does."""
        return self._digest

    @cached_property
    def _digest(self) -> str:
        parts = (self.free, self.worked, self.years, self.overrides.items())
        return sha256(repr([sorted(map(str, part)) for part in parts]).encode()).hexdigest()[:16]
