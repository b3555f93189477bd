"""Let an organiser correct or void a volunteer's attendance, giving a reason."""

from services.activities.context import Context
from services.activities.domain.attendance import attendance_data
from services.activities.domain.corrections import (
    Correction,
    NoSuchAttendance,
    apply_correction,
    find_interval,
)
from services.activities.domain.records import CheckOutView
from services.activities.operations.permissions import require_activity_manager
from services.activities.operations.presence.check_out import serialise_interval
from shared.auth import Identity
from shared.contracts.activities import AttendanceRecorded
from shared.refusal import Changed
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


def correct_attendance(
    attendance_id: str, correction: Correction, identity: Identity, *, context: Context
) -> CheckOutView:
    """Apply a correction and return the interval. Repeating it changes nothing.

    Raises NoSuchAttendance, OutOfScope, OwnAttendance, Changed and the errors in
    ``domain.corrections``.
    """
    now = context.clock()
    row = context.store.attendance.get_by_attendance_id(attendance_id)
    activity = context.store.activities.get(row["activity_id"]) if row else None
    if not row or not activity:
        raise NoSuchAttendance()
    require_activity_manager(identity, activity)
    if is_retry(row):
        return serialise_interval(row, find_interval(row, attendance_id))
    by = identity.volunteer_id
    interval = apply_correction(row, attendance_id, correction, by=by, now=now, zone=context.zone)
    if interval is None:
        return serialise_interval(row, find_interval(row, attendance_id))
    event = outbox_entry(AttendanceRecorded, row["_id"], attendance_data(row, interval), at=now)
    if not context.store.attendance.correct(row, interval, event):
        raise Changed()
    return serialise_interval(row, interval)
