"""Rules for undoing an activity's last edit or cancellation within a time limit."""

from collections.abc import Collection
from datetime import datetime, timedelta

from services.activities.domain.records import (
    Activity,
    ActivityChanges,
    Shift,
    required,
    select_fields,
)
from shared.refusal import Conflict

_ADDED_SHIFT_REASON = "增加的场次已撤回 · the shift was added by mistake"


class NothingToTakeBack(Conflict):
    """Raised when the undo period has passed, or the activity has since changed or ended."""

    zh = "没有可以撤销的修改：只能撤销{minutes}分钟内的最后一次修改或取消，且活动尚未结束。"
    en = (
        "There is nothing to undo. You can only undo the last edit or cancellation, "
        "within {minutes} minutes and before the activity ends."
    )


def undo_snapshot(
    old: Activity, changes: ActivityChanges, now: datetime, minutes: int
) -> ActivityChanges:
    """Return the undo snapshot to store with ``changes``: the old values and their expiry."""
    before = select_fields(old, changes)
    until = now + timedelta(minutes=minutes)
    return {"before": {"fields": before, "revision": old["revision"] + 1, "until": until}}


def undo_deadline(activity: Activity, now: datetime) -> datetime | None:
    """Return the deadline for undoing the last edit, or None if it cannot be undone."""
    before = activity.get("before")
    if not before or before["revision"] != activity["revision"] or before["until"] < now:
        return None
    ends_at = before["fields"].get("ends_at", activity["ends_at"])
    until: datetime = before["until"]
    return until if ends_at and ends_at > now else None


def is_over(activity: Activity, now: datetime) -> bool:
    """Return whether the last shift has ended and no undo could restore a later one."""
    ends_at = activity["ends_at"]
    return bool(ends_at and ends_at <= now) and undo_deadline(activity, now) is None


def fields_before(activity: Activity, now: datetime, minutes: int) -> ActivityChanges:
    """Return the field values from before the last edit. Raises NothingToTakeBack."""
    if undo_deadline(activity, now) is None:
        raise NothingToTakeBack(minutes=minutes)
    return required(activity["before"])["fields"].copy()


def cancel_added_shifts(
    before: ActivityChanges, activity: Activity, booked_shift_ids: Collection[str], now: datetime
) -> ActivityChanges:
    """Return the fields to restore, keeping newly added shifts as cancelled if they have sign-ups.

    Cancelling rather than deleting them ensures that their volunteers are notified.
    """
    if "shifts" not in before:
        return before.copy()
    old_shift_ids = {shift["shift_id"] for shift in before["shifts"]}
    cancelled_shifts: list[Shift] = [
        {**shift, "cancelled": _ADDED_SHIFT_REASON, "cancelled_at": now}
        for shift in activity["shifts"]
        if shift["shift_id"] not in old_shift_ids and shift["shift_id"] in booked_shift_ids
    ]
    shifts = sorted(
        [*before["shifts"], *cancelled_shifts],
        key=lambda shift: (shift["start"], shift["shift_id"]),
    )
    return {**before, "shifts": shifts}
