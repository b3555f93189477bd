"""Apply a check-out recorded offline; shared helpers for offline sync."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.domain.attendance import (
    attendance_data,
    check_not_own_attendance,
    closed,
    may_check_out,
)
from services.activities.domain.check_in_rules import CheckInRules
from services.activities.domain.corrections import Correction, apply_correction
from services.activities.domain.records import Interval, SignUp, required
from services.activities.domain.roll import Outcome
from services.activities.domain.taps import OFFLINE, LaterRecord, Tap
from services.activities.operations.presence.check_in import serialise_check_in
from services.activities.operations.presence.check_out import closing, serialise_interval
from services.activities.store import Store
from shared.context import command_key
from shared.contracts.activities import AttendanceRecorded
from shared.ids import id_from
from shared.refusal import Refusal
from shared.storage.outbox import fact

_REASON = "离线点名签退 · checked out by a tap kept without network"


class RowChanged(Exception):
    """Raised when a sign-up changed between reading and writing it."""


@dataclass(frozen=True, slots=True)
class SyncContext:
    """The shift, organiser and time of an offline sync.

    ``shared`` means that the daily check-in limit spans several shifts.
    """

    store: Store
    rules: CheckInRules
    shift_id: str
    activity_id: str
    recorder: str
    now: datetime
    shared: bool


def tap_command_id(tap: Tap, sync: SyncContext) -> str:
    """Return the idempotency key that a tap stores on its sign-up."""
    return id_from("tap", sync.shift_id, sync.recorder, tap.tap_id)


def apply_offline_check_out(
    tap: Tap,
    at: datetime,
    row: SignUp,
    sync: SyncContext,
    deadline_error: Refusal | None,
    session: ClientSession | None,
) -> Outcome:
    """Apply an offline check-out and return the outcome.

    Raises RowChanged, LaterRecord, the check-out errors, and ``deadline_error`` if given.
    """
    if outcome := stands(tap, row, sync):
        return outcome
    check_not_own_attendance(sync.recorder, row["volunteer_id"])
    if deadline_error:
        raise deadline_error
    last = row["intervals"][-1] if row["intervals"] else None
    if row["open"] and at < row["open"]["at"]:
        raise LaterRecord()
    if not row["open"] and last and last["checked_out_by"] == "system":
        return _correct_auto_check_out(tap, at, row, last, sync, session)
    if not may_check_out(row, at):
        return Outcome("repeated", serialise_interval(row, required(last)))
    interval = closed(required(row["open"]), at, OFFLINE, sync.recorder)
    save_tap(closing(row, interval, sync.now, OFFLINE), tap, sync, session)
    return Outcome("done", serialise_interval(row, interval))


def _correct_auto_check_out(
    tap: Tap,
    at: datetime,
    row: SignUp,
    last: Interval,
    sync: SyncContext,
    session: ClientSession | None,
) -> Outcome:
    """Replace an automatic check-out with the tap's time. Raises the errors of a correction."""
    correction = Correction(_REASON, check_out_at=at)
    attendance_id = last["attendance_id"]
    interval = apply_correction(
        row, attendance_id, correction, by=sync.recorder, now=sync.now, zone=sync.rules.zone
    )
    if interval is None:
        return Outcome("repeated", serialise_interval(row, last))
    interval["checked_out_by"] = OFFLINE
    event = fact(AttendanceRecorded, row["_id"], attendance_data(row, interval), at=sync.now)
    token = command_key.set(tap_command_id(tap, sync))
    try:
        if not sync.store.attendance.correct(row, interval, event, session):
            raise RowChanged
    finally:
        command_key.reset(token)
    return Outcome("done", serialise_interval(row, interval))


def stands(tap: Tap, row: SignUp, sync: SyncContext) -> Outcome | None:
    """Return the outcome of a tap that has already been applied, or None."""
    command = tap_command_id(tap, sync)
    if command not in row.get("commands", ()):
        return None
    if tap.action == "in":
        for interval in row["intervals"]:
            if interval["attendance_id"] == command:
                return Outcome("done", serialise_interval(row, interval))
    return Outcome("done", _current_attendance(row))


def _current_attendance(row: SignUp) -> dict[str, Any]:
    if row["open"]:
        return serialise_check_in(row, row["open"])
    return serialise_interval(row, row["intervals"][-1]) if row["intervals"] else {}


def save_tap(update: Any, tap: Tap, sync: SyncContext, session: ClientSession | None) -> None:
    """Save a write under the tap's idempotency key. Raises RowChanged."""
    token = command_key.set(tap_command_id(tap, sync))
    try:
        if not sync.store.attendance.write([update], session):
            raise RowChanged
    finally:
        command_key.reset(token)
