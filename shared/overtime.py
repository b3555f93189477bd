"""The limits of overtime: a volunteer's time outside her shift, which a coordinator approves.

An attendance normally counts only within its shift and the grace periods. One that ``has_overtime``
counts from its arrival to its departure: 13:30 to 17:30 is four hours, although the shift ended at
16:30. Only a coordinator's approval sets that flag or lengthens such an attendance, whether the
volunteer requested it or staff entered it in a batch.
"""

from datetime import datetime, timedelta

MAX_ATTENDANCE_HOURS = 24
_MAX_BEFORE = timedelta(hours=2)  # the ledger would count an earlier arrival on the day before
_MAX_AFTER = timedelta(hours=12)


def overtime_limits(shift_start: datetime, shift_end: datetime) -> tuple[datetime, datetime]:
    """Return the earliest arrival and the latest departure that can be approved."""
    return shift_start - _MAX_BEFORE, shift_end + _MAX_AFTER


def is_too_long(arrival: datetime, departure: datetime) -> bool:
    """Return whether the ledger would refuse the times as one attendance."""
    return departure - arrival > timedelta(hours=MAX_ATTENDANCE_HOURS)
