"""Let an organiser mark a learner as present at a lesson without a check-in.

Training earns no service hours, so no back-entry or evidence is needed. The organiser's id is
recorded.
"""

from services.activities.context import Context
from services.activities.domain.attendance import (
    attendance_data,
    check_not_own_attendance,
    close_interval,
    new_check_in,
)
from services.activities.domain.records import SignUp, SignUpChanges
from services.activities.operations.courses.excuse_absence import get_absent_sign_up
from services.activities.store.sign_ups import Change
from shared.auth import Identity
from shared.contracts.activities import AttendanceRecorded
from shared.ids import command_id
from shared.refusal import Changed
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry

_CHECK_IN_METHOD = "correction"


def mark_learner_present(sign_up_id: str, by: Identity, *, context: Context) -> SignUp:
    """Record attendance for the whole lesson and return the sign-up.

    Raises NoSuchSignUp, OutOfScope, NotAbsent, OwnAttendance, Changed.
    """
    row, recorder = get_absent_sign_up(sign_up_id, by, context=context), by.volunteer_id
    check_not_own_attendance(recorder, row["volunteer_id"])
    if is_retry(row):
        return row
    opened = new_check_in(command_id(), row["start"], _CHECK_IN_METHOD, recorder)
    interval = close_interval(opened, row["end"], _CHECK_IN_METHOD, recorder)
    fields: SignUpChanges = {"status": "accepted", "first_in_at": row["start"]}
    event = outbox_entry(
        AttendanceRecorded, row["_id"], attendance_data(row, interval), at=context.clock()
    )
    if not context.store.sign_ups.save(Change(row, fields, [event], interval)):
        raise Changed()
    return {**row, **fields}
