"""Roll call: an organiser checks up to 500 people in or out with one bulk write.

Each entry has its own outcome. One that is already recorded is reported as "repeated", so retries
and concurrent self check-ins create no duplicates. Organisers cannot record their own attendance.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import sign_up_rules
from services.activities.domain.attendance import (
    check_not_own_attendance,
    close_interval,
    new_check_in,
)
from services.activities.domain.check_in_rules import CheckInRules, shares_a_day
from services.activities.domain.records import CheckInView, SignUp, required
from services.activities.domain.roll import (
    NoSuchVolunteer,
    Outcome,
    RollCallEntry,
    duplicate_outcome,
    needs_write,
    refused_outcome,
)
from services.activities.operations.permissions import get_managed_activity_by_shift
from services.activities.operations.presence.check_in import serialise_check_in
from services.activities.operations.presence.check_out import (
    build_check_out,
    serialise_interval,
    serialise_latest_attendance,
)
from services.activities.operations.presence.prove_presence import get_check_in_rules
from services.activities.operations.sign_ups.sign_up import SignUpRequest, sign_up
from services.activities.store import Store
from services.activities.store.moves import CheckInUpdate, CheckOutUpdate
from shared.auth import Identity
from shared.ids import id_from, new_id
from shared.refusal import Refusal
from shared.storage.mongo import Busy
from shared.storage.repeats import is_retry

_ATTEMPTS = 3
_NO_SIGN_UP_NEEDED = ("accepted", "no_show", "cancelled")
AttendanceWrites = dict[str, CheckInUpdate | CheckOutUpdate]


@dataclass(frozen=True, slots=True)
class Roll:
    """A roll call request: the shift, one entry per volunteer (``calls``) and the organiser."""

    shift_id: str
    calls: Sequence[RollCallEntry]
    by: Identity


def call_roll(roll: Roll, *, context: Context) -> list[Outcome]:
    """Return one outcome per entry, in order. Raises NoSuchShift, OutOfScope, Busy."""
    activity = get_managed_activity_by_shift(roll.shift_id, roll.by, context.store)
    resolved_ids = resolve_roll_call(roll.shift_id, roll.calls, roll.by, context=context)
    rules, early = (
        get_check_in_rules(context.settings),
        timedelta(minutes=context.settings.check_in_opens_minutes),
    )
    processor = _RollCallProcessor(
        context.store, activity["_id"], roll.shift_id, roll.by.volunteer_id, context.clock(), rules
    )
    if shares_a_day(roll.shift_id, activity["shifts"], early, rules):
        return context.store.transaction(
            lambda session: processor.apply(roll.calls, resolved_ids, session)
        )
    return processor.apply(roll.calls, resolved_ids, None)


@dataclass(slots=True)
class _RollCallProcessor:
    """A processor that applies a roll call to sign-ups, retrying after concurrent changes."""

    store: Store
    activity_id: str
    shift_id: str
    recorder: str
    now: datetime
    rules: CheckInRules

    def apply(
        self,
        calls: Sequence[RollCallEntry],
        resolved_ids: Sequence[str | Refusal],
        session: ClientSession | None,
    ) -> list[Outcome]:
        """Apply the entries. With a session, the daily check-in limit spans all shifts."""
        written: set[str] = set()  # attendance ids from earlier attempts, reported as "done"
        for _ in range(_ATTEMPTS):
            writes: AttendanceWrites = {}
            outcomes = self._plan_writes(calls, resolved_ids, writes, written, session)
            if not writes or self.store.attendance.write(list(writes.values()), session):
                return outcomes
            written |= {
                outcome.attendance["attendance_id"] for outcome in outcomes if outcome.attendance
            }
        raise Busy(seconds=1)

    def _plan_writes(
        self,
        calls: Sequence[RollCallEntry],
        resolved_ids: Sequence[str | Refusal],
        writes: AttendanceWrites,
        written: set[str],
        session: ClientSession | None,
    ) -> list[Outcome]:
        ids = [resolved_id for resolved_id in resolved_ids if isinstance(resolved_id, str)]
        rows = self.store.attendance.get_many_in_shift(self.shift_id, ids, session)
        check_in_counts = self._count_check_ins(rows, session)
        first: dict[str, tuple[str, Outcome]] = {}
        outcomes = []
        for call, resolved_id in zip(calls, resolved_ids, strict=True):
            if isinstance(resolved_id, Refusal):
                outcomes.append(refused_outcome(resolved_id))
            elif resolved_id in first:
                action, before = first[resolved_id]
                outcomes.append(duplicate_outcome(before, action == call.action))
            else:
                outcome = self._process_entry(
                    call, rows.get(resolved_id), writes, check_in_counts, written
                )
                first[resolved_id] = (call.action, outcome)
                outcomes.append(outcome)
        return outcomes

    def _count_check_ins(
        self, rows: dict[str, SignUp], session: ClientSession | None
    ) -> dict[str, int] | None:
        if session is None:
            return None
        people, day = [row["volunteer_id"] for row in rows.values()], self.rules.day(self.now)
        return dict(
            self.store.attendance.lock_and_count_check_ins(self.activity_id, people, day, session)
        )

    def _process_entry(
        self,
        call: RollCallEntry,
        row: SignUp | None,
        writes: AttendanceWrites,
        check_in_counts: dict[str, int] | None,
        written: set[str],
    ) -> Outcome:
        if row and is_retry(row) and (row["open"] or row["intervals"]):
            return Outcome("done", serialise_latest_attendance(row))
        check_in_count = (
            check_in_counts.get(row["volunteer_id"], 0)
            if row and check_in_counts is not None
            else None
        )
        try:
            is_new = needs_write(
                call.action, row, self.recorder, self.now, self.rules, check_in_count
            )
        except Refusal as error:
            return refused_outcome(error)
        assert row is not None  # noqa: S101 (needs_write refuses a missing row)
        if is_new:
            write = self._build_write(call, row)
            writes[row["_id"]] = write
            return Outcome("done", _serialise_write(row, write))
        attendance = required(serialise_latest_attendance(row))
        return Outcome("done" if attendance["attendance_id"] in written else "repeated", attendance)

    def _build_write(self, call: RollCallEntry, row: SignUp) -> CheckInUpdate | CheckOutUpdate:
        if call.action == "out":
            interval = close_interval(required(row["open"]), self.now, call.method, self.recorder)
            return build_check_out(row, interval, self.now)
        opened = new_check_in(new_id(), self.now, call.method, self.recorder)
        marks = ("walk_in",) if call.walk_in else ()
        day = self.rules.day(self.now)
        return CheckInUpdate(row["_id"], opened, day, self.rules.pairs_a_day, marks=marks)


def _serialise_write(row: SignUp, write: CheckInUpdate | CheckOutUpdate) -> CheckInView:
    return (
        serialise_check_in(row, write.opened)
        if isinstance(write, CheckInUpdate)
        else serialise_interval(row, write.interval)
    )


def resolve_roll_call(
    shift_id: str, calls: Sequence[RollCallEntry], by: Identity, *, context: Context
) -> list[str | Refusal]:
    """Return a sign-up id or an error for each entry."""
    numbers = [call.number for call in calls if call.number]
    ids_by_number = context.store.attendance.volunteer_ids_by_number(numbers) if numbers else {}
    resolved: list[str | Refusal] = []
    for call in calls:
        volunteer_id = call.volunteer_id or ids_by_number.get(call.number or "")
        if call.sign_up_id:
            resolved.append(call.sign_up_id)
        elif volunteer_id:
            resolved.append(id_from(shift_id, volunteer_id))
        else:
            resolved.append(NoSuchVolunteer(field="number", number=call.number))
    walk_ins = [index for index, call in enumerate(calls) if call.walk_in and call.action == "in"]
    rows = (
        context.store.attendance.get_many_in_shift(
            shift_id, (str(resolved[index]) for index in walk_ins)
        )
        if walk_ins
        else {}
    )
    for index in walk_ins:
        row = rows.get(str(resolved[index]))
        volunteer_id = calls[index].volunteer_id or ids_by_number.get(calls[index].number or "")
        if volunteer_id and (row is None or row["status"] not in _NO_SIGN_UP_NEEDED):
            try:
                _sign_up_walk_in(shift_id, calls[index], volunteer_id, by, context)
            except sign_up_rules.AlreadySignedUp:  # promoted or added by a concurrent request
                continue
            except Refusal as error:
                resolved[index] = error
    return resolved


def _sign_up_walk_in(
    shift_id: str, call: RollCallEntry, volunteer_id: str, by: Identity, context: Context
) -> None:
    """Sign a walk-in up. Raises OwnAttendance and the refusals of sign_up."""
    check_not_own_attendance(by.volunteer_id, volunteer_id)
    message = SignUpRequest(
        shift_id=shift_id,
        volunteer_id=volunteer_id,
        role_id=call.role_id,
        signed_up_by=by.volunteer_id,
        walk_in=True,
        over_places=call.over_places,
        came_at=call.came_at,
    )
    sign_up(message, context=context)
