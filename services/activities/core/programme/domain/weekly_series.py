"""Repeat an activity weekly: copy its shifts and sign-up window, keeping their local times."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta, tzinfo
from typing import Any

from services.activities.core.programme.domain.counterparts import get_origin
from services.activities.core.programme.domain.records import (
    Activity,
    Record,
    Role,
    Shift,
)
from services.activities.core.programme.domain.validation import role_without_id
from shared.refusal import Conflict

MAX_WEEKS = 26


class NothingToRepeat(Conflict):
    zh = "活动没有场次，无法按周重复。"
    en = "This activity has no shifts to repeat."


def add_weeks(moment: datetime, weeks: int, zone: tzinfo) -> datetime:
    """Add whole weeks, keeping the local time in ``zone``."""
    return add_local_time(moment, timedelta(weeks=weeks), zone)


def add_local_time(moment: datetime, by: timedelta, zone: tzinfo) -> datetime:
    """Add ``by`` to the local wall-clock time."""
    local = moment.astimezone(zone).replace(tzinfo=None) + by
    return local.replace(tzinfo=zone).astimezone(moment.tzinfo)


def move_shifts(shifts: Sequence[Record], by: timedelta, zone: tzinfo) -> list[dict[str, Any]]:
    """Return the shifts with every start and end moved by the same offset."""
    return [
        {**shift, **{name: add_local_time(shift[name], by, zone) for name in ("start", "end")}}
        for shift in shifts
    ]


def monday_of(moment: datetime, zone: tzinfo) -> date:
    """Return the Monday of the local week."""
    day = moment.astimezone(zone).date()
    return day - timedelta(days=day.weekday())


def copy_shifts_to_week(shifts: Sequence[Shift], weeks: int, zone: tzinfo) -> list[dict[str, Any]]:
    """Copy the uncancelled shifts to a later week, without ids."""
    return [
        {
            "start": add_weeks(shift["start"], weeks, zone),
            "end": add_weeks(shift["end"], weeks, zone),
            "roles": [role_without_id(role) for role in shift["roles"]],
        }
        for shift in shifts
        if shift["cancelled"] is None
    ]


def weeks_until_future(starts_at: datetime | None, now: datetime, zone: tzinfo) -> int:
    """Return how many weeks to add for the start to be in the future.

    The minimum is 1, so that a copy never coincides with its original. Raises NothingToRepeat.
    """
    if starts_at is None:
        raise NothingToRepeat()
    weeks = max(1, (now - starts_at) // timedelta(weeks=1))
    while add_weeks(starts_at, weeks, zone) <= now:
        weeks += 1
    return weeks


def move_window(activity: Activity, weeks: int, zone: tzinfo) -> dict[str, datetime | None]:
    """Return the sign-up window moved by ``weeks``."""
    return {
        name: add_weeks(moment, weeks, zone) if (moment := activity[name]) else None
        for name in ("opens_at", "closes_at")
    }


def repeated_shifts(activity: Activity, number: int, zone: tzinfo) -> list[Record]:
    """Return the shifts for ``number`` weeks later, linked to their originals."""
    return [
        copy_shift(shift, timedelta(weeks=number), zone) for shift in list_active_shifts(activity)
    ]


def copy_shift(shift: Shift, distance: timedelta, zone: tzinfo) -> Record:
    times = {name: add_local_time(shift[name], distance, zone) for name in ("start", "end")}
    return {**times, "origin": get_origin(shift), "roles": [*map(copy_role, shift["roles"])]}


def copy_role(role: Role) -> Record:
    return {**role_without_id(role), "origin": get_origin(role)}


def list_active_shifts(activity: Activity) -> list[Shift]:
    return [shift for shift in activity["shifts"] if shift["cancelled"] is None]
