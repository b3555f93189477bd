"""China's public holidays and make-up working days, from the ``holidays`` package."""

from datetime import date, timedelta
from functools import cache

import holidays

from shared.time.working_days import WorkingDays

_DAY_OFF = "放假 · Day off"
_FIRST_YEAR = 2017
"""The year the Volunteer Service Regulations took effect; earlier schedules are not loaded."""


def official_calendar() -> WorkingDays:
    """Return the State Council's schedule, without the office's overrides."""
    return WorkingDays(*_official_schedule())


def holiday_on(day: date, office: WorkingDays | None = None) -> str:
    """Return the name of the public holiday that a day belongs to, as "中文 · English", or "".

    A weekend belongs to the holiday that it adjoins. A year without a published schedule has only
    its statutory holidays. An override in the ``office``'s calendar decides its own day.
    """
    is_working = office.overrides.get(day) if office else None
    if is_working is not None:
        return "" if is_working else holiday_on(day) or _DAY_OFF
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
