"""A shift's times in the activity form: one date and two times of day.

The form's values hold ``start`` and ``end`` whole, as the schema reads them. The page shows and
sends only their times of day, beside ``day`` and, for a shift that ends on another, ``end_day``.
A client may also send a whole ``start`` or ``end``, to which the dates then do not apply.
"""

import re
from collections.abc import Mapping
from typing import Any

_START = re.compile(r"(shifts\.\d+\.)start")
_TIME_OF_DAY = re.compile(r"(\d\d:\d\d(:\d\d)?)?")  # or blank


def join_times(submitted: Mapping[str, str]) -> dict[str, str]:
    """Return each submitted time of day with its date.

    >>> join_times({"shifts.0.day": "2027-01-09", "shifts.0.start": "09:00", "title": "Reading"})
    {'shifts.0.start': '2027-01-09T09:00'}
    """
    joined = {}
    for prefix in _list_prefixes(submitted):
        day = submitted.get(f"{prefix}day", "")
        days = {f"{prefix}start": day, f"{prefix}end": submitted.get(f"{prefix}end_day") or day}
        for name, own_day in days.items():
            time = submitted.get(name)
            if time is not None and (own_day or time) and _TIME_OF_DAY.fullmatch(time):
                joined[name] = f"{own_day}T{time}"
    return joined


def list_days(values: Mapping[str, Any]) -> dict[str, str]:
    """Return the date fields that belong to each shift's whole ``start`` and ``end``.

    >>> list_days({"shifts.0.start": "2027-01-09T22:00", "shifts.0.end": "2027-01-10T06:00"})
    {'shifts.0.day': '2027-01-09', 'shifts.0.end_day': '2027-01-10'}
    """
    days = {}
    for prefix in _list_prefixes(values):
        day, _ = split_moment(str(values[f"{prefix}start"]))
        end_day, _ = split_moment(str(values.get(f"{prefix}end", "")))
        days[f"{prefix}day"] = day
        days[f"{prefix}end_day"] = "" if end_day == day else end_day
    return days


def split_moment(text: str) -> tuple[str, str]:
    """Return the date and the time of day of a text such as 2027-01-09T09:00."""
    day, _, time = text.replace(" ", "T").rpartition("T")
    return day, time


def _list_prefixes(values: Mapping[str, Any]) -> list[str]:
    return [match[1] for name in values if (match := _START.fullmatch(name))]
