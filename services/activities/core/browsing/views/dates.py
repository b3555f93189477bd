"""Describe when an activity next takes place and how it repeats, such as "Every Saturday"."""

from collections.abc import Sequence
from datetime import datetime
from itertools import pairwise
from typing import NamedTuple

from services.activities.core.programme.domain.records import (
    Activity,
    Shift,
    ShiftBase,
)
from services.activities.core.programme.store.series import series_of
from services.activities.store import Store
from shared.language.english import agree
from shared.pages.words import end_time, on_day, t, weekday_name, when, zone


class Dates(NamedTuple):
    """An activity's next shift and the pattern of the later ones, as text. Either may be empty."""

    next: str
    pattern: str


def describe_dates(activity: Activity, *, store: Store, now: datetime) -> Dates:
    """Describe the coming shifts of a published activity and of the later dates in its series."""
    shifts = list_coming_shifts(activity, now)
    if not shifts:
        return Dates("", "")
    start = shifts[0]["start"]
    end = shifts[0]["end"]
    for other in store.series.list_activities(series_of(activity), start):
        if other["_id"] != activity["_id"]:
            shifts += list_coming_shifts(other, now)
    return Dates(f"{when(start)}–{end_time(start, end)}", _describe_pattern(shifts))


def list_coming_shifts(activity: Activity, now: datetime) -> list[Shift]:
    """Return a published activity's shifts that are neither over nor cancelled, soonest first."""
    shifts = activity["shifts"] if activity["status"] == "published" else []
    coming = (shift for shift in shifts if shift["cancelled"] is None and shift["end"] > now)
    return sorted(coming, key=lambda shift: shift["start"])


def _describe_pattern(shifts: Sequence[ShiftBase]) -> str:
    """Say "every" only if no week or day is left out."""
    days = sorted({shift["start"].astimezone(zone()).date() for shift in shifts})
    gaps = {(later - earlier).days for earlier, later in pairwise(days)}
    more = len(shifts) - 1
    last = on_day(days[-1])
    weekday = weekday_name(days[0])
    if gaps == {7}:
        return t(f"每{weekday}，至 {last}", f"Every {weekday} until {last}")
    if gaps == {1}:
        return t(f"每天，至 {last}", f"Every day until {last}")
    others = agree("%d more shift[s]", more) % more
    if gaps:
        return t(f"另有 {more} 场，至 {last}", f"{others} until {last}")
    return t(f"当天另有 {more} 场", f"{others} that day") if more else ""
