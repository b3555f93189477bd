"""Schedule shift reminders so that they arrive before the cancellation deadline."""

from datetime import datetime, time, timedelta, tzinfo

CANCELLATION_NOTICE = timedelta(hours=12)
"""The minimum time between a reminder and the cancellation deadline."""
_MORNING = time(8)
_EVENING = time(20)


def remind_at(
    start: datetime, withdrawal_minutes: int, remind_minutes: int, zone: tzinfo
) -> datetime | None:
    """Return when to send the reminder, or None if reminders are off.

    This is ``remind_minutes`` before the start, or earlier if the cancellation deadline requires
    it. A time at night moves back to 20:00.
    """
    if not remind_minutes:
        return None
    deadline = start - timedelta(minutes=withdrawal_minutes)
    at = min(start - timedelta(minutes=remind_minutes), deadline - CANCELLATION_NOTICE).astimezone(
        zone
    )
    if at.time() < _MORNING:
        at = datetime.combine(at.date() - timedelta(days=1), _EVENING, zone)
    elif at.time() > _EVENING:
        at = datetime.combine(at.date(), _EVENING, zone)
    return at.astimezone(start.tzinfo)
