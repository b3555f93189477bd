"""Apply a visit recorded offline: a check-in, a check-out or both.

The server may have checked the volunteer out meanwhile: if it did so at 12:00 and the tap says
11:30, the tap corrects that interval.

LaterRecord is raised if the sign-up already has later attendance.

An outcome is "done" (this tap is recorded, now or by an earlier upload), "repeated" (something else
had already recorded the same) or "refused". OFFLINE is both the stored method of a check-in or
check-out and a roster flag. ``recorder`` is the organiser's id.
"""

from dataclasses import dataclass
from datetime import datetime

from pymongo.client_session import ClientSession

from services.activities.core.attendance.domain.check_in_rules import CheckInRules, check_in_refusal
from services.activities.core.attendance.domain.corrections import Correction, apply_correction
from services.activities.core.attendance.domain.records import OFFLINE
from services.activities.core.attendance.domain.roll_call import Outcome, refused_outcome
from services.activities.core.attendance.operations.check_in import serialise_check_in
from services.activities.core.attendance.operations.check_out import (
    build_check_out,
    serialise_interval,
    serialise_latest_attendance,
)
from services.activities.core.attendance.store.updates import (
    CheckInUpdate,
    CheckOutUpdate,
    IntervalUpdate,
)
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
    check_out_of,
    close_interval,
    is_closed_by_ending,
    may_check_out,
    new_check_in,
)
from services.activities.core.sign_ups.domain.records import Interval, SignUp
from services.activities.core.sign_ups.operations.lifetime import check_within_lifetime
from services.activities.core.sign_ups.store.changes import (
    Change,
)
from services.activities.on_site.offline_roll_call.domain.taps import LaterRecord, Tap, Visit
from services.activities.store import Store
from shared.context import command_key
from shared.ids import id_from
from shared.language import stored_texts
from shared.refusal import Refusal

_REASON = stored_texts.OFFLINE_CHECK_OUT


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
    if outcome := previous_outcome(tap, row, sync):
        return outcome
    check_not_own_attendance(sync.recorder, row["volunteer_id"])
    if deadline_error:
        raise deadline_error
    last = row["intervals"][-1] if row["intervals"] else None
    if row["open"] and at < row["open"]["at"]:
        raise LaterRecord()
    # Staff who end a shift by hand check everybody out, and a tap may only shorten that. A
    # check-out by the "system" is a guess, which a tap may move either way.
    left_earlier = last and is_closed_by_ending(last) and at < last["check_out_at"]
    if not row["open"] and last and (last["checked_out_by"] == "system" or left_earlier):
        return _correct_auto_check_out(tap, at, row, last, sync, session)
    if not may_check_out(row, at):
        return Outcome("repeated", serialise_interval(row, required(last)))
    interval = check_out_of(row, at, OFFLINE, sync.recorder)
    save_tap(build_check_out(row, interval, sync.now, OFFLINE), tap, sync, session)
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
    check_within_lifetime(row, interval["check_in_at"], sync.store, sync.rules.zone, session)
    interval["checked_out_by"] = OFFLINE
    token = command_key.set(tap_command_id(tap, sync))
    try:
        if not sync.store.attendance.correct(row, interval, sync.now, session):
            raise RowChanged
    finally:
        command_key.reset(token)
    return Outcome("done", serialise_interval(row, interval))


def previous_outcome(tap: Tap, row: SignUp, sync: SyncContext) -> Outcome | None:
    """Return the outcome of a tap that has already been applied, or None."""
    command = tap_command_id(tap, sync)
    # Every write adds the current ``command_key`` to ``commands``, which keeps the latest ones.
    if command not in row.get("commands", ()):
        return None
    # A check-in's key is also its attendance id; see ``_build_check_in``.
    if tap.action == "in":
        for interval in row["intervals"]:
            if interval["attendance_id"] == command:
                return Outcome("done", serialise_interval(row, interval))
    return Outcome("done", serialise_latest_attendance(row))


def save_tap(
    update: CheckInUpdate | CheckOutUpdate | IntervalUpdate,
    tap: Tap,
    sync: SyncContext,
    session: ClientSession | None,
) -> None:
    """Save a write under the tap's idempotency key. Raises RowChanged."""
    token = command_key.set(tap_command_id(tap, sync))
    try:
        if not sync.store.attendance.write([update], session):
            raise RowChanged
    finally:
        command_key.reset(token)


VisitOutcomes = tuple[Outcome, Outcome | None]


def apply_offline_visit(
    visit: Visit,
    row: SignUp,
    sync: SyncContext,
    deadline_error: Refusal | None,
    session: ClientSession | None,
) -> VisitOutcomes | None:
    """Return the outcomes of the visit's taps, or None if the sign-up changed and must be reread.

    ``deadline_error`` is set after the sync deadline, when new records are refused.
    """
    try:
        if visit.tap.action == "out":
            return apply_offline_check_out(
                visit.tap, visit.at, row, sync, deadline_error, session
            ), None
        return _check_in(visit, row, sync, deadline_error, session)
    except RowChanged:
        return None
    except Refusal as error:
        return refused_outcome(error), refused_outcome(error) if visit.out else None


def _check_in(
    visit: Visit,
    row: SignUp,
    sync: SyncContext,
    deadline_error: Refusal | None,
    session: ClientSession | None,
) -> VisitOutcomes:
    """Apply a check-in and its check-out, if any.

    A new pair is saved in one write, so both taps succeed or fail together. If she is already
    checked in, the check-out is applied alone and has its own outcome.
    """
    existing = previous_outcome(visit.tap, row, sync) or _outcome_if_checked_in(visit, row)
    if existing is None:
        _validate_check_in(visit.at, row, sync, deadline_error, session)
        entry = _build_check_in(visit, row, sync)
        if visit.out is None:
            save_tap(entry, visit.tap, sync, session)
            return Outcome("done", serialise_check_in(row, entry.opened)), None
        assert visit.left_at is not None  # noqa: S101 (set together with visit.out)
        # Called only for the errors that it raises.
        may_check_out({**row, "open": entry.opened}, visit.left_at)
        interval = close_interval(entry.opened, visit.left_at, OFFLINE, sync.recorder)
        save_tap(
            IntervalUpdate(row, entry, interval, sync.now, tap_command_id(visit.out, sync)),
            visit.tap,
            sync,
            session,
        )
        outcome = Outcome("done", serialise_interval(row, interval))
        return outcome, outcome
    if visit.out is None or visit.left_at is None:
        return existing, None
    try:
        return existing, apply_offline_check_out(
            visit.out, visit.left_at, row, sync, deadline_error, session
        )
    except Refusal as error:
        return existing, refused_outcome(error)


def _validate_check_in(
    at: datetime,
    row: SignUp,
    sync: SyncContext,
    deadline_error: Refusal | None,
    session: ClientSession | None,
) -> None:
    """Validate as for a roll call at ``at``. Also raises LaterRecord, DatedAfterDeath."""
    check_not_own_attendance(sync.recorder, row["volunteer_id"])
    if deadline_error:
        raise deadline_error
    check_within_lifetime(row, at, sync.store, sync.rules.zone, session)
    if any(interval["check_out_at"] > at for interval in row["intervals"]):
        raise LaterRecord()
    check_in_count = None
    day = sync.rules.day(at)
    if session:  # there is one only if the daily limit spans several shifts
        volunteer_ids = [row["volunteer_id"]]
        check_in_count = sync.store.attendance.lock_and_count_check_ins(
            sync.activity_id, volunteer_ids, day, session
        )[volunteer_ids[0]]
    # The volunteer may have been marked absent only because this tap had not arrived yet.
    effective_row: SignUp = {**row, "status": "accepted"} if row["status"] == "no_show" else row
    if error := check_in_refusal(effective_row, at, sync.rules, pairs=check_in_count):
        raise error


def _build_check_in(visit: Visit, row: SignUp, sync: SyncContext) -> CheckInUpdate:
    command = tap_command_id(visit.tap, sync)
    is_absent = row["status"] == "no_show"
    return CheckInUpdate(
        sign_up_id=row["_id"],
        opened=new_check_in(command, visit.at, OFFLINE, sync.recorder),
        day=sync.rules.day(visit.at),
        pairs_a_day=sync.rules.pairs_a_day,  # the daily limit on check-ins
        marks=(OFFLINE, "walk_in") if visit.tap.walk_in else (OFFLINE,),
        command=command,
        offline=True,
        reinstatement=Change(row, {"status": "accepted"}, sync.now) if is_absent else None,
    )


def _outcome_if_checked_in(visit: Visit, row: SignUp) -> Outcome | None:
    """Return a "repeated" outcome if the volunteer is already checked in."""
    return Outcome("repeated", serialise_check_in(row, row["open"])) if row["open"] else None
