"""List a year's holidays, make-up working days and overrides."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from services.hours.store import Store

_NO_SCHEDULE = {
    "zh": (
        "本系统没有{years}年的节假日安排，暂按周一至周五及已录入的调整计算工作日。"
        "国务院公布放假安排后，请系统管理员升级系统，或在“工作日历”中录入放假和调休日期。"
    ),
    "en": (
        "This installation has no schedule for {years}, so deadlines count Monday to Friday, apart "
        "from exceptions entered. Once the State Council publishes it, upgrade Kindhours or have "
        "an administrator enter the holidays and make-up days under Working days."
    ),
}


def missing_schedule_warning(years: Sequence[int], language: str) -> str:
    """Explain that no holiday schedule is installed for these years, and what to do."""
    separator = "、" if language == "zh" else ", "
    return _NO_SCHEDULE[language].format(years=separator.join(map(str, years)))


def calendar_for_year(year: int, *, store: Store, language: str) -> dict[str, Any]:
    """Return the year's exceptions to Monday to Friday; only overrides have a ``reason``."""
    days = store.calendar.days()
    overrides = {date.fromisoformat(row["_id"]): row for row in store.calendar.overrides(year)}
    announced = year in days.years
    scheduled = (
        {day for day in (*days.free, *days.worked) if day.year == year} if announced else set()
    )
    weekends_off = {day for day in scheduled if day.weekday() >= 5 and not days.is_working_day(day)}
    return {
        "year": year,
        "announced": announced,
        "warning": None if announced else missing_schedule_warning([year], language),
        "days": [
            {
                "day": day,
                "working": days.is_working_day(day),
                "reason": overrides.get(day, {}).get("reason"),
            }
            for day in sorted((scheduled - weekends_off) | set(overrides))
        ],
    }
