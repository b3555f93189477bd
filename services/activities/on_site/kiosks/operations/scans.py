"""Check the owner of a code in or out at a kiosk, and ask if the scan has two readings.

Of several readings, the first is recorded as presumed and the volunteer is asked. Her answer
arrives as another scan, with a ``choice``.
"""

from contextlib import nullcontext, suppress
from datetime import datetime, timedelta
from typing import TypedDict

from services.activities.context import Context
from services.activities.core.attendance.domain import scans
from services.activities.core.attendance.domain.check_in_rules import TooEarly, shares_a_day
from services.activities.core.attendance.domain.questions import find_rescan_choice
from services.activities.core.attendance.domain.scan_answers import (
    list_at_stake,
    list_choices,
    pick_reading,
)
from services.activities.core.attendance.domain.scan_readings import (
    Action,
    Scan,
    ScanChoice,
    ScanReading,
    confirm_stored,
)
from services.activities.core.attendance.operations.proofs import (
    PresenceClaim,
    Proof,
    get_check_in_rules,
)
from services.activities.core.attendance.operations.scans import (
    ScanOvertaken,
    find_retried,
    record_reading,
)
from services.activities.core.programme.domain.records import Activity
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.on_site.kiosks import domain
from services.activities.on_site.kiosks.domain import Kiosk
from services.activities.on_site.kiosks.operations.devices import authenticate_kiosk
from services.activities.on_site.kiosks.operations.throttle import count_guess
from services.activities.on_site.offline_roll_call.domain.personal_codes import PersonalCodeNotOurs
from services.activities.on_site.offline_roll_call.operations.sync import read_personal_code
from shared.parsing.text import clean_code


class Confirmation(TypedDict):
    """All that a kiosk learns about a person."""

    masked_name: str
    action: Action
    at: datetime
    is_repeat: bool
    choices: list[ScanChoice]  # the answers, if a question remains
    rescan_choice: ScanChoice | None  # the answer that scanning again gives
    needs_back_entry: bool  # some of her hours have to be entered afterwards


def record_scan(
    token: str, code: str, choice: ScanChoice | None = None, *, context: Context
) -> Confirmation:
    """Check the code's owner in to a shift at the kiosk's venue, or out of it.

    Only kiosk codes can be guessed, so personal QR codes work even while the kiosk is throttled.
    Raises the errors of authenticate_kiosk and record_reading, and NoShiftAtKiosk, OwnKiosk,
    KioskCodesPaused, NotAKioskCode, PersonalCodeOver, TooManyWrongCodes, ChoiceNotOffered.
    """
    try:
        return _record_scan(token, code, choice, context)
    except ScanOvertaken:  # usually by the other half of a double scan
        return _record_scan(token, code, choice, context)


def _record_scan(
    token: str, code: str, choice: ScanChoice | None, context: Context
) -> Confirmation:
    store = context.store
    now = context.clock()
    kiosk = authenticate_kiosk(token, context=context).kiosk
    digits = clean_code(code)
    if len(digits) == domain.VOLUNTEER_NUMBER_DIGITS and digits.isdecimal():
        raise domain.NotAKioskCode
    is_kiosk_code = len(digits) == domain.CODE_DIGITS and digits.isdecimal()
    person = _identify(digits if is_kiosk_code else code, context, is_kiosk_code=is_kiosk_code)
    # Her sign-ups within a day of now. Check-in runs from ``opens_at``, check-out to ``closes_at``.
    rows = store.sign_ups.list_around([person["_id"]], now, now) if person else []
    scan, activities = _build_scan(rows, kiosk, context)
    readings = scans.read_scan(scan)
    offered = [] if choice else list_choices(readings)
    # A retried request gets its first response again, and not "you already checked in".
    if person and (row := find_retried(rows)):
        return _confirm(person, confirm_stored(row), offered, now) | {"is_repeat": False}
    # The attempt counts as a wrong guess if this block raises. An unknown code and a valid one
    # without a shift here get the same error, so that a guess reveals nothing.
    with count_guess(kiosk["_id"], context) if is_kiosk_code else nullcontext():
        if person is None or all(row["closes_at"] < now for row in scan.rows):
            raise domain.NoShiftAtKiosk
    # Whoever set up the kiosk may not use it, also under a profile that was merged into hers.
    if kiosk["created_by"] in (person["_id"], *person.get("merged_ids", ())):
        raise domain.OwnKiosk
    reading = _choose(readings, choice, scan, context)
    # "continue" is going on to her next shift. It comes first only when she scans again after
    # checking out, which itself answers the question.
    if reading.choice == "continue":
        offered = []
    if reading.moves:
        activity = activities[reading.row["activity_id"]]
        method = "code" if is_kiosk_code else "qr"
        claim = _build_claim(reading.row, activity, method, kiosk, context)
        at = record_reading(reading, scan, claim, is_presumed=bool(offered), context=context)
        reading = reading._replace(at=at)
        store.kiosks.set_used(kiosk["_id"], now)
    # Until she answers, the roster flags the shifts whose hours depend on that answer.
    store.attendance.flag_unanswered(list_at_stake(readings), is_unanswered=bool(offered))
    return _confirm(person, reading, offered, now)


def _choose(
    readings: list[ScanReading], choice: ScanChoice | None, scan: Scan, context: Context
) -> ScanReading:
    if choice:
        return pick_reading(readings, choice)
    if readings:
        return readings[0]
    error = scans.explain_refusal(scan)
    if isinstance(error, TooEarly):
        raise domain.TooEarlyAtKiosk(minutes=context.settings.check_in_opens_minutes)
    raise error


def _identify(code: str, context: Context, *, is_kiosk_code: bool) -> VolunteerReplica | None:
    """Return the code's owner, unless that profile is suspended, closed or merged into another."""
    volunteer_id = None
    if is_kiosk_code:
        volunteer_id = _find_kiosk_code_owner(code, context)
    else:
        with suppress(PersonalCodeNotOurs):
            volunteer_id = read_personal_code(code, context.clock(), context)
    person = context.store.people.get(volunteer_id) if volunteer_id else None
    is_active = person and person["status"] == "active" and not person.get("merged_into")
    return person if is_active else None


def _find_kiosk_code_owner(code: str, context: Context) -> str | None:
    """Return the id of the code's owner, or None if the code is unknown or has ended.

    Raising an account's generation revokes its codes. If the replica of those
    numbers is out of date, a revoked code might pass, so KioskCodesPaused is raised for all.
    """
    store = context.store
    keys = context.settings.code_keys
    if store.generations.is_stale(domain.MAX_REVOCATION_DELAY):
        raise domain.KioskCodesPaused
    owner = store.kiosk_codes.find_owner(code, keys)
    if owner and store.kiosk_codes.get_state(owner, store.generations.get(owner), keys).has_ended:
        return None
    return owner


def _build_scan(
    rows: list[SignUp], kiosk: Kiosk, context: Context
) -> tuple[Scan, dict[str, Activity]]:
    """Return the scan of a person with these sign-ups, and her activities at the venue.

    Closed shifts do not affect a check-out, so their activities are not read for one.
    """
    now = context.clock()
    rules = get_check_in_rules(context.settings)
    rows = [row for row in rows if rules.day(row["opens_at"]) <= rules.day(now)]
    # She is checked in, and has been for too long for this scan to be a repeat or an answer.
    is_leaving = scans.is_settled_in(rows, now)
    activities = {
        key: activity
        for key in {row["activity_id"] for row in rows if now <= row["closes_at"] or not is_leaving}
        if (activity := context.store.activities.get(key))
        and activity.get("place_id") == kiosk["place_id"]
    }
    here = [row for row in rows if row["activity_id"] in activities]
    elsewhere = [row for row in rows if row["activity_id"] not in activities]
    return Scan(now, rules, here, elsewhere), activities


def _build_claim(
    row: SignUp, activity: Activity, method: str, kiosk: Kiosk, context: Context
) -> PresenceClaim:
    """Build the evidence that the volunteer is present.

    ``method`` is "code" or "qr", the two methods that the published events allow.
    """
    shift_id = row["shift_id"]
    settings = context.settings
    early = timedelta(minutes=settings.check_in_opens_minutes)
    # Whether the daily limit on check-ins has to be counted across several shifts.
    shared_day = shares_a_day(shift_id, activity["shifts"], early, get_check_in_rules(settings))
    proof = Proof(shift_id, method, shared_day, at_kiosk=True, witness_ids=[kiosk["created_by"]])
    return PresenceClaim(row["volunteer_id"], proof=proof)


def _confirm(
    person: VolunteerReplica, reading: ScanReading, offered: list[ScanReading], now: datetime
) -> Confirmation:
    return {
        "masked_name": domain.mask_name(person["name"]),
        "action": reading.action,
        "at": reading.at,
        "is_repeat": not reading.moves,
        "choices": [other.choice for other in offered],
        "rescan_choice": find_rescan_choice(offered, now),
        "needs_back_entry": reading.needs_back_entry,
    }
