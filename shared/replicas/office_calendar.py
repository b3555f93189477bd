"""The working-day calendar: China's schedule from the ``holidays`` package, plus overrides.

Administrators enter overrides in the hours service, which publishes them as ``calendar_changed``.
"""

import time
from collections.abc import Mapping
from datetime import date, timedelta
from functools import cache

import holidays

from shared.replicas.volunteers import Replica
from shared.storage.mongo import Db
from shared.time.working_days import WorkingDays

PUBLISHED = "published_calendar"
"""The collection, and the id of its one document, that holds the last published overrides."""
_CACHE_SECONDS = 5.0
_FIRST_YEAR = 2017
"""The year the Volunteer Service Regulations took effect; earlier schedules are not loaded."""


class Calendar:
    """The cached calendar. An override reaches all processes within seconds."""

    def __init__(self, database: Db) -> None:
        self.replica = Replica(database, PUBLISHED, "calendar_id", ("overrides",))
        self._cached: tuple[float, WorkingDays] | None = None

    def days(self) -> WorkingDays:
        cached, now = self._cached, time.monotonic()
        if cached and now - cached[0] < _CACHE_SECONDS:
            return cached[1]
        overrides = {date.fromisoformat(day): working for day, working in self._load().items()}
        calendar = WorkingDays(*_official_schedule(), overrides)
        self._cached = (now, calendar)
        return calendar

    def _load(self) -> Mapping[str, bool]:
        """Return whether each overridden ISO date is a working day."""
        published = self.replica.get(PUBLISHED)
        return published["overrides"] if published else {}


def official_calendar() -> WorkingDays:
    """Return the State Council's schedule, without the office's overrides."""
    return WorkingDays(*_official_schedule())


def holiday_on(day: date) -> str:
    """Return the name of the public holiday that a day belongs to, as "中文 · English", or "".

    A weekend belongs to the holiday that it adjoins. A year without a published schedule has only
    its statutory holidays.
    """
    calendar = official_calendar()
    if day.year not in calendar.years:
        return _holiday_names(day.year, observed=False).get(day, "")
    days_off = []
    for step in (timedelta(days=1), timedelta(days=-1)):
        other = day
        while not calendar.is_working_day(other):
            days_off.append(other)
            other += step
    statutory = (_holiday_names(other.year, observed=False).get(other) for other in days_off)
    observed = (_holiday_names(other.year, observed=True).get(other) for other in days_off)
    return next(filter(None, (*statutory, *observed)), "")


@cache
def _holiday_names(year: int, *, observed: bool) -> dict[date, str]:
    zh, en = (
        holidays.country_holidays("CN", years=year, observed=observed, language=language)
        for language in ("zh_CN", "en_US")
    )
    # The package lists the days off that are swapped for working weekends even if not ``observed``.
    return {day: f"{name} · {en[day]}" for day, name in zh.items() if observed or "休" not in name}


@cache
def _official_schedule() -> tuple[frozenset[date], frozenset[date], frozenset[int]]:
    """Return the holidays, the make-up working days and the years with a published schedule.

    The package estimates later years from the lunar calendar; those are ignored.
    """
    china = holidays.country_holidays("CN")
    years = frozenset(year for year in china.special_public_holidays if year >= _FIRST_YEAR)
    china = holidays.country_holidays("CN", years=sorted(years))
    worked = frozenset(day for day in china.weekend_workdays if day.year in years)
    return frozenset(day for day in china if day.year in years), worked, years
