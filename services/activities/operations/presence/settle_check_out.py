"""Apply a check-out recorded offline; shared helpers for offline sync."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.domain.attendance import (
    attendance_data,
    closed,
    may_check_out,
    must_not_be_own,
)
from services.activities.domain.check_in_rules import CheckInRules
from services.activities.domain.corrections import Correction, corrected
from services.activities.domain.roll import Outcome
from services.activities.domain.taps import OFFLINE, LaterRecord, Tap
from services.activities.operations.presence.check_in import presence
from services.activities.operations.presence.check_out import answer, closing
from services.activities.store import Store
from shared.context import command_key
from shared.contracts.activities import AttendanceRecorded
from shared.ids import id_from
from shared.refusal import Refusal
from shared.storage.mongo import Document
from shared.storage.outbox import fact
from shared.storage.repeats import FIELD as COMMANDS

_REASON = "离线点名签退 · checked out by a tap kept without network"


class RowChanged(Exception):
    """Raised when a sign-up changed between reading and writing it."""


@dataclass(frozen=True, slots=True)
class Desk:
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


def command_of(tap: Tap, sync: Desk) -> str:
    """Return the idempotency key that a tap stores on its sign-up."""
    return id_from("tap", sync.shift_id, sync.recorder, tap.tap_id)


def settle_check_out(
    tap: Tap,
    at: datetime,
    row: Document,
    sync: Desk,
    deadline_error: Refusal | None,
    session: ClientSession | None,
) -> Outcome:
    """Apply an offline check-out and return the outcome.

    Raises RowChanged, LaterRecord, the check-out errors, and ``deadline_error`` if given.
    """
    if outcome := stands(tap, row, sync):
        return outcome
    must_not_be_own(sync.recorder, row["volunteer_id"])
    if deadline_error:
        raise deadline_error
    last = row["intervals"][-1] if row["intervals"] else None
    if row["open"] and at < row["open"]["at"]:
        raise LaterRecord()
    if not row["open"] and last and last["checked_out_by"] == "system":
        return _corrected(tap, at, row, last, sync, session)
    if not may_check_out(row, at):
        return Outcome("repeated", answer(row, last))
    interval = closed(row["open"], at, OFFLINE, sync.recorder)
    write(closing(row, interval, sync.now, OFFLINE), tap, sync, session)
    return Outcome("done", answer(row, interval))


def _corrected(
    tap: Tap, at: datetime, row: Document, last: Any, sync: Desk, session: ClientSession | None
) -> Outcome:
    """Replace an automatic check-out with the tap's time. Raises the errors of a correction."""
    correction = Correction(_REASON, check_out_at=at)
    attendance_id = last["attendance_id"]
    interval = corrected(
        row, attendance_id, correction, by=sync.recorder, now=sync.now, zone=sync.rules.zone
    )
    if interval is None:
        return Outcome("repeated", answer(row, last))
    interval["checked_out_by"] = OFFLINE
    event = fact(AttendanceRecorded, row["_id"], attendance_data(row, interval), at=sync.now)
    token = command_key.set(command_of(tap, sync))
    try:
        if not sync.store.attendance.correct(row, interval, event, session):
            raise RowChanged
    finally:
        command_key.reset(token)
    return Outcome("done", answer(row, interval))


def stands(tap: Tap, row: Document, sync: Desk) -> Outcome | None:
    """Return the outcome of a tap that has already been applied, or None."""
    command = command_of(tap, sync)
    if command not in row.get(COMMANDS, ()):
        return None
    if tap.action == "in":
        for interval in row["intervals"]:
            if interval["attendance_id"] == command:
                return Outcome("done", answer(row, interval))
    return Outcome("done", _as_it_is(row))


def _as_it_is(row: Document) -> dict[str, Any]:
    if row["open"]:
        return presence(row, row["open"])
    return answer(row, row["intervals"][-1]) if row["intervals"] else {}


def write(update: Any, tap: Tap, sync: Desk, session: ClientSession | None) -> None:
    """Save a write under the tap's idempotency key. Raises RowChanged."""
    token = command_key.set(command_of(tap, sync))
    try:
        if not sync.store.attendance.write([update], session):
            raise RowChanged
    finally:
        command_key.reset(token)
