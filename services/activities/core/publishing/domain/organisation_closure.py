"""The effect of closing and reopening an organisation on its published activities."""

from datetime import datetime

from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    Shift,
    required,
)
from services.activities.core.programme.domain.validation import span
from shared.language import stored_texts

REASON = stored_texts.ORGANISATION_CLOSED


def is_recruiting(activity: Activity, now: datetime) -> bool:
    """Return whether a shift has yet to start. A last shift under way may finish."""
    return activity["status"] == "published" and _has_shift_ahead(activity, now)


def cancellation(activity: Activity, now: datetime) -> ActivityChanges:
    """Return the fields that cancel an activity because its organisation closed, if any."""
    if not is_recruiting(activity, now):
        return {}
    return {"status": "cancelled", "reason": REASON, "cancelled_at": now, "by_closure": True}


def restoration(activity: Activity, now: datetime) -> ActivityChanges:
    """Return the fields that restore an activity after its organisation has reopened.

    Shifts missed meanwhile stay cancelled.
    """
    is_restorable = activity.get("by_closure") and activity["reason"] == REASON
    if not is_restorable or not _has_shift_ahead(activity, now):
        return {}
    since = required(activity["cancelled_at"])
    shifts: list[Shift] = [
        {**shift, "cancelled": REASON, "cancelled_at": since}
        if shift["cancelled"] is None and since < shift["end"] <= now
        else shift
        for shift in activity["shifts"]
    ]
    restored: ActivityChanges = {
        "status": "published",
        "reason": None,
        "cancelled_at": None,
        "by_closure": False,
    }
    return {**restored, "shifts": shifts, **span(shifts)}


def _has_shift_ahead(activity: Activity, now: datetime) -> bool:
    return any(shift["cancelled"] is None and shift["start"] > now for shift in activity["shifts"])
