"""Generate a shift's current check-in code, and match typed digits to a volunteer's shift."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import TypedDict

from services.activities.context import Context
from services.activities.core.attendance.domain.check_in_rules import (
    ShiftCancelled,
    lockout_refusal,
    shares_a_day,
)
from services.activities.core.attendance.domain.codes import MAX_SCREEN
from services.activities.core.attendance.domain.scans import accepts_code
from services.activities.core.attendance.operations.proofs import (
    get_check_in_codes,
    get_check_in_rules,
)
from services.activities.core.programme.domain.lifecycle import check_status, find_shift
from services.activities.core.programme.domain.records import Activity, CodePresenter
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.domain.records import SignUp
from shared.ids import id_from
from shared.security.auth import Identity


class DisplayedCode(TypedDict):
    url: str  # content of the QR code
    digits: str
    at: datetime
    next_at: datetime  # when the next code replaces it
    valid_until: datetime


def show_code(shift_id: str, identity: Identity, *, context: Context) -> DisplayedCode:
    """Return the current code and bar the caller from using this shift's codes themselves.

    Raises NoSuchShift, OutOfScope, WrongStatus, ShiftCancelled.
    """
    now = context.clock()
    activity = get_managed_activity_by_shift(shift_id, identity, context.store)
    check_status(activity, "published", "ended")
    if find_shift(activity, shift_id)["cancelled"] is not None:
        raise ShiftCancelled()
    context.store.people.flag_code_presenter(identity.volunteer_id, shift_id)
    context.store.attendance.flag_code_presenter(id_from(shift_id, identity.volunteer_id))
    screen = _register_presenter(activity, shift_id, identity.volunteer_id, context)
    codes = get_check_in_codes(context.settings)
    early = timedelta(minutes=context.settings.check_in_opens_minutes)
    shared_day = shares_a_day(
        shift_id, activity["shifts"], early, get_check_in_rules(context.settings)
    )
    code = codes.at(shift_id, now, shared_day=shared_day, screen=screen)
    next_at = codes.next_at(code)
    return {
        "url": f"{context.url}/c/{codes.token(code)}",
        "digits": codes.digits(code),
        "at": now,
        "next_at": next_at,
        "valid_until": next_at + timedelta(seconds=context.settings.code_seconds),
    }


def _register_presenter(
    activity: Activity, shift_id: str, volunteer_id: str, context: Context
) -> int:
    """Record the caller as a witness of the shift's scans, and return the number of her screen.

    The sign-ups get a copy of the presenters, so that a check-out needs no further read.
    """
    store = context.store
    presenters = activity.get("code_presenters", {}).get(shift_id, [])
    if all(row["volunteer_id"] != volunteer_id for row in presenters):
        presenter: CodePresenter = {"volunteer_id": volunteer_id, "since": context.clock()}
        store.activities.add_code_presenter(activity["_id"], shift_id, presenter)
        presenters = store.activities.require(activity["_id"])["code_presenters"][shift_id]
    # Copy them every time: a sign-up may have been saved just after an earlier copy.
    store.attendance.copy_code_presenters(shift_id, presenters)
    screen = 1 + [row["volunteer_id"] for row in presenters].index(volunteer_id)
    return screen if screen <= MAX_SCREEN else 0


def choose_shift(sign_ups: Sequence[SignUp], digits: str, *, context: Context) -> SignUp | None:
    """Return the volunteer's sign-up for the shift whose current code matches the digits, if any.

    A lockout on one shift applies to all, so more sign-ups do not give more guesses. Raises
    TooManyTries.
    """
    now = context.clock()
    rows = [row for row in sign_ups if accepts_code(row, now)]
    for row in rows:
        if error := lockout_refusal(row, now, get_check_in_rules(context.settings)):
            raise error
    codes = get_check_in_codes(context.settings)
    return next((row for row in rows if codes.match_digits(row["shift_id"], digits, now)), None)
