"""The working-day calendar: China's schedule from the ``holidays`` package, plus overrides.

The ``calendar`` collection holds the overrides set by administrators:

_id        the date, "2027-02-08"
working    whether it is a working day
by, at, reason
"""

import time
from datetime import date, datetime
from functools import cache

import holidays

from services.hours.domain.notice.working_days import WorkingDays
from shared.storage.mongo import Db, Document

COLLECTION = "calendar"
_CACHE_SECONDS = 5.0
_FIRST_YEAR = 2017
"""The year the Volunteer Service Regulations took effect; earlier schedules are not loaded."""


class Calendar:
    """The cached working-day calendar. An override reaches all processes within seconds."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._cached: tuple[float, WorkingDays] | None = None

    def days(self) -> WorkingDays:
        cached, now = self._cached, time.monotonic()
        if cached and now - cached[0] < _CACHE_SECONDS:
            return cached[1]
        overrides = {date.fromisoformat(row["_id"]): row["working"] for row in self._rows.find()}
        free, worked, years = _published_schedule()
        calendar = WorkingDays(free, worked, years, overrides)
        self._cached = (now, calendar)
        return calendar

    def set_override(self, day: date, *, working: bool, by: str, at: datetime, reason: str) -> None:
        """Set whether a date is a working day, replacing any earlier override. Idempotent."""
        override = {"_id": day.isoformat(), "working": working, "by": by, "reason": reason}
        if self._rows.find_one(override) is None:
            self._rows.replace_one({"_id": override["_id"]}, {**override, "at": at}, upsert=True)
        self._cached = None

    def delete_override(self, day: date) -> None:
        self._rows.delete_one({"_id": day.isoformat()})
        self._cached = None

    def overrides(self, year: int) -> list[Document]:
        """Return a year's overrides in date order."""
        within = {"$gte": f"{year}-", "$lt": f"{year + 1}-"}
        return list(self._rows.find({"_id": within}).sort("_id"))


@cache
def _published_schedule() -> tuple[frozenset[date], frozenset[date], frozenset[int]]:
    """Return the holidays, the make-up working days and the years with a published schedule.

    The package estimates later years from the lunar calendar; those are ignored.
    """
    china = holidays.country_holidays("CN")
    years = frozenset(year for year in china.special_public_holidays if year >= _FIRST_YEAR)
    china = holidays.country_holidays("CN", years=sorted(years))
    worked = frozenset(day for day in china.weekend_workdays if day.year in years)
    return frozenset(day for day in china if day.year in years), worked, years
