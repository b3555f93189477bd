"""What the cancellation of a shift, and its undo, do to a sign-up's attendance.

A cancellation checks the volunteer out. If the shift had not begun, her attendance is void, because
there was nothing to attend. Each interval that it writes gets a trace, from which the undo reopens
the check-in or restores the interval.
"""

from datetime import datetime

from services.activities.core.sign_ups.domain.intervals import (
    close_interval_early,
    origins_after_reopening,
    revise_interval,
    without_device,
)
from services.activities.core.sign_ups.domain.records import (
    BACK_ENTRY,
    Interval,
    OpenCheckIn,
    SignUp,
    SignUpChanges,
)
from shared.language.stored_texts import CANCELLATION_UNDONE


def cancel_attendance(row: SignUp, at: datetime, reason: str, now: datetime) -> SignUpChanges:
    """Return the attendance after a cancellation ``at`` this time, or {} if it stays the same."""
    has_begun = row["start"] < at
    intervals = [
        interval
        if has_begun or interval["void"] or interval["checked_in_by"] == BACK_ENTRY
        else _with_trace(_with_void(interval, reason, now, is_void=True), None)
        for interval in row["intervals"]
    ]
    if row["open"] and (closed := close_interval_early(row, at, reason)):
        closed["void"] = not has_begun
        intervals.append(_with_trace(closed, without_device(row["open"])))
    return {} if intervals == row["intervals"] else {"open": None, "intervals": intervals}


def restore_attendance(
    row: SignUp, new_id: str, undone_by: str | None, now: datetime
) -> SignUpChanges:
    """Return the attendance as it was before the cancellation, except what was corrected since.

    The ledger knows the closed interval, so that is voided and the check-in gets ``new_id``.
    Whoever undid the cancellation answers for an automatic check-out.
    """
    fields: SignUpChanges = {"open": row["open"], "intervals": []}
    for stored in row["intervals"]:
        interval = stored.copy()
        trace = interval.pop("cancellation", None)
        if trace and trace["revision"] == interval["revision"]:
            if trace["opened"] is None:
                interval = _with_void(interval, CANCELLATION_UNDONE, now, is_void=False)
            elif fields["open"] is None:
                fields["open"] = _reopen(trace["opened"], new_id, undone_by)
                fields |= origins_after_reopening(row, interval["attendance_id"], new_id)
                interval = _with_void(interval, CANCELLATION_UNDONE, now, is_void=True)
        fields["intervals"].append(interval)
    return {} if fields["intervals"] == row["intervals"] else fields


def _reopen(opened: OpenCheckIn, attendance_id: str, undone_by: str | None) -> OpenCheckIn:
    reopened: OpenCheckIn = {**opened, "attendance_id": attendance_id}
    if undone_by:
        reopened["reopened_by"] = undone_by
    return reopened


def _with_void(interval: Interval, reason: str, now: datetime, *, is_void: bool) -> Interval:
    if interval["void"] == is_void:
        return interval
    changed: Interval = {**interval, "void": is_void}
    return revise_interval(interval, changed, interval["recorded_by"], reason, now)


def _with_trace(interval: Interval, opened: OpenCheckIn | None) -> Interval:
    return {**interval, "cancellation": {"revision": interval["revision"], "opened": opened}}
