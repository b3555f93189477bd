"""The dates of an archived activity that has no times, at the precision that its register gave."""

from datetime import timedelta, tzinfo

from services.activities.core.programme.domain.records import ActivityBase

DAY_PART_LABELS = {
    "morning": ("上午", "morning"),
    "noon": ("中午", "noon"),
    "afternoon": ("下午", "afternoon"),
    "evening": ("晚上", "evening"),
    "all_day": ("全天", "all day"),
}


def get_held_dates(activity: ActivityBase, zone: tzinfo) -> tuple[str, str] | None:
    """Return the first and last day, month or year; None if the activity has times or no date."""
    if periods := activity.get("held_in"):
        return periods[0], periods[-1]
    start = activity.get("starts_at")
    end = activity.get("ends_at")
    if activity.get("shifts") or not (start and end):
        return None
    first, last = (moment.astimezone(zone) for moment in (start, end - timedelta(seconds=1)))
    return f"{first:%Y-%m-%d}", f"{last:%Y-%m-%d}"
