"""Decide what holding an account's phone proves. A number may be reissued, or entered by staff.

An SMS code alone is not enough if nobody has signed in for DORMANT_DAYS, because the carrier may
have given the number to a stranger, or if staff typed the number. The caller must then pass an *ID
check*, by typing the last six characters (the *ending*) of the account's ID number.
"""

import hmac
from collections.abc import Sequence
from datetime import timedelta

from cryptography.exceptions import InvalidTag

from services.volunteers.context import Context
from services.volunteers.core.accounts.domain import (
    DORMANT_DAYS,
    ID_ENDING_LENGTH,
    ID_GUESSES_A_DAY,
)
from services.volunteers.core.accounts.operations.codes import available_channels
from services.volunteers.core.accounts.store.sessions import SMS
from services.volunteers.core.people.domain import evidence, roles
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.people.domain.volunteers import is_unclaimed
from services.volunteers.core.people.operations import has_powers, require_control
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.records.store.phones import can_receive_sms
from shared.refusal import Forbidden, Invalid
from shared.security.auth import Identity, PasswordSignInNeeded
from shared.security.keyring import KeyMissing

DORMANCY = timedelta(days=DORMANT_DAYS)
_FRESH = timedelta(minutes=10)


class IdEndingNeeded(Invalid):
    """Raised when a code alone does not open the account."""

    zh = "这个账号很久没有登录了。为确认是您本人，请填写证件号码后6位。"
    en = (
        "This account has not been used for a while. Enter the last 6 characters of your ID number."
    )


class SignInCodeNeeded(Invalid):
    """Raised instead of asking for an ID number that the account does not have."""

    zh = "这个账号很久没有登录了，仅凭短信不能重设密码。请联系所在的村（社区）妇联领取登录码。"
    en = (
        "This account has not been used for a while, so an SMS code cannot reset its password. "
        "Ask your local women's federation for a sign-in code."
    )


class IdEndingWrong(Invalid):
    """Raised when no account on the phone has an ID number with this ending."""

    zh = "这6位与您登记的证件号码不符。请核对，或带证件到所在的村（社区）妇联办理。"
    en = (
        "These characters do not match your ID number. Check them, or take your ID to your "
        "women's federation."
    )


class IdGuessesUsed(Invalid):
    """Raised after too many wrong endings for one phone in a day."""

    zh = "证件号码填错次数过多。请明天再试，或带证件到所在的村（社区）妇联办理。"
    en = (
        "Too many wrong ID numbers. Try again tomorrow, or take your ID to your women's federation."
    )


class FreshCodeNeeded(Forbidden):
    """Raised when a limited session may go on after signing in with a new SMS code."""

    zh = "为确认是您本人，请重新用短信验证码或密码登录。"
    en = "To confirm that it is you, sign in again with an SMS code or your password."


def is_dormant(person: Volunteer, context: Context) -> bool:
    """Return whether nobody has signed in to the account lately, or ever."""
    return not context.store.sign_ins.has_signed_in_since(person["_id"], context.clock() - DORMANCY)


def _is_own_number(person: Volunteer, context: Context) -> bool:
    """Return whether the phone number counts as entered by the owner rather than by staff."""
    return context.store.accesses.contact_editors(person)["sms"] in (None, person["_id"])


def accepts_codes(person: Volunteer) -> bool:
    """Return whether an SMS code can sign in to the account, with an ID check if need be.

    It cannot if staff entered the profile and its owner has set no password, or
    if the code would bypass a second factor.
    """
    return not (is_unclaimed(person) or person.get("second_factor"))


def needs_id_check(person: Volunteer, context: Context) -> bool:
    """Return whether somebody other than the account's owner may well hold its phone."""
    return is_dormant(person, context) or not _is_own_number(person, context)


def list_on_phone(phone: str, context: Context) -> list[Volunteer]:
    """Return the active profiles that have this phone, if it can receive a code."""
    people = context.store.people.find_by_phone(phone) if can_receive_sms(phone) else []
    return [row for row in people if row["status"] == "active" and row["phone"] == phone]


def identify(people: Sequence[Volunteer], phone: str, ending: str, context: Context) -> Volunteer:
    """Return the person whose ID number has this ending. Raises IdEndingWrong, IdGuessesUsed."""
    counts = context.store.daily_counts
    # ``hash_ip`` is a keyed hash of any text. Here it keeps the phone number out of the counter.
    key = context.store.vault.hash_ip(f"ID guesses {phone}")
    # Count every guess before checking it, and refund a correct one below.
    if counts.hit(key, context.clock(), timedelta(days=1)).hits > ID_GUESSES_A_DAY:
        raise IdGuessesUsed(field="id_ending")
    matches = [person for person in people if _has_ending(person, ending, context)]
    if len(matches) != 1:
        raise IdEndingWrong(field="id_ending")
    counts.refund(key)
    return matches[0]


def can_pass_id_check(person: Volunteer) -> bool:
    """Return whether the account has an ID number that counts. One that staff typed does not.

    UNVERIFIED is the placeholder for a missing number. A number that staff changed counts again
    once the owner is confirmed in person.
    """
    return person["identity"]["kind"] != UNVERIFIED and not evidence.get_editor(person, "identity")


def _has_ending(person: Volunteer, ending: str, context: Context) -> bool:
    if not can_pass_id_check(person):
        return False
    try:
        number = context.store.vault.decrypt(person["identity"], person["_id"]).number
    except (KeyMissing, InvalidTag):
        return False
    expected = number[-ID_ENDING_LENGTH:]
    return hmac.compare_digest(expected.upper().encode(), ending.upper().encode())


def can_prove_by_code(volunteer_id: str, context: Context) -> bool:
    """Return whether a fresh code may replace the password: never for staff or with any power."""
    person = context.store.people.get(volunteer_id)
    return (
        "sms" in available_channels(context)
        and can_receive_sms(person["phone"])
        and accepts_codes(person)
        and _is_own_number(person, context)
        # The history also has past roles, so former staff need their password too.
        and not (roles.history(person) or has_powers(person, context.store))
    )


def require_owner(actor: Identity, context: Context) -> None:
    """Require a password session, or one that an SMS code has just opened.

    Raises PasswordSignInNeeded, ConfirmationNeeded, FreshCodeNeeded.
    """
    if not actor.limited:
        require_control(actor, context.store)
        return
    if not can_prove_by_code(actor.volunteer_id, context):
        raise PasswordSignInNeeded
    session = context.store.sessions.find_own(actor.session_id, actor.volunteer_id)
    if (
        not session
        or session.get("method") != SMS
        or context.clock() - session["began_at"] > _FRESH
    ):
        raise FreshCodeNeeded
