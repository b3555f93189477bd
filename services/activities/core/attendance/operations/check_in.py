"""Check a volunteer in with one conditional write.

Large events check in thousands within minutes, so the normal path verifies the code in memory and
puts every rule in the write's filter. The sign-up is read only to explain a refusal.

``pairs_a_day`` is the daily check-in limit. The "command" is the request's idempotency id, which
the write stores in the sign-up.
"""

from datetime import datetime
from hashlib import blake2b

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.domain.check_in_rules import (
    check_in_refusal,
    lockout_refusal,
    own_code_refusal,
)
from services.activities.core.attendance.domain.records import CheckInView
from services.activities.core.attendance.operations.proofs import (
    PresenceClaim,
    Proof,
    get_check_in_rules,
    prove_presence,
)
from services.activities.core.attendance.store.updates import CheckInUpdate
from services.activities.core.sign_ups.domain.intervals import check_in_from_interval
from services.activities.core.sign_ups.domain.records import DeviceData, OpenCheckIn, SignUp
from services.activities.settings import ActivitySettings
from services.activities.store import Store
from shared.context import command_key
from shared.ids import id_from
from shared.refusal import Refusal
from shared.storage.mongo import Busy

_ATTEMPTS = 3


def check_in(claim: PresenceClaim, *, context: Context) -> CheckInView:
    """Check the volunteer in and return the open attendance.

    A retry returns the same result, even after the code expires if it has an idempotency key.
    Raises PairsUsed at the daily check-in limit, OwnCode if the volunteer displayed the code, and
    TooManyTries after too many wrong codes. Also raises the errors of prove_presence, NotSignedUp,
    NotAccepted, ShiftCancelled, TooEarly, TooLate, Busy.
    """
    try:
        return _check_in(claim, context.clock(), context)
    except Refusal:
        # A retry may be refused, as for an expired code, although its first attempt succeeded.
        if row := context.store.sign_ups.get_by_current_command(claim.volunteer_id):
            return serialise_check_in(
                row, row["open"] or check_in_from_interval(row["intervals"][-1])
            )
        raise


def _check_in(claim: PresenceClaim, now: datetime, context: Context) -> CheckInView:
    proof = prove_presence(claim, now, context=context)
    entry = _build_check_in(claim, proof, now, context.settings)
    for _ in range(_ATTEMPTS):
        check_in_count: int | None = None
        if proof.shared_day:  # the activity has another shift on this day
            checked_in, check_in_count = _check_in_with_lock(entry, context.store)
        else:
            checked_in = context.store.attendance.check_in(entry)
        if checked_in:
            return serialise_check_in(
                {"_id": entry.sign_up_id, "shift_id": proof.shift_id}, entry.opened
            )
        # The write did not match. If the sign-up shows no reason, it has just changed: try again.
        row = context.store.sign_ups.get(entry.sign_up_id)
        if (
            row
            and proof.by_digits
            and (error := lockout_refusal(row, now, get_check_in_rules(context.settings)))
        ):
            raise error  # checked first, so that a locked-out caller cannot confirm a guess
        if row is not None and row["open"]:  # a second tap
            return serialise_check_in(row, row["open"])
        if error := _explain_refusal(row, proof, now, context.settings, check_in_count):
            raise error
    raise Busy(seconds=1)


def _build_check_in(
    claim: PresenceClaim, proof: Proof, now: datetime, settings: ActivitySettings
) -> CheckInUpdate:
    rules = get_check_in_rules(settings)
    return CheckInUpdate(
        sign_up_id=id_from(proof.shift_id, claim.volunteer_id),
        opened={
            **proof.open_check_in(now),
            **build_device_data(claim, proof, settings),
        },
        day=rules.day(now),
        pairs_a_day=rules.pairs_a_day,
        by_code=proof.by_code,
        tries=rules.tries if proof.by_digits else None,
        tries_since=now - rules.tries_window if proof.by_digits else None,
        marks=proof.marks,
        command=command_key.get(),
    )


def build_device_data(claim: PresenceClaim, proof: Proof, settings: ActivitySettings) -> DeviceData:
    """Return the device hash and distance used for anomaly detection in the hours service.

    The device id is stored as a keyed hash, which only reveals whether two devices match.
    """
    data: DeviceData = {}
    if claim.device is not None:
        key = settings.code_secret.encode()[:64]  # BLAKE2b's longest key
        data["device"] = blake2b(claim.device.encode(), key=key, digest_size=12).hexdigest()
    if proof.distance is not None:
        data["distance"] = proof.distance
    return data


def _check_in_with_lock(entry: CheckInUpdate, store: Store) -> tuple[bool, int | None]:
    """Check in under the volunteer's lock, when the daily limit spans several sign-ups.

    Returns whether she was checked in, and her earlier check-ins to the activity that day. The
    count is None without a sign-up.
    """

    def work(session: ClientSession) -> tuple[bool, int | None]:
        row = store.sign_ups.get(entry.sign_up_id, session)
        if row is None:
            return False, None
        volunteer_ids = [row["volunteer_id"]]
        counts = store.attendance.lock_and_count_check_ins(
            row["activity_id"], volunteer_ids, entry.day, session
        )
        check_in_count = counts[row["volunteer_id"]]
        allowed = check_in_count < entry.pairs_a_day
        return allowed and store.attendance.check_in(entry, session), check_in_count

    return store.transaction(work)


def _explain_refusal(
    row: SignUp | None,
    proof: Proof,
    now: datetime,
    settings: ActivitySettings,
    check_in_count: int | None,
) -> Refusal | None:
    rules = get_check_in_rules(settings)
    if error := check_in_refusal(row, now, rules, pairs=check_in_count):
        return error
    assert row is not None  # noqa: S101 (a missing row has been refused)
    return own_code_refusal(row) if proof.by_code else None


def serialise_check_in(row: SignUp, opened: OpenCheckIn) -> CheckInView:
    """Serialise an open check-in. ``row`` needs only ``_id`` and ``shift_id``."""
    return {
        "sign_up_id": row["_id"],
        "shift_id": row["shift_id"],
        "attendance_id": opened["attendance_id"],
        "check_in_at": opened["at"],
        "checked_in_by": opened["by"],
    }
