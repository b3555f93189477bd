"""Store the check-ins and check-outs that a volunteer's scan or typed code stands for.

attendance/domain/scans.py works out the scan's readings, and has examples. A reading with one
ordinary move goes to ``check_in`` or ``check_out``. Any other, such as leaving one shift and
entering the next, is one transaction.

The first reading is the default. ``flag_unanswered`` shows the organiser the sign-ups whose hours
depend on a missing answer.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.domain import scans
from services.activities.core.attendance.domain.check_in_rules import (
    NotSignedUp,
    PairsUsed,
    lockout_refusal,
    own_code_refusal,
)
from services.activities.core.attendance.domain.records import CheckInView
from services.activities.core.attendance.domain.scan_answers import (
    ChoiceNotOffered,
    list_at_stake,
    list_choices,
    pick_reading,
)
from services.activities.core.attendance.domain.scan_readings import (
    ACTIONS,
    Action,
    Move,
    Scan,
    ScanChoice,
    ScanReading,
)
from services.activities.core.attendance.domain.tickets import DoorTicket
from services.activities.core.attendance.operations.after_shift import build_lapse
from services.activities.core.attendance.operations.check_in import (
    build_device_data,
    check_in,
    serialise_check_in,
)
from services.activities.core.attendance.operations.check_out import (
    build_check_out,
    check_out,
    serialise_interval,
)
from services.activities.core.attendance.operations.codes import choose_shift
from services.activities.core.attendance.operations.digit_search import find_shift_by_digits
from services.activities.core.attendance.operations.proofs import (
    PresenceClaim,
    Proof,
    get_check_in_codes,
    get_check_in_rules,
    prove_presence,
)
from services.activities.core.attendance.store.updates import CheckInUpdate, HoldUpdate
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.intervals import (
    with_counted_start,
    with_latest_end,
)
from services.activities.core.sign_ups.domain.records import SignUp
from shared.ids import id_from
from shared.refusal import Conflict, Refusal
from shared.storage.repeats import is_retry


class ScanOvertaken(Conflict):
    """Raised when the attendance changed between reading a scan and recording it."""

    zh = "考勤记录刚有变动，请重新扫码。"
    en = "Your attendance has just changed. Please scan again."


class ScanResult(NamedTuple):
    """The sign-up that a shift's code was used for.

    If the volunteer must still choose a reading, ``token`` leads to the question at /c/<token>.
    """

    sign_up_id: str
    token: str | None = None


def record_reading(
    reading: ScanReading, scan: Scan, claim: PresenceClaim, *, is_presumed: bool, context: Context
) -> datetime:
    """Record a reading of a proven claim, and return the time of its check-in or check-out.

    An answer can replace a check-in that ``is_presumed``. Raises ScanOvertaken and the errors of
    check_in and check_out.
    """
    proof = required(claim.proof)
    if reading.is_plain and reading.row["shift_id"] == proof.shift_id:
        if reading.action == "out":
            if proof.at_kiosk and _check_out_as_read(reading, proof, context):
                return reading.at
            return check_out(claim, context=context)["check_out_at"]
        # ``check_in`` cannot mark a check-in as presumed, so that case takes the transaction below.
        if not is_presumed:
            return check_in(claim, context=context)["check_in_at"]
    if proof.by_code:
        # A reading can touch other shifts than the scanned one. She may have displayed their code.
        for move in reading.moves:
            if error := own_code_refusal(move.row):
                raise error
        # Their witness is whoever displayed the scanned one.
        scanned = next(row for row in scan.rows if row["shift_id"] == proof.shift_id)
        proof = replace(proof, witness_ids=proof.list_witnesses(scanned, scan.now))
    if reading.moves:
        ends = (move.row["end"] for move in reading.moves if move.kind in ("bridge", "hold"))
        bridge_end = next(ends, None)
        recorder = _Recorder(scan, claim, proof, is_presumed, bridge_end, context)
        context.store.transaction(lambda session: recorder.apply(reading.moves, session))
    return reading.at


def _check_out_as_read(reading: ScanReading, proof: Proof, context: Context) -> bool:
    """Check out without reading the sign-up again. Return False if it has changed."""
    interval = proof.close_check_in(reading.row, reading.at)
    update = build_check_out(reading.row, interval, reading.at, *proof.marks)
    return context.store.attendance.write([update])


@dataclass(frozen=True, slots=True)
class _Recorder:
    """The writer of one reading's moves.

    ``bridge_end`` is the end of the shift that the volunteer is finishing while she checks in to
    the next. The new check-in counts from then.
    """

    scan: Scan
    claim: PresenceClaim
    proof: Proof
    is_presumed: bool
    bridge_end: datetime | None
    context: Context

    def apply(self, moves: Sequence[Move], session: ClientSession) -> None:
        """Write the moves in order. Raises ScanOvertaken if a sign-up changed since the scan."""
        expected = {row["_id"]: _get_state(row) for row in self.scan.rows}
        for move in moves:
            row = self.context.store.sign_ups.get(move.row["_id"], session)
            if row is None:
                raise ScanOvertaken()
            # Compare a sign-up only before its first move, because that move changes it.
            state_at_scan = expected.pop(row["_id"], None)
            if state_at_scan is not None and state_at_scan != _get_state(row):
                raise ScanOvertaken()
            if not self._write(move._replace(row=row), session):
                raise ScanOvertaken()

    def _write(self, move: Move, session: ClientSession) -> bool:
        store = self.context.store
        scan = self.scan
        row = move.row
        if move.kind == "retract":
            opened = required(row["open"])
            # ``day`` is the date whose check-in count is lowered. A bridge was never counted.
            day = None if opened.get("is_bridge") else scan.rules.day(opened["at"])
            return store.on_site.undo_check_in(row, day, scan.now, session)
        if move.kind == "lapse":
            lapse = build_lapse(row, [*scan.rows, *scan.elsewhere], scan.now)
            return store.attendance.write([lapse], session)
        if move.kind == "hold":
            return store.attendance.write([HoldUpdate(row, move.at, self.proof.method)], session)
        if move.kind == "out":
            interval = self.proof.close_check_in(row, move.at)
            update = build_check_out(row, interval, scan.now, *self.proof.marks)
            return store.attendance.write([update], session)
        # All other moves are check-ins. Their daily limit spans the activity's shifts.
        entry = self._build_check_in(move)
        counts = store.attendance.lock_and_count_check_ins(
            row["activity_id"], [row["volunteer_id"]], entry.day, session
        )
        if entry.is_counted and counts[row["volunteer_id"]] >= entry.pairs_a_day:
            raise PairsUsed(limit=entry.pairs_a_day)
        return store.attendance.write([entry], session)

    def _build_check_in(self, move: Move) -> CheckInUpdate:
        opened = self.proof.open_check_in(move.at)
        opened = {**opened, **build_device_data(self.claim, self.proof, self.context.settings)}
        opened["scanned_at"] = self.scan.now
        if move.kind == "bridge":
            opened["is_bridge"] = True
        elif self.bridge_end and move.kind != "stayed":
            opened = with_counted_start(opened, self.bridge_end)
        if self.is_presumed:
            opened["is_presumed"] = True
        if move.kind == "unsure" and (self.is_presumed or self.bridge_end):
            # Without a check-out, this attendance ends when it began, and earns nothing.
            opened = with_latest_end(opened, move.at)
        return CheckInUpdate(
            move.row["_id"],
            opened,
            self.scan.rules.day(move.at),
            self.scan.rules.pairs_a_day,
            marks=self.proof.marks + (("stayed_on",) if move.kind == "stayed" else ()),
            is_counted=move.kind not in ("resume", "bridge"),
        )


def _get_state(row: SignUp) -> tuple[object, ...]:
    return row["status"], row["start"], row["end"], row["open"], len(row["intervals"])


def find_retried(rows: Sequence[SignUp]) -> SignUp | None:
    """Return the sign-up to show if this request is a retry of one that was already recorded.

    If that request changed several, prefer the one that she is checked in to, then the latest.
    """
    written = [row for row in rows if is_retry(row) and (row["open"] or row["intervals"])]
    return max(written, key=lambda row: (bool(row["open"]), row["start"]), default=None)


def scan_shift_code(shift_id: str, rows: Sequence[SignUp], context: Context) -> Scan:
    """Build the Scan of a shift's code, dividing her sign-ups into this site's and the others.

    If she may not use this code now, none counts as at the site, so the scan has no readings.
    """
    now = context.clock()
    rules = get_check_in_rules(context.settings)
    for named in rows:
        is_usable = scans.accepts_code(named, now) and not own_code_refusal(named)
        if named["shift_id"] == shift_id and is_usable:
            here = [row for row in rows if scans.is_same_site(named, row)]
            return Scan(now, rules, here, [row for row in rows if row not in here], shift_id)
    return Scan(now, rules, [], rows, shift_id)


def record_choice(
    claim: PresenceClaim, action: Action, choice: ScanChoice, *, context: Context
) -> CheckInView:
    """Record the reading of a shift's code that the volunteer chose, and return the attendance.

    Raises ChoiceNotOffered and the errors of prove_presence and record_reading.
    """
    now = context.clock()
    store = context.store
    rows = store.sign_ups.list_around([claim.volunteer_id], now, now)
    row = find_retried(rows)
    if row is None:
        if ACTIONS[choice] != action or claim.phone:
            raise ChoiceNotOffered(field="choice")
        proof = prove_presence(claim, now, context=context)
        _check_can_use_code(claim.volunteer_id, proof, context)
        scan = scan_shift_code(proof.shift_id, rows, context)
        readings = scans.read_scan(scan)
        reading = pick_reading(readings, choice)
        proven = replace(claim, proof=proof)
        record_reading(reading, scan, proven, is_presumed=False, context=context)
        store.attendance.flag_unanswered(list_at_stake(readings), is_unanswered=False)
        row = required(store.sign_ups.get(reading.row["_id"]))
    if action == "in" and row["open"]:
        return serialise_check_in(row, row["open"])
    return serialise_interval(row, row["intervals"][-1])


def _check_can_use_code(volunteer_id: str, proof: Proof, context: Context) -> None:
    """Refuse a right code as a wrong one would be refused, so that a guess reveals nothing."""
    row = context.store.sign_ups.get(id_from(proof.shift_id, volunteer_id))
    if row is None:
        raise NotSignedUp()
    rules = get_check_in_rules(context.settings)
    lockout = lockout_refusal(row, context.clock(), rules) if proof.by_digits else None
    if error := lockout or own_code_refusal(row):
        raise error


def record_explicit(claim: PresenceClaim, action: Action, *, context: Context) -> CheckInView:
    """Check in to the claim's own shift, or out of it."""
    return check_in(claim, context=context) if action == "in" else check_out(claim, context=context)


def record_digits(
    claim: PresenceClaim, action: Action, *, context: Context
) -> ScanResult | DoorTicket:
    """Record what typed digits mean, if it agrees with the button pressed; otherwise ask.

    If they belong to a shift in which she has no place, return the ticket for joining it. Raises
    the errors of choose_shift, find_shift_by_digits, prove_presence and record_reading.
    """
    now = context.clock()
    rows = context.store.sign_ups.list_around([claim.volunteer_id], now, now)
    if retried := find_retried(rows):
        return ScanResult(retried["_id"])
    digits = required(claim.digits)
    named = choose_shift(rows, digits, context=context)
    if named is None:
        due = [row for row in rows if scans.accepts_code(row, now)]
        try:
            return find_shift_by_digits(digits, claim.volunteer_id, context=context)
        except Refusal:
            if not due:
                raise
        named = due[-1]  # ``prove_presence`` counts the failed attempt against her latest shift
    proof = prove_presence(replace(claim, shift_id=named["shift_id"]), now, context=context)
    claim = replace(claim, proof=proof)
    scan = scan_shift_code(proof.shift_id, rows, context)
    readings = scans.read_scan(scan)
    must_ask = bool(list_choices(readings))
    # The button can select the default reading. "Check in" can also mean "continue".
    agreeing = [
        reading
        for reading in readings
        if reading.action == action and (reading is readings[0] or reading.choice == "continue")
    ]
    if agreeing:
        named = agreeing[0].row
        must_ask = must_ask and agreeing[0].choice != "continue"
        record_reading(agreeing[0], scan, claim, is_presumed=must_ask, context=context)
    elif must_ask or (readings and any(row["open"] for row in scan.elsewhere)):
        # Record nothing yet. The scan page shows her what the code would do.
        must_ask = True
    else:
        # There is nothing to ask. Do what the button says, which raises the fitting error if it is
        # not possible.
        record_explicit(claim, action, context=context)
    context.store.attendance.flag_unanswered(list_at_stake(readings), is_unanswered=must_ask)
    if not must_ask:
        return ScanResult(named["_id"])
    codes = get_check_in_codes(context.settings)
    code = codes.at(proof.shift_id, now, shared_day=proof.shared_day)
    return ScanResult(named["_id"], codes.token(code))
