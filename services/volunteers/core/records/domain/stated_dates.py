"""The day, month or year in which a team or organisation was founded, or a volunteer registered.

A record without one began when it was entered. A new team or an imported record always has one,
"" if unknown, so that statistics do not take it for new.
"""

from collections.abc import Mapping
from datetime import date, tzinfo
from typing import Any

from shared.refusal import Invalid
from shared.time.periods import first_day


class DateOutOfRange(Invalid):
    zh = "请填写1949年至今天的日期。"
    en = "Enter a date from 1949 to today."


def check_stated(period: str | date | None, today: date, field: str = "founded_on") -> str:
    """Return the date in its stored form. Raises DateOutOfRange."""
    if period and not date(1949, 1, 1) <= first_day(str(period)) <= today:
        raise DateOutOfRange(field=field)
    return str(period or "")


def began_on(record: Mapping[str, Any], field: str, zone: tzinfo) -> str:
    """Return the stated date, or else the day on which the record was entered."""
    return str(record.get(field, record["created_at"].astimezone(zone).date()))
