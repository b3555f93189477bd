"""Undo the last check-in or check-out of a roll call.

A check-in has published no event, so it is simply removed. For a check-out, the interval is voided
and the check-in reopened at its original time. A later automatic check-out is capped at the undone
one's time, so undoing never adds minutes.
"""

from dataclasses import dataclass
from datetime import datetime

from services.activities.context import Context
from services.activities.core.attendance.domain.roll_call import (
    NothingToUndo,
    undoable_action,
    void_interval,
)
from services.activities.core.attendance.operations.proofs import get_check_in_rules
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
    reopen_check_in,
)
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.whereabouts import get_managed_sign_up
from services.activities.store import Store
from shared.ids import new_id
from shared.refusal import Changed
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class UndoCall:
    """A request to undo the last roll call action on a sign-up."""

    sign_up_id: str
    by: Identity


def undo_call(message: UndoCall, *, context: Context) -> SignUp:
    """Undo the last action and return the sign-up as it was before the undo.

    Raises NoSuchSignUp, OutOfScope, OwnAttendance, NothingToUndo, Changed.
    """
    now = context.clock()
    recorder = message.by.volunteer_id
    row, _ = get_managed_sign_up(message.sign_up_id, message.by, context)
    check_not_own_attendance(recorder, row["volunteer_id"])
    if is_retry(row):
        return row
    action = undoable_action(row, now, context.settings.undo_minutes)
    if action is None:
        raise NothingToUndo(minutes=context.settings.undo_minutes)
    if action == "in":  # that day's count of check-ins is lowered too
        day = get_check_in_rules(context.settings).day(required(row["open"])["at"])
        saved = context.store.on_site.undo_check_in(row, day, now)
    else:
        saved = _reopen(row, recorder, now, context.store)
    if not saved:
        raise Changed()
    return row


def _reopen(row: SignUp, recorder: str, now: datetime, store: Store) -> bool:
    last = row["intervals"][-1]
    voided = void_interval(last, recorder, now)
    opened = reopen_check_in(last, new_id())
    return store.on_site.undo_check_out(row, voided, opened, now)
