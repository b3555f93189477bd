"""Describe a volunteer's shifts and leave by local day and part of the day."""

from collections.abc import Iterable, Iterator
from datetime import date, datetime, timedelta, tzinfo
from typing import TypedDict

from services.activities.core.replicas.domain import BusyTime
from shared.contracts.volunteer_fields import DAY_PARTS

_LONGEST = timedelta(weeks=1)


class Leave(TypedDict):
    """The days for which a volunteer has asked a duty for leave."""

    first_day: str
    last_day: str | None  # None until further notice


class Span(TypedDict):
    """Days, as ISO dates, on which the volunteer is not free in these parts of the day."""

    first_day: str
    last_day: str
    parts: list[str]  # keys of DAY_PARTS


def iter_day_parts(start: datetime, end: datetime, zone: tzinfo) -> Iterator[tuple[date, str]]:
    """Yield the local day and the part of the day for each hour that a shift overlaps."""
    hour = start.astimezone(zone).replace(minute=0, second=0, microsecond=0)
    while hour < min(end, start + _LONGEST):
        if hour.hour < 12:
            part = "morning"
        elif hour.hour < 18:
            part = "afternoon"
        else:
            part = "evening"
        yield hour.date(), part
        hour += timedelta(hours=1)


def build_spans(
    shifts: Iterable[BusyTime], leave: Iterable[Leave], today: date, zone: tzinfo
) -> list[Span]:
    """Return the spans from today on, in order. Leave takes whole days.

    A shift from 22:00 to 06:00 takes the evening of one day and the morning of the next.
    """
    parts: dict[tuple[str, str], set[str]] = {}
    for shift in shifts:
        for day, part in iter_day_parts(shift["start"], shift["end"], zone):
            parts.setdefault((str(day), str(day)), set()).add(part)
    for entry in leave:
        parts[entry["first_day"], entry["last_day"] or ""] = set(DAY_PARTS)
    return [
        Span(first_day=first, last_day=last, parts=sorted(taken))
        for (first, last), taken in sorted(parts.items())
        if last >= str(today)
    ]
