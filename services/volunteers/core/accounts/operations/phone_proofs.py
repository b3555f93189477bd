"""Prove an account's phone number with a code, and end what was set up before without proof.

Anybody can register with another person's number and wait for her to sign in by code (Sudhodanan
and Paverd, *Pre-hijacked accounts*, USENIX Security 2022). So the first code that is entered
without the password *sets aside* the password and email address, and ends all sessions and links.
Whoever then shows both the phone and the password gets them back.

The password's hash stays in place. ``set_aside`` holds the removed email settings, and while it is
set, sign-in refuses the password alone.
"""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations import codes
from services.volunteers.core.accounts.operations.passwords import credential_changed_event
from services.volunteers.core.people.domain import evidence
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from services.volunteers.core.records.store.phones import can_receive_sms
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

_SUBJECT = "prove phone"


class PhoneCannotBeProved(Conflict):
    zh = "您不需要验证手机号：本站未开通短信验证码，或您的号码收不到短信。"
    en = (
        "You do not need to verify your phone: this site sends no codes, or your number cannot "
        "receive SMS."
    )


def can_prove_phone(person: Volunteer, context: Context) -> bool:
    return can_receive_sms(person["phone"]) and "sms" in codes.available_channels(context)


def is_phone_proved(person: Volunteer, context: Context) -> bool:
    """Return whether a code sent to the present number was entered in this account.

    Where that is not recorded, a sign-in without a password shows it, unless WeChat could have been
    the way in.
    """
    if "phone_proved_at" in person:
        return person["phone_proved_at"] is not None
    store = context.store
    key = person["_id"]
    return store.sign_ins.has_signed_in_without_password(key) and not store.wechat_links.find(key)


def should_prove_phone(person: Volunteer, context: Context) -> bool:
    """Return whether the owner could prove a number that is not yet proved."""
    if person.get("provisional_by") or not can_prove_phone(person, context):
        return False
    return not is_phone_proved(person, context)


def is_pre_registered(person: Volunteer, context: Context) -> bool:
    """Return whether whoever chose the password typed the number, and never proved it."""
    is_self_typed = context.store.accesses.contact_editors(person)["sms"] in (None, person["_id"])
    return is_self_typed and not is_phone_proved(person, context)


def note_code_sign_in(
    volunteer_id: str, phone: str, password: str | None, context: Context
) -> None:
    """Record that a code for ``phone`` opens the account. Raises TooManyTries.

    With the correct ``password``, the phone is simply accepted. Otherwise, the first code for a
    self-registered number sets the password and email aside and ends all sessions and links.
    """
    store = context.store
    person = context.store.people.get(volunteer_id)
    has_password = bool(password) and _has_password(person, password or "", context)
    if not has_password and not is_pre_registered(person, context):
        return

    def work(session: ClientSession) -> None:
        latest = store.people.get(volunteer_id, session)
        at = context.clock()
        if latest["phone"] != phone:
            return
        # The password was checked outside the transaction, so it counts only if it is unchanged.
        if has_password and latest["password_hash"] == person["password_hash"]:
            accept_phone(latest, context, session)
        elif is_pre_registered(latest, context):
            changes: VolunteerChanges = {"phone_proved_at": at, "email": None, "wants_email": False}
            changes["set_aside"] = {"email": latest["email"], "wants_email": latest["wants_email"]}
            events = [credential_changed_event(latest, "email", at)] if latest["email"] else []
            store.people.change(
                latest, changes, told="details", at=at, session=session, events=events
            )
            store.sessions.start_generation(volunteer_id, at, session)

    store.transaction(work)


def _has_password(person: Volunteer, password: str, context: Context) -> bool:
    throttles = context.store.throttles
    key = ("password", person["_id"])
    throttles.count(*key, at=context.clock())
    if is_correct := context.store.passwords.verify(password, person["password_hash"]):
        throttles.refund_attempt(*key, at=context.clock())
    return is_correct


def accept_phone(person: Volunteer, context: Context, session: ClientSession) -> Volunteer:
    """Record that one caller has shown both the phone and the password.

    A number that staff typed becomes the owner's only if they cannot have set that password.
    """
    at = context.clock()
    people = context.store.people
    changes: VolunteerChanges = {"phone_proved_at": at, "set_aside": None}
    # Steps are changes that await confirmation in person. "claim" and "handover" mean that the
    # profile was taken over by SMS code or on one coordinator's word, and "phone" that staff
    # changed the number.
    if not person.get("provisional_by") and not evidence.has_step(person, "claim", "handover"):
        changes |= evidence.remove_steps(person, ["phone"]) | evidence.own_phone_changes(person)
    if (set_aside := person.get("set_aside")) and set_aside["email"] and not person["email"]:
        changes |= {"email": set_aside["email"], "wants_email": set_aside["wants_email"]}
        return people.change(person, changes, told="details", at=at, session=session)
    return people.change_silently(person, changes, session)


def request_phone_code(*, address: str, actor: Identity, context: Context) -> None:
    """Send a code to the caller's number.

    Raises PasswordSignInNeeded, PhoneCannotBeProved, SmsLimitReached, TooManyTries.
    """
    actor.require_password_sign_in()
    person = context.store.people.get(actor.volunteer_id)
    if not can_prove_phone(person, context):
        raise PhoneCannotBeProved()
    if not is_retry(person):
        send_phone_code(person, address, context)


def send_phone_code(person: Volunteer, address: str, context: Context) -> None:
    """Send the code that ``prove_phone`` accepts. Raises SmsLimitReached, TooManyTries."""
    if not context.store.sms_counts.has_room([person], context.today):
        raise codes.SmsLimitReached()
    codes.count_request(person["phone"] or "", address, context=context)
    codes.send_code([person], "sms", _SUBJECT, context=context)


def prove_phone(code: str, *, actor: Identity, context: Context) -> None:
    """Prove the caller's number. Raises PasswordSignInNeeded, OwnCodeWrong, TooManyTries."""
    actor.require_password_sign_in()
    store = context.store
    key = actor.volunteer_id
    if is_retry(store.people.get(key)):
        return
    store.throttles.count("phone code", key, at=context.clock())
    [stored, *_] = codes.check_code(code, [key], _SUBJECT, context=context)

    def work(session: ClientSession) -> None:
        codes.spend_code(stored, session, context=context)  # a change of number deletes it
        accept_phone(store.people.get(key, session), context, session)

    store.transaction(work)
    store.throttles.reset("phone code", key)
