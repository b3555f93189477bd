"""Match a six-digit check-in code to one of the volunteer's current shifts."""

from dataclasses import dataclass

from services.activities.context import Context
from services.activities.domain.check_in_rules import lockout_refusal
from services.activities.domain.codes import WrongDigits
from services.activities.operations.presence.prove_presence import (
    get_check_in_codes,
    get_check_in_rules,
)
from shared.refusal import Conflict


class NoShiftNow(Conflict):
    """Raised when none of the volunteer's shifts is open for check-in or check-out."""

    zh = "您现在没有可以签到的场次。若已到现场，请先报名，或请负责人登记。"
    en = (
        "None of your shifts is open for check-in. If you are on site, sign up first or "
        "ask the organiser."
    )


@dataclass(frozen=True, slots=True)
class ChooseShift:
    """A request to find the shift for the code that a volunteer typed."""

    volunteer_id: str
    digits: str


def choose_shift(message: ChooseShift, *, context: Context) -> str:
    """Return the id of the shift whose current code matches the digits.

    If none matches, return the checked-in or earliest shift, against which the failed attempt is
    counted. A lockout on one shift applies to all, so more sign-ups do not give more guesses.

    Raises NoShiftNow, TooManyTries.
    """
    now = context.clock()
    rows = context.store.own_sign_ups.list_open_for_attendance(message.volunteer_id, now)
    if not rows:
        raise NoShiftNow()
    for row in rows:
        if error := lockout_refusal(row, now, get_check_in_rules(context.settings)):
            raise error
    codes = get_check_in_codes(context.settings)
    for row in rows:
        try:
            return codes.read_digits(row["shift_id"], message.digits, now).shift_id
        except WrongDigits:
            continue
    shift_id: str = rows[0]["shift_id"]
    return shift_id
