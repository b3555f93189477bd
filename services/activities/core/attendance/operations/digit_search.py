"""Find the shift that six digits belong to, for a volunteer who has no place in it.

The digits name no shift, so each guess is tried against every shift that is running in her county.
Wrong guesses are therefore limited for her account, and for all of the county's accounts together.
With 20 running shifts, the 100 guesses of ten minutes find one with a chance of 1 in 250.

The digits of another county, of a shelter, or of an activity where joining is off are answered like
wrong ones. That answer tells her to scan or to ask the organiser.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta

from services.activities.context import Context
from services.activities.core.attendance.domain.check_in_rules import TooManyTries, shares_a_day
from services.activities.core.attendance.domain.codes import WrongDigits
from services.activities.core.attendance.domain.tickets import DoorTicket
from services.activities.core.attendance.operations.guesses import limit_guesses
from services.activities.core.attendance.operations.proofs import (
    get_check_in_codes,
    get_check_in_rules,
)
from services.activities.core.sign_ups.domain.arrivals import arrival_state
from services.activities.core.sign_ups.domain.eligibility import allows_joining
from services.activities.core.sign_ups.operations.sign_up_request import PersonNotYet
from shared.ids import id_from
from shared.refusal import TooMany

MAX_WRONG_DIGITS_IN_COUNTY = 100


class DigitsPaused(TooMany):
    zh = "没有报名的志愿者暂时不能用数字签到。请扫描二维码，或请现场负责人为您登记。"
    en = (
        "Joining with the digits is paused for now. Scan the QR code, or ask the organiser to "
        "add you."
    )


def find_shift_by_digits(digits: str, volunteer_id: str, *, context: Context) -> DoorTicket:
    """Return the ticket for the shift whose current code has these digits.

    Raises PersonNotYet, TooManyTries, DigitsPaused, WrongDigits.
    """
    now = context.clock()
    rules = get_check_in_rules(context.settings)
    path = _find_county_path(volunteer_id, context)
    own_key = id_from("digits", volunteer_id)
    county_key = id_from("digits", path)
    window = rules.tries_window
    # Her own limit comes first, so that one account cannot use up the county's.
    with (
        limit_guesses(own_key, rules.tries, window, TooManyTries, context),
        limit_guesses(county_key, MAX_WRONG_DIGITS_IN_COUNTY, window, DigitsPaused, context),
    ):
        shift_ids = {
            *_match_running(digits, path, now, context),
            *_match_awaited(digits, volunteer_id, now, context),
        }
        if len(shift_ids) != 1:  # if two shifts share the digits, their next ones will differ
            raise WrongDigits(field="digits")
    return DoorTicket(shift_ids.pop(), now, "code")


def _find_county_path(volunteer_id: str, context: Context) -> str:
    """Return the path of the volunteer's county, or of the top organisation if she is in none."""
    person = context.store.people.get(volunteer_id)
    if person is None:
        raise PersonNotYet()
    ids = person["organisation_path"].strip("/").split("/")
    organisations = context.store.replicas.organisations(ids).values()
    paths = (row["path"] for row in organisations if row["level"] == "county")
    return next(paths, f"/{ids[0]}/")


def _match_running(digits: str, path: str, now: datetime, context: Context) -> Iterator[str]:
    codes = get_check_in_codes(context.settings)
    rules = get_check_in_rules(context.settings)
    early = timedelta(minutes=context.settings.check_in_opens_minutes)
    for activity in filter(allows_joining, context.store.arrivals.list_running(path, now, early)):
        for shift in activity["shifts"]:
            if shift["cancelled"] is not None or not shift["start"] - early <= now < shift["end"]:
                continue
            shift_id = shift["shift_id"]
            code = codes.match_digits(shift_id, digits, now)
            # Only one of a step's two codes is displayed. Accepting both would double the odds.
            if code and code.shared_day == shares_a_day(shift_id, activity["shifts"], early, rules):
                yield shift_id


def _match_awaited(
    digits: str, volunteer_id: str, now: datetime, context: Context
) -> Iterator[str]:
    """Match the shifts at whose door she waits, so that she can also leave after their end."""
    codes = get_check_in_codes(context.settings)
    for row in context.store.sign_ups.list_around([volunteer_id], now, now):
        if arrival_state(row) == "waiting" and codes.match_digits(row["shift_id"], digits, now):
            yield row["shift_id"]
