"""Roll call: check up to 500 people in or out in one write.

Each entry has its own outcome. One that is already recorded is reported as "repeated", so retries
and concurrent self check-ins create no duplicates. Organisers cannot record their own attendance.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.domain.check_in_rules import (
    CheckInRules,
    shares_a_day,
)
from services.activities.core.attendance.domain.records import CheckInView
from services.activities.core.attendance.domain.roll_call import (
    Outcome,
    RollCallEntry,
    duplicate_outcome,
    needs_write,
    refused_outcome,
)
from services.activities.core.attendance.operations.check_in import serialise_check_in
from services.activities.core.attendance.operations.check_out import (
    build_check_out,
    serialise_interval,
    serialise_latest_attendance,
)
from services.activities.core.attendance.operations.proofs import get_check_in_rules
from services.activities.core.attendance.operations.walk_ins import resolve_roll_call
from services.activities.core.attendance.store.updates import CheckInUpdate, CheckOutUpdate
from services.activities.core.programme.domain.records import required
from services.activities.core.programme.operations import (
    get_managed_activity_by_shift,
)
from services.activities.core.sign_ups.domain.intervals import (
    check_out_of,
    new_check_in,
)
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.store import Store
from shared.ids import new_id
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Busy
from shared.storage.repeats import is_retry

_ATTEMPTS = 3
AttendanceWrites = dict[str, CheckInUpdate | CheckOutUpdate]  # by sign-up id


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
    rules = get_check_in_rules(context.settings)
    early = timedelta(minutes=context.settings.check_in_opens_minutes)
    processor = _RollCallProcessor(
        context.store, activity["_id"], roll.shift_id, roll.by, context.clock(), rules
    )
    # The daily check-in limit covers the whole activity. With another shift on the same day, it
    # spans several sign-ups, and so needs a transaction.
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
    by: Identity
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
            outcomes = self._prepare_writes(calls, resolved_ids, writes, written, session)
            if not writes or self.store.attendance.write(list(writes.values()), session):
                return outcomes
            # Some write did not match, but the others are stored. Start again from fresh sign-ups.
            written |= {
                outcome.attendance["attendance_id"] for outcome in outcomes if outcome.attendance
            }
        raise Busy(seconds=1)

    def _prepare_writes(
        self,
        calls: Sequence[RollCallEntry],
        resolved_ids: Sequence[str | Refusal],
        writes: AttendanceWrites,
        written: set[str],
        session: ClientSession | None,
    ) -> list[Outcome]:
        """Return each entry's outcome, and add the updates that they need to ``writes``."""
        ids = [resolved_id for resolved_id in resolved_ids if isinstance(resolved_id, str)]
        rows = self.store.attendance.get_many_in_shift(self.shift_id, ids, session)
        check_in_counts = self._count_check_ins(rows, session)
        # The action and outcome of each sign-up's first entry, for people who are listed twice.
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
        people = [row["volunteer_id"] for row in rows.values()]
        day = self.rules.day(self.now)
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
        check_in_count = None
        if row and check_in_counts is not None:
            check_in_count = check_in_counts.get(row["volunteer_id"], 0)
        try:
            is_new = needs_write(
                call.action, row, self.by.volunteer_id, self.now, self.rules, check_in_count
            )
        except Refusal as error:
            return refused_outcome(error.word_for_staff())
        assert row is not None  # noqa: S101 (needs_write refuses a missing row)
        if is_new:
            write = self._build_write(call, row)
            writes[row["_id"]] = write
            return Outcome("done", _serialise_write(row, write))
        attendance = required(serialise_latest_attendance(row))
        return Outcome("done" if attendance["attendance_id"] in written else "repeated", attendance)

    def _build_write(self, call: RollCallEntry, row: SignUp) -> CheckInUpdate | CheckOutUpdate:
        recorder_id = self.by.volunteer_id
        if call.action == "out":
            interval = check_out_of(row, self.now, call.method, recorder_id, self.by.key_name)
            return build_check_out(row, interval, self.now)
        opened = new_check_in(new_id(), self.now, call.method, recorder_id, self.by.key_name)
        flags = ("walk_in",) if call.walk_in else ()
        day = self.rules.day(self.now)
        return CheckInUpdate(row["_id"], opened, day, self.rules.pairs_a_day, marks=flags)


def _serialise_write(row: SignUp, write: CheckInUpdate | CheckOutUpdate) -> CheckInView:
    return (
        serialise_check_in(row, write.opened)
        if isinstance(write, CheckInUpdate)
        else serialise_interval(row, write.interval)
    )
