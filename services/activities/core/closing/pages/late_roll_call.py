"""Notice check-in times that are probably later than the people's real arrival.

An organiser who ticks everybody at 10:00 for a shift from 9:00 would cost each of them an hour. The
preview of an ending points that out, and offers to count from the shift's start.
"""

from datetime import datetime, timedelta

from services.activities.core.closing.domain.attendance import tick_delay
from services.activities.core.closing.operations.ending import (
    CheckedEnding,
    EndActivity,
)
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.sign_ups.domain.intervals import first_check_in_time

LATE_ROLL_CALL = timedelta(minutes=15)


def is_ticked_on_entry(checked: CheckedEnding) -> bool:
    """Return whether the activity was entered after it began, and its people ticked right then.

    Such a tick records when the list was typed, so the preview starts from the stated start.

    For example, an activity from 9:00 is entered at 10:00. This is true if somebody was ticked from
    10:00 on, and nobody at 10:15 or later.
    """
    activity = checked.activity
    entered = activity["published_at"]
    if not (entered and is_started_at_once(activity)):
        return False
    entry_delay = entered - required(activity["starts_at"])
    is_late = entry_delay >= timedelta(minutes=1) and count_late_ticks(checked, entry_delay) > 0
    return is_late and not count_late_ticks(checked, entry_delay + LATE_ROLL_CALL)


def is_started_at_once(activity: Activity) -> bool:
    """Return whether the activity had already begun when it was published, outside a series."""
    entered = activity["published_at"]
    start = activity["starts_at"]
    return bool(entered and start and start <= entered and not activity.get("series"))


def find_doubtful_start(
    checked: CheckedEnding, message: EndActivity | None, *, is_empty: bool
) -> datetime | None:
    """Return the shift's start if the work seems to have begun before it.

    The signs are a typed arrival before the start, or an ending within 15 minutes of the start if
    nobody earns anything or the activity was entered after it began.
    """
    for outcome in checked.outcomes:
        times = message.times.get(outcome.before["_id"]) if message else None
        if times and times.check_in_at and times.check_in_at < outcome.before["start"]:
            return outcome.before["start"]
    start = min(shift["start"] for shift in checked.scope.shifts)
    is_brief = checked.scope.at - start < LATE_ROLL_CALL
    return start if is_brief and (is_empty or is_started_at_once(checked.activity)) else None


def count_late_ticks(checked: CheckedEnding, delay: timedelta) -> int:
    """Count the people whom an organiser first checked in at least ``delay`` after the start."""
    rows = [outcome.after for outcome in checked.outcomes]
    return sum(
        tick_delay(row, interval, checked.ending["by"]) >= delay
        for row in rows
        for interval in row["intervals"]
        if interval["check_in_at"] == first_check_in_time(row, row["intervals"])
    )
