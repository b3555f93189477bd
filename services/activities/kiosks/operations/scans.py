"""Check the owner of a code in or out at a kiosk, by the ordinary attendance operations."""

from contextlib import nullcontext, suppress
from datetime import datetime, timedelta
from typing import TypedDict

from services.activities.attendance.domain.check_in_rules import shares_a_day
from services.activities.attendance.operations.check_in import check_in
from services.activities.attendance.operations.check_out import check_out
from services.activities.attendance.operations.proofs import Claim, Proof, get_check_in_rules
from services.activities.context import Context
from services.activities.kiosks import domain
from services.activities.kiosks.domain import Action, Kiosk, Step
from services.activities.kiosks.operations.devices import authenticate_kiosk
from services.activities.kiosks.operations.throttle import count_guess
from services.activities.offline_roll_call.domain.personal_codes import PersonalCodeNotOurs
from services.activities.offline_roll_call.operations.sync import read_personal_code
from services.activities.programme.domain.records import Activity
from services.activities.replicas.domain import VolunteerReplica
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.store.sign_ups import LONGEST_SHIFT
from shared.parsing.text import clean_code


class Confirmation(TypedDict):
    """All that a kiosk learns about a person."""

    masked_name: str
    action: Action
    at: datetime
    is_repeat: bool


def record_scan(token: str, code: str, *, context: Context) -> Confirmation:
    """Check the code's owner in to a shift at the kiosk's venue, or out of it.

    Only kiosk codes can be guessed, so personal QR codes work even while the kiosk is throttled.
    Raises the errors of authenticate_kiosk, check_in and check_out, and NoShiftAtKiosk, OwnKiosk,
    KioskCodesPaused, NotAKioskCode, PersonalCodeOver, TooManyWrongCodes.
    """
    store, now = context.store, context.clock()
    kiosk, digits = authenticate_kiosk(token, context=context).kiosk, clean_code(code)
    if len(digits) == domain.VOLUNTEER_NUMBER_DIGITS and digits.isdecimal():
        raise domain.NotAKioskCode
    is_kiosk_code = len(digits) == domain.CODE_DIGITS and digits.isdecimal()
    person = _identify(digits if is_kiosk_code else code, context, is_kiosk_code=is_kiosk_code)
    if person and (row := store.sign_ups.get_by_current_command(person["_id"])):
        return _confirm_stored(person, row, is_repeat=False)
    with count_guess(kiosk["_id"], context) if is_kiosk_code else nullcontext():
        rows, activities = _find_shifts(person["_id"], kiosk, context) if person else ([], {})
        if person is None or not rows:
            raise domain.NoShiftAtKiosk
    if kiosk["created_by"] in (person["_id"], *person.get("merged_ids", ())):
        raise domain.OwnKiosk
    step = domain.choose_step(rows, now, get_check_in_rules(context.settings))
    if step.is_repeat:
        return _confirm_stored(person, step.sign_up, is_repeat=True)
    activity = activities[step.sign_up["activity_id"]]
    at = _record(step, activity, "code" if is_kiosk_code else "qr", context)
    store.kiosks.mark_used(kiosk["_id"], now)
    return _confirm(person, step.action, at, is_repeat=False)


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
    store, keys = context.store, context.settings.code_keys
    if store.generations.is_stale(domain.MAX_REVOCATION_DELAY):
        raise domain.KioskCodesPaused
    owner = store.kiosk_codes.find_owner(code, keys)
    if owner and store.kiosk_codes.get_state(owner, store.generations.get(owner), keys).has_ended:
        return None
    return owner


def _find_shifts(
    volunteer_id: str, kiosk: Kiosk, context: Context
) -> tuple[list[SignUp], dict[str, Activity]]:
    """Return the person's sign-ups at the venue, for now or later today, and their activities."""
    store, now, day = context.store, context.clock(), get_check_in_rules(context.settings).day
    margin = 2 * LONGEST_SHIFT
    rows = [
        row
        for row in store.kiosks.list_sign_ups(volunteer_id, now - margin, now + margin)
        if now <= row["closes_at"] and day(row["opens_at"]) <= day(now)
    ]
    activities = {
        key: activity
        for key in {row["activity_id"] for row in rows}
        if (activity := store.activities.get(key)) and activity.get("place_id") == kiosk["place_id"]
    }
    return [row for row in rows if row["activity_id"] in activities], activities


def _record(step: Step, activity: Activity, method: str, context: Context) -> datetime:
    """Record the step and return its time. Released consumers accept no new ``method``."""
    shift_id, settings = step.sign_up["shift_id"], context.settings
    early = timedelta(minutes=settings.check_in_opens_minutes)
    shared_day = shares_a_day(shift_id, activity["shifts"], early, get_check_in_rules(settings))
    proof = Proof(shift_id, method, shared_day, at_kiosk=True)
    claim = Claim(step.sign_up["volunteer_id"], proof=proof)
    if step.action == "in":
        return check_in(claim, context=context)["check_in_at"]
    return check_out(claim, context=context)["check_out_at"]


def _confirm_stored(person: VolunteerReplica, row: SignUp, *, is_repeat: bool) -> Confirmation:
    if opened := row["open"]:
        return _confirm(person, "in", opened["at"], is_repeat=is_repeat)
    return _confirm(person, "out", row["intervals"][-1]["check_out_at"], is_repeat=is_repeat)


def _confirm(
    person: VolunteerReplica, action: Action, at: datetime, *, is_repeat: bool
) -> Confirmation:
    name = domain.mask_name(person["name"])
    return {"masked_name": name, "action": action, "at": at, "is_repeat": is_repeat}
