"""Check in everyone who is still awaited, and undo that. The organiser herself is left out."""

from dataclasses import dataclass
from datetime import datetime

from services.activities.context import Context
from services.activities.core.attendance.domain.roll_call import (
    NothingToUndo,
    RollCallEntry,
    undoable_action,
)
from services.activities.core.attendance.operations.proofs import get_check_in_rules
from services.activities.core.attendance.operations.roll_call import Roll, call_roll
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.domain.intervals import OwnAttendance
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

MAX_AT_ONCE = 500


class TooManyAwaited(Conflict):
    zh = "未到的超过{limit}人，不能一次全部签到。请使用签到码或逐个点名。"
    en = (
        "More than {limit} people have yet to arrive, which is too many to check in at once. "
        "Use the check-in code, or tick them one by one."
    )


@dataclass(frozen=True, slots=True)
class Arrivals:
    """The result of checking everyone in. ``at`` is None if nobody was checked in."""

    checked_in: int
    refused: int
    skipped_self: bool
    at: datetime | None


def check_in_everyone(shift_id: str, by: Identity, *, context: Context) -> Arrivals:
    """Check in the accepted volunteers who have not come yet.

    Raises NoSuchShift, OutOfScope, TooManyAwaited, Busy, and a refusal that applies to everyone.
    """
    get_managed_activity_by_shift(shift_id, by, context.store)
    ids = context.store.on_site.list_awaited_ids(shift_id)
    if len(ids) > MAX_AT_ONCE:
        raise TooManyAwaited(limit=MAX_AT_ONCE)
    calls = [RollCallEntry("in", sign_up_id=key) for key in ids]
    outcomes = call_roll(Roll(shift_id, calls, by), context=context)
    times = [
        row.attendance["check_in_at"] for row in outcomes if row.attendance and row.status == "done"
    ]
    refusals = [row.refusal for row in outcomes if row.refusal]
    others = [refusal for refusal in refusals if not isinstance(refusal, OwnAttendance)]
    if others and not times:
        raise others[0]
    return Arrivals(len(times), len(others), len(others) < len(refusals), min(times, default=None))


def undo_everyone(shift_id: str, at: datetime, by: Identity, *, context: Context) -> int:
    """Undo the caller's check-ins made at ``at`` that are still open, and count them.

    Raises NoSuchShift, OutOfScope, NothingToUndo.
    """
    get_managed_activity_by_shift(shift_id, by, context.store)
    now = context.clock()
    minutes = context.settings.undo_minutes
    on_site = context.store.on_site
    day = get_check_in_rules(context.settings).day(at)
    undone = sum(
        is_retry(row)
        or (undoable_action(row, now, minutes) == "in" and on_site.undo_check_in(row, day, now))
        for row in on_site.list_called_at(shift_id, by.volunteer_id, at)
    )
    if not undone:
        raise NothingToUndo(minutes=minutes)
    return undone
