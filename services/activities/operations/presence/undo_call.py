"""Undo the last check-in or check-out that an organiser recorded.

A check-in has published no event, so it is simply removed. For a check-out, the interval is voided
and the check-in reopened at its original time. A later automatic check-out is capped at the undone
one's time, so undoing never adds minutes.
"""

from dataclasses import dataclass
from datetime import datetime

from services.activities.context import Context
from services.activities.domain.attendance import (
    attendance_data,
    check_not_own_attendance,
    new_check_in,
)
from services.activities.domain.check_in_rules import NotSignedUp
from services.activities.domain.records import SignUp, required
from services.activities.domain.roll_call_undo import NothingToUndo, undoable_action, void_interval
from services.activities.operations.permissions import require_activity_manager
from services.activities.operations.presence.prove_presence import get_check_in_rules
from services.activities.store import Store
from shared.auth import Identity
from shared.contracts.activities import AttendanceRecorded
from shared.ids import new_id
from shared.refusal import Changed
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class UndoCall:
    """A request to undo the last roll call action on a sign-up."""

    sign_up_id: str
    by: Identity


def undo_call(message: UndoCall, *, context: Context) -> SignUp:
    """Undo the last action and return the sign-up as it was before the undo.

    Raises NotSignedUp, OutOfScope, OwnAttendance, NothingToUndo, Changed.
    """
    now, recorder = context.clock(), message.by.volunteer_id
    row = context.store.sign_ups.get(message.sign_up_id)
    activity = context.store.activities.get(row["activity_id"]) if row else None
    if not row or not activity:
        raise NotSignedUp()
    require_activity_manager(message.by, activity)
    check_not_own_attendance(recorder, row["volunteer_id"])
    if is_retry(row):
        return row
    action = undoable_action(row, now, context.settings.undo_minutes)
    if action is None:
        raise NothingToUndo(minutes=context.settings.undo_minutes)
    day = (
        get_check_in_rules(context.settings).day(required(row["open"])["at"])
        if action == "in"
        else ""
    )
    saved = (
        context.store.on_site.undo_check_in(row, day)
        if day
        else _reopen(row, recorder, now, context.store)
    )
    if not saved:
        raise Changed()
    return row


def _reopen(row: SignUp, recorder: str, now: datetime, store: Store) -> bool:
    last = row["intervals"][-1]
    voided = void_interval(last, recorder, now)
    opened = new_check_in(new_id(), last["check_in_at"], last["checked_in_by"], last["recorded_by"])
    opened["until"] = last["check_out_at"]
    event = outbox_entry(AttendanceRecorded, row["_id"], attendance_data(row, voided), at=now)
    return store.on_site.undo_check_out(row, voided, opened, event)
