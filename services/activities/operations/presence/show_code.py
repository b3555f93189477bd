"""Generate a shift's current check-in code for the organiser to display."""

from datetime import datetime, timedelta
from typing import TypedDict

from services.activities.context import Context
from services.activities.domain.check_in_rules import ShiftCancelled, shares_a_day
from services.activities.domain.lifecycle import check_status, find_shift
from services.activities.operations.permissions import get_managed_activity_by_shift
from services.activities.operations.presence.prove_presence import (
    get_check_in_codes,
    get_check_in_rules,
)
from shared.auth import Identity
from shared.ids import id_from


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
    context.store.people.mark_code_presenter(identity.volunteer_id, shift_id)
    context.store.attendance.mark_code_presenter(id_from(shift_id, identity.volunteer_id))
    codes = get_check_in_codes(context.settings)
    early = timedelta(minutes=context.settings.check_in_opens_minutes)
    shared_day = shares_a_day(
        shift_id, activity["shifts"], early, get_check_in_rules(context.settings)
    )
    code = codes.at(shift_id, now, shared_day=shared_day)
    next_at = codes.next_at(code)
    return {
        "url": f"{context.url}/c/{codes.token(code)}",
        "digits": codes.digits(code),
        "at": now,
        "next_at": next_at,
        "valid_until": next_at + timedelta(seconds=context.settings.code_seconds),
    }
