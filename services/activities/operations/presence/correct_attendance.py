"""Let an organiser correct or void a volunteer's attendance, giving a reason."""

from typing import Any

from services.activities.context import Context
from services.activities.domain.attendance import attendance_data
from services.activities.domain.corrections import Correction, NoSuchAttendance, corrected
from services.activities.domain.corrections import find_interval as find
from services.activities.operations.oversee_activity import must_oversee
from services.activities.operations.presence.check_out import answer
from shared.auth import Identity
from shared.contracts.activities import AttendanceRecorded
from shared.refusal import Changed
from shared.storage.outbox import fact
from shared.storage.repeats import is_repeat


def correct_attendance(
    attendance_id: str, correction: Correction, identity: Identity, *, context: Context
) -> dict[str, Any]:
    """Apply a correction and return the interval. Repeating it changes nothing.

    Raises NoSuchAttendance, OutOfScope, OwnAttendance, Changed and the errors in
    ``domain.corrections``.
    """
    now = context.clock()
    row = context.store.attendance.of_attendance(attendance_id)
    activity = row and context.store.activities.get(row["activity_id"])
    if not row or not activity:
        raise NoSuchAttendance()
    must_oversee(identity, activity)
    if is_repeat(row):
        return answer(row, find(row, attendance_id))
    by = identity.volunteer_id
    interval = corrected(row, attendance_id, correction, by=by, now=now, zone=context.zone)
    if interval is None:
        return answer(row, find(row, attendance_id))
    event = fact(AttendanceRecorded, row["_id"], attendance_data(row, interval), at=now)
    if not context.store.attendance.correct(row, interval, event):
        raise Changed()
    return answer(row, interval)
