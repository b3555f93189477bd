"""Build the write that ends an active sign-up, checks the volunteer out and notifies them."""

from datetime import datetime

from services.activities.domain import payloads
from services.activities.domain.attendance import attendance_data, get_device_data
from services.activities.domain.records import Interval, SignUp, SignUpChanges, required
from services.activities.domain.terminations import (
    Termination,
    close_interval_early,
    termination_event_data,
    termination_fields,
)
from services.activities.store.sign_ups import Change
from shared.contracts.activities import AttendanceRecorded
from shared.contracts.activities_sign_ups import (
    SignUpCancelled,
    SignUpDeclined,
    SignUpFact,
    SignUpWithdrawn,
)
from shared.storage.outbox import OutboxEntry, outbox_entry

_EVENTS: dict[str, type[SignUpFact]] = {
    "declined": SignUpDeclined,
    "withdrawn": SignUpWithdrawn,
    "cancelled": SignUpCancelled,
}


def end_sign_up(
    row: SignUp,
    termination: Termination,
    now: datetime,
    *,
    at: datetime | None = None,
    lessons: int = 1,
    extra_fields: SignUpChanges | None = None,
) -> Change:
    """Return the change that ends a sign-up.

    ``at`` is the check-out time, if before ``now``. The notification covers ``lessons`` lessons; 0
    sends none.
    """
    interval = close_interval_early(row, at or now, termination.reason)
    fields: SignUpChanges = {**(extra_fields or {}), **termination_fields(row, termination)}
    after: SignUp = {**row, **fields, "revision": row["revision"] + 1}
    extra = termination_event_data(row, termination, interval)
    if termination.status != "withdrawn" or termination.reason:
        extra["reason"] = termination.reason
    if lessons > 1:
        extra["lessons"] = lessons
    data = payloads.sign_up_data(after, **extra)
    events = (
        [outbox_entry(_EVENTS[termination.status], row["_id"], data, at=now)]
        if lessons and termination.dates
        else []
    )
    return Change(row, fields, [*events, *auto_check_out_events(after, interval, now)], interval)


def auto_check_out_events(
    row: SignUp, interval: Interval | None, now: datetime
) -> list[OutboxEntry]:
    """Return the attendance event for an interval closed by the system, if there is one."""
    if interval is None:
        return []
    data = attendance_data(row, interval) | get_device_data(required(row["open"]))
    return [outbox_entry(AttendanceRecorded, row["_id"], data, at=now)]
