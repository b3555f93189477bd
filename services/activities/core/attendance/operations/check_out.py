"""Check a volunteer out, closing the interval and storing its outbox event in one write.

Concurrent check-outs share the read and the round trip of their writes.

``batches.submit`` returns this request's result from the batch, or raises its error. A ``Call`` is
one request's ``item`` with its context. ``call.run`` uses that context, so that ``is_retry`` sees
that request's idempotency key.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from services.activities.context import Context
from services.activities.core.attendance.domain.check_in_rules import (
    NotSignedUp,
    lockout_refusal,
    own_code_refusal,
)
from services.activities.core.attendance.domain.codes import CodeExpired
from services.activities.core.attendance.domain.records import CheckInView, CheckOutView
from services.activities.core.attendance.operations.check_in import serialise_check_in
from services.activities.core.attendance.operations.proofs import (
    PresenceClaim,
    Proof,
    get_check_in_rules,
    prove_presence,
)
from services.activities.core.attendance.store.updates import CheckOutUpdate
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.intervals import (
    may_check_out,
)
from services.activities.core.sign_ups.domain.records import Interval, SignUp
from services.activities.core.sign_ups.store.changes import attendance_event
from shared.ids import id_from
from shared.refusal import Refusal
from shared.storage.batching import Call
from shared.storage.mongo import Busy
from shared.storage.repeats import is_retry

_ATTEMPTS = 3


@dataclass(frozen=True, slots=True)
class _Departure:
    sign_up_id: str
    proof: Proof
    at: datetime
    scanned_at: datetime | None


def check_out(
    claim: PresenceClaim, *, scanned_at: datetime | None = None, context: Context
) -> CheckOutView:
    """Check the volunteer out and return the closed interval.

    A retry returns the same result, even after the code expires if it has an idempotency key.
    ``scanned_at`` is the time of an earlier scan that proves the claim. The interval ends then.

    Raises the errors of prove_presence, and NotSignedUp, NotCheckedIn, CheckOutForgotten, OwnCode,
    TooManyTries, Busy.
    """
    try:
        return _check_out(claim, scanned_at, context)
    except Refusal:
        # A retry may be refused, as for an expired code, although its first attempt succeeded.
        if row := context.store.sign_ups.get_by_current_command(claim.volunteer_id):
            return serialise_interval(row, row["intervals"][-1])
        raise


def _check_out(claim: PresenceClaim, scanned_at: datetime | None, context: Context) -> CheckOutView:
    now = context.clock()
    proof = prove_presence(claim, now, context=context)
    departure = _Departure(id_from(proof.shift_id, claim.volunteer_id), proof, now, scanned_at)
    process = partial(_check_out_batch, context=context)
    for _ in range(_ATTEMPTS):
        if view := context.store.batches.submit("check-out", departure, process):
            return view
    raise Busy(seconds=1)


def _check_out_batch(
    calls: Sequence[Call[_Departure]], *, context: Context
) -> list[CheckOutView | Exception | None]:
    """Return each caller's closed interval or error, or None if the sign-up changed meanwhile."""
    rows = context.store.sign_ups.get_many(call.item.sign_up_id for call in calls)
    outcomes: list[CheckOutView | Exception | None] = []
    writes: dict[int, Call[CheckOutUpdate]] = {}
    for index, call in enumerate(calls):
        try:
            decision = call.run(_decide, call.item, rows.get(call.item.sign_up_id), context)
        except Exception as error:
            outcomes.append(error)
            continue
        if isinstance(decision, CheckOutUpdate):
            writes[index] = Call(decision, call.context)
            # Assume that the write will succeed. If it does not, this is replaced below.
            decision = serialise_interval(decision.row, decision.interval)
        outcomes.append(decision)
    if writes and not context.store.attendance.check_out(list(writes.values())):
        # At least one write did not match. Read the sign-ups again to learn which.
        rows = context.store.sign_ups.get_many(write.item.sign_up_id for write in writes.values())
        for index, write in writes.items():
            outcomes[index] = _find_closed(write.item, rows.get(write.item.sign_up_id))
    return outcomes


def _decide(
    departure: _Departure, row: SignUp | None, context: Context
) -> CheckOutUpdate | CheckOutView:
    """Return the write that checks the volunteer out, or the result of an earlier check-out."""
    proof = departure.proof
    now = departure.at
    if row is None:
        raise NotSignedUp()
    if proof.by_digits and (
        error := lockout_refusal(row, now, get_check_in_rules(context.settings))
    ):
        raise error
    # A retry or a second tap gets the interval that is already stored.
    if is_retry(row) or not may_check_out(row, now):
        return serialise_interval(row, row["intervals"][-1])
    return _build_self_check_out(row, departure)


def _find_closed(write: CheckOutUpdate, row: SignUp | None) -> CheckOutView | None:
    """Return the write's result if the sign-up has it: MongoDB does not say which write matched."""
    if row is None:
        return None
    for interval in row["intervals"]:
        # Test for a subset, because the stored interval may already have its credited minutes.
        if write.interval.items() <= interval.items():
            return serialise_interval(write.row, write.interval)
    return None


def _build_self_check_out(row: SignUp, departure: _Departure) -> CheckOutUpdate:
    proof = departure.proof
    now = departure.at
    if proof.by_code and (error := own_code_refusal(row)):
        raise error
    if departure.scanned_at and departure.scanned_at < required(row["open"])["at"]:
        raise CodeExpired()  # she has checked in again since that scan
    interval = proof.close_check_in(row, departure.scanned_at or now)
    return build_check_out(row, interval, now, *(proof.marks if proof.at_kiosk else ()))


def build_check_out(row: SignUp, interval: Interval, now: datetime, *marks: str) -> CheckOutUpdate:
    """Build the write that closes a sign-up's open interval, including its event."""
    return CheckOutUpdate(row, interval, attendance_event(row, interval, now), marks)


def serialise_interval(row: SignUp, interval: Interval) -> CheckOutView:
    """Serialise a closed interval for the volunteer or organiser."""
    return {
        "sign_up_id": row["_id"],
        "shift_id": row["shift_id"],
        "attendance_id": interval["attendance_id"],
        "check_in_at": interval["check_in_at"],
        "check_out_at": interval["check_out_at"],
        "checked_in_by": interval["checked_in_by"],
        "checked_out_by": interval["checked_out_by"],
        "void": interval["void"],
        "revision": interval["revision"],
    }


def serialise_latest_attendance(row: SignUp) -> CheckInView | None:
    """Serialise the open check-in, or else the last interval, if there is one."""
    if row["open"]:
        return serialise_check_in(row, row["open"])
    return serialise_interval(row, row["intervals"][-1]) if row["intervals"] else None
