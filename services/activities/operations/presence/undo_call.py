"""Undo the last check-in or check-out that an organiser recorded.

A check-in has published no event, so it is simply removed. For a check-out, the interval is voided
and the check-in reopened at its original time. A later automatic check-out is capped at the undone
one's time, so undoing never adds minutes.
"""

from dataclasses import dataclass
from datetime import datetime

from services.activities.context import Context
from services.activities.domain.attendance import attendance_data, must_not_be_own, opening
from services.activities.domain.check_in_rules import NotSignedUp
from services.activities.domain.undoing import NothingToUndo, taken_back, undoable
from services.activities.operations.oversee_activity import must_oversee
from services.activities.operations.presence.prove_presence import rules_of
from services.activities.store import Store
from shared.auth import Identity
from shared.contracts.activities import AttendanceRecorded
from shared.ids import new_id
from shared.refusal import Changed
from shared.storage.mongo import Document
from shared.storage.outbox import fact
from shared.storage.repeats import is_repeat


@dataclass(frozen=True, slots=True)
class UndoCall:
    sign_up_id: str
    by: Identity


def undo_call(message: UndoCall, *, context: Context) -> Document:
    """Undo the last action and return the sign-up as it was before the undo.

    Raises NotSignedUp, OutOfScope, OwnAttendance, NothingToUndo, Changed.
    """
    now, recorder = context.clock(), message.by.volunteer_id
    row = context.store.sign_ups.get(message.sign_up_id)
    activity = row and context.store.activities.get(row["activity_id"])
    if not row or not activity:
        raise NotSignedUp()
    must_oversee(message.by, activity)
    must_not_be_own(recorder, row["volunteer_id"])
    if is_repeat(row):
        return row
    action = undoable(row, now, context.settings.undo_minutes)
    if action is None:
        raise NothingToUndo(minutes=context.settings.undo_minutes)
    day = rules_of(context.settings).day(row["open"]["at"]) if action == "in" else ""
    saved = (
        context.store.on_site.take_back(row, day)
        if day
        else _reopen(row, recorder, now, context.store)
    )
    if not saved:
        raise Changed()
    return row


def _reopen(row: Document, recorder: str, now: datetime, store: Store) -> bool:
    last = row["intervals"][-1]
    voided = taken_back(last, recorder, now)
    opened = opening(new_id(), last["check_in_at"], last["checked_in_by"], last["recorded_by"])
    opened["until"] = last["check_out_at"]
    event = fact(AttendanceRecorded, row["_id"], attendance_data(row, voided), at=now)
    return store.on_site.reopen(row, voided, opened, event)
