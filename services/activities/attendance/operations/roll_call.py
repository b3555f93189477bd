"""Roll call: check up to 500 people in or out in one write, or undo an entry.

Each entry has its own outcome. One that is already recorded is reported as "repeated", so retries
and concurrent self check-ins create no duplicates. Organisers cannot record their own attendance.

Only the last action can be undone. A check-in has published no event, so it is simply removed. For
a check-out, the interval is voided and the check-in reopened at its original time. A later
automatic check-out is capped at the undone one's time, so undoing never adds minutes.

A search for a walk-in is recorded in the access log, and in those of the people found.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from services.activities.attendance.domain.check_in_rules import (
    CheckInRules,
    shares_a_day,
)
from services.activities.attendance.domain.records import CheckInView
from services.activities.attendance.domain.roll_call import (
    NoSuchVolunteer,
    NothingToUndo,
    Outcome,
    RollCallEntry,
    VolunteerOutOfScope,
    duplicate_outcome,
    needs_write,
    refused_outcome,
    undoable_action,
    void_interval,
)
from services.activities.attendance.operations.check_in import serialise_check_in
from services.activities.attendance.operations.check_out import (
    build_check_out,
    serialise_interval,
    serialise_latest_attendance,
)
from services.activities.attendance.operations.proofs import get_check_in_rules
from services.activities.attendance.store.updates import CheckInUpdate, CheckOutUpdate
from services.activities.context import Context
from services.activities.programme.domain.records import Activity, required
from services.activities.programme.operations.permissions import (
    get_managed_activity_by_shift,
)
from services.activities.sign_ups.domain import rules
from services.activities.sign_ups.domain.intervals import (
    check_not_own_attendance,
    check_out_of,
    new_check_in,
    reopen_check_in,
)
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.operations.sign_up import sign_up
from services.activities.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.sign_ups.operations.whereabouts import get_managed_sign_up, log_look_up
from services.activities.store import Store
from shared.ids import id_from, new_id
from shared.parsing.identity_numbers import redact
from shared.refusal import Changed, Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Busy
from shared.storage.repeats import is_retry

_ATTEMPTS = 3
# A walk-in with one of these statuses is not signed up again. She has a place, or the check-in
# rules will say that the shift is over or cancelled.
_NO_SIGN_UP_NEEDED = ("accepted", "no_show", "cancelled")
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
        check_in_count = (
            check_in_counts.get(row["volunteer_id"], 0)
            if row and check_in_counts is not None
            else None
        )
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
        recorder = (self.by.volunteer_id, self.by.key_name)
        if call.action == "out":
            interval = check_out_of(row, self.now, call.method, *recorder)
            return build_check_out(row, interval, self.now)
        opened = new_check_in(new_id(), self.now, call.method, *recorder)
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
    """Return a sign-up id or an error for each entry, after signing up the walk-ins."""
    numbers = [call.number for call in calls if call.number]
    ids_by_number = _find_by_number(numbers, shift_id, by, context.store) if numbers else {}
    resolved: list[str | Refusal] = []
    volunteer_ids = [call.volunteer_id or ids_by_number.get(call.number or "") for call in calls]
    for call, volunteer_id in zip(calls, volunteer_ids, strict=True):
        if call.sign_up_id:
            resolved.append(call.sign_up_id)
        elif volunteer_id:
            resolved.append(id_from(shift_id, volunteer_id))
        elif by.key:  # an API key gets the same error for an unknown number as for an outsider
            resolved.append(VolunteerOutOfScope(field="number"))
        else:
            resolved.append(NoSuchVolunteer(field="number", number=call.number))
    walk_ins = [index for index, call in enumerate(calls) if call.walk_in and call.action == "in"]
    if not walk_ins:
        return resolved
    # An entry that is already an error gives a text that matches no sign-up. It has no volunteer id
    # either, so the loop skips it.
    walk_in_ids = [str(resolved[index]) for index in walk_ins]
    rows = context.store.attendance.get_many_in_shift(shift_id, walk_in_ids)
    for index in walk_ins:
        row = rows.get(str(resolved[index]))
        volunteer_id = volunteer_ids[index]
        if volunteer_id and (row is None or row["status"] not in _NO_SIGN_UP_NEEDED):
            try:
                _sign_up_walk_in(shift_id, calls[index], volunteer_id, by, context)
            except rules.AlreadySignedUp:  # promoted or added by a concurrent request
                continue
            except Refusal as error:
                resolved[index] = error.word_for_staff()
    return resolved


def _find_by_number(
    numbers: Sequence[str], shift_id: str, by: Identity, store: Store
) -> dict[str, str]:
    """Map numbers to volunteer ids. An API key finds only people in its scope or on the roster."""
    ids = store.attendance.volunteer_ids_by_number(numbers)
    if not by.key:
        return ids
    visible = set(store.sign_ups.volunteer_ids_for_shift(shift_id))
    people = store.people.get_many(list(ids.values())).values()
    visible |= {row["_id"] for row in people if not by.is_outside_key(row["organisation_path"])}
    return {number: person_id for number, person_id in ids.items() if person_id in visible}


def _sign_up_walk_in(
    shift_id: str, call: RollCallEntry, volunteer_id: str, by: Identity, context: Context
) -> None:
    """Sign a walk-in up. Raises OwnAttendance and the refusals of sign_up."""
    check_not_own_attendance(by.volunteer_id, volunteer_id)
    if by.key:
        person = context.store.people.get(volunteer_id)
        if person is None or by.is_outside_key(person["organisation_path"]):
            raise VolunteerOutOfScope(field="number" if call.number else "volunteer_id")
    message = SignUpRequest(
        shift_id=shift_id,
        volunteer_id=volunteer_id,
        role_id=call.role_id,
        organiser=by,
        walk_in=True,
        over_places=call.over_places,
        came_at=call.came_at,
    )
    try:
        sign_up(message, context=context)
    except rules.TimesOverlap:  # the caller learns that the volunteer is not free
        activity = get_managed_activity_by_shift(shift_id, by, context.store)
        log_search(shift_id, "", [volunteer_id], activity, by, context)
        raise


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
    # Undoing a check-in lowers that day's count. An empty ``day`` stands for undoing a check-out.
    day = (
        get_check_in_rules(context.settings).day(required(row["open"])["at"])
        if action == "in"
        else ""
    )
    saved = (
        context.store.on_site.undo_check_in(row, day, now)
        if day
        else _reopen(row, recorder, now, context.store)
    )
    if not saved:
        raise Changed()
    return row


def _reopen(row: SignUp, recorder: str, now: datetime, store: Store) -> bool:
    last = row["intervals"][-1]
    voided = void_interval(last, recorder, now)
    opened = reopen_check_in(last, new_id())
    return store.on_site.undo_check_out(row, voided, opened, now)


def log_search(
    shift_id: str,
    query: str,
    volunteer_ids: Sequence[str],
    activity: Activity,
    identity: Identity,
    context: Context,
) -> None:
    """Log a search for people to add to a shift. Call this before returning the results."""
    filters = {"shift_id": shift_id, "text": redact(query)}
    log_look_up(volunteer_ids, "walk_in", filters, activity, identity, context)
