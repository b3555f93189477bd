"""Correct or void attendance: by an organiser with a reason, or on a volunteer's request.

The volunteer requests a correction in the hours service, where one person checks it and another
approves it (Order 67, articles 12 and 13).
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.core.attendance.domain.corrections import (
    Correction,
    NoSuchAttendance,
    apply_correction,
    confirm_interval,
    find_interval,
)
from services.activities.core.attendance.domain.records import CheckOutView
from services.activities.core.attendance.operations.check_out import serialise_interval
from services.activities.core.programme.operations import require_activity_manager
from services.activities.core.sign_ups.domain.records import Interval
from services.activities.core.sign_ups.operations.lifetime import check_within_lifetime
from shared.contracts.envelope import Event
from shared.messaging.outcomes import Done, Hold, Outcome, Poison
from shared.refusal import Changed, Refusal
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

_ATTEMPTS = 3


def correct_attendance(
    attendance_id: str, correction: Correction, identity: Identity, *, context: Context
) -> CheckOutView:
    """Apply a correction and return the interval. Repeating it changes nothing.

    Raises NoSuchAttendance, OutOfScope, OwnAttendance, DatedAfterDeath, Changed and the errors in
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
    interval: Interval | None
    if correction.confirm:
        profile_ids = context.store.people.profile_ids([row["volunteer_id"]])[row["volunteer_id"]]
        interval = confirm_interval(row, attendance_id, correction, profile_ids, by=by, now=now)
    else:
        interval = apply_correction(
            row, attendance_id, correction, by=by, now=now, zone=context.zone
        )
    if interval is None:
        return serialise_interval(row, find_interval(row, attendance_id))
    if not interval["void"]:
        check_within_lifetime(row, interval["check_in_at"], context.store, context.zone)
    if not context.store.attendance.correct(row, interval, now):
        raise Changed()
    return serialise_interval(row, interval)


def accept_correction(events: Sequence[Event], *, context: Context) -> list[Outcome]:
    """Apply each correction once; an interval stores the ids of those already applied.

    An impossible correction (missing attendance, overlapping times) is dead-lettered with the
    reason.
    """
    return [_apply_event(event["data"], context) for event in events]


def _apply_event(data: Mapping[str, Any], context: Context) -> Outcome:
    begin, end = (datetime.fromisoformat(data[name]) for name in ("check_in_at", "check_out_at"))
    correction = Correction(
        data["reason"],
        begin,
        end,
        decided_alone=data.get("decided_alone", False),
        has_overtime=data.get("has_overtime", False),
    )
    key = data["attendance_id"]
    by = data["decided_by"]
    for _ in range(_ATTEMPTS):
        row = context.store.attendance.get_by_attendance_id(key)
        if row is None:
            return Poison(f"there is no attendance {key} to correct")
        applied_ids = find_interval(row, key).get("corrections", [])
        if data["correction_id"] in applied_ids:
            return Done()
        if correction.has_overtime and find_interval(row, key)["void"] and not row.get("voided"):
            return Done()  # it was removed while the approval was on its way
        now = context.clock()
        try:
            interval = apply_correction(row, key, correction, by=by, now=now, zone=context.zone)
        except Refusal as error:
            return Poison(f"attendance {key} cannot be corrected: {error}")
        if interval is None:
            return Done()
        interval["corrections"] = [*applied_ids, data["correction_id"]]
        if context.store.attendance.correct(row, interval, now):
            return Done()
    raise Hold(f"attendance {key} is being corrected concurrently")
