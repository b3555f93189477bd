"""Set or reset a password, and re-authenticate a caller.

Volunteers who have no password or cannot receive a reset code by SMS or email show their ID
document to a coordinator, who issues a single-use sign-in code.

This two-person rule prevents account takeover: one coordinator issues the code and another checks
the volunteer's identity in person. Until then the account is provisional.
"""

import secrets
from contextlib import suppress
from datetime import datetime, timedelta
from typing import NamedTuple

from cryptography.exceptions import InvalidTag
from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.codes import OwnCodeWrong
from services.volunteers.core.accounts.store.passwords import personal_data
from services.volunteers.core.organisations.store.queries import retry_on_conflict
from services.volunteers.core.people.domain import evidence, roles
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.people.domain.volunteers import StandingUnfit, is_unclaimed
from services.volunteers.core.people.operations import require_control
from services.volunteers.core.records.domain.types import SignInCode, Volunteer, VolunteerChanges
from services.volunteers.store import Store
from shared.contracts.volunteers import SignInChanged, SignInCodeIssued
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.security.keyring import KeyMissing
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import is_retry

_CODE_ALPHABET = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ"  # no easily confused characters
_CODE_LENGTH = 10

_RECENT_SIGN_IN = timedelta(minutes=10)


class PasswordDiffers(Invalid):
    zh = "当前密码不正确。"
    en = "Your current password is incorrect."


class CodeWrong(Invalid):
    zh = "志愿者编号或登录码不正确，或登录码已过期，请向妇联干部重新获取。"
    en = (
        "The volunteer number or code is incorrect, or the code has expired. Ask your "
        "coordinator for a new code."
    )


class Reset(NamedTuple):
    """The evidence for a password that is set without the old one."""

    by: str | None  # the member of staff who issued the code or could have received it
    channel: str | None = None  # "sms" or "email", if the code was sent
    is_first_proof: bool = False  # the code is the phone's first proof; see phone_proofs.py


def change_password(old: str, new: str, *, actor: Identity, context: Context) -> None:
    """Replace the password; see ``replace_password``. Raises PasswordDiffers, TooManyTries.

    Successful changes are rate-limited too. Otherwise an attacker could register a victim's phone
    number and change passwords until sign-in reports several matching accounts.
    """
    actor.require_password_sign_in()
    context.store.throttles.count("password", actor.volunteer_id, at=context.clock())
    person = context.store.people.get(actor.volunteer_id)
    if is_password_retry(person, new, context.store):
        return
    if not context.store.passwords.verify(old, person["password_hash"]):
        raise PasswordDiffers(field="old_password")
    replace_password(person["_id"], new, context)


def new_sign_in_code() -> str:
    return "".join(secrets.choice(_CODE_ALPHABET) for _ in range(_CODE_LENGTH))


def issue_sign_in_code(
    volunteer_id: str, *, actor: Identity, context: Context
) -> tuple[str, datetime]:
    """Issue a sign-in code and return it with its expiry time.

    The code gives access to the account, so the volunteer is notified and the issuer appears in
    their access log. Raises OutOfScope, RanksAbove, StandingUnfit.
    """
    code = new_sign_in_code()
    hashed = context.store.passwords.hash(code)
    at = context.clock()
    expires_at = at + timedelta(days=context.settings.sign_in_code_days)

    def work() -> Volunteer:
        person = context.store.people.get(volunteer_id)
        actor.must_reach("coordinator", person["organisation_path"])
        issuer = context.store.people.get_actor(actor.volunteer_id)
        roles.check_rank(issuer, person)
        if person["status"] == "left":
            raise StandingUnfit()
        organisation_name = context.store.organisations.get(issuer["organisation_id"])["name"]
        payload = {
            "issued_by": issuer["_id"],
            "organisation": organisation_name,
            "volunteer_id": volunteer_id,
        }
        event = outbox_entry(SignInCodeIssued, volunteer_id, payload, at=at)
        stored_code: SignInCode = {"hash": hashed, "expires_at": expires_at, "by": issuer["_id"]}
        return context.store.people.change_silently(
            person, {"sign_in_code": stored_code}, events=[event]
        )

    retry_on_conflict(work)
    context.store.accesses.record(actor.volunteer_id, [volunteer_id], "sign_in_code", at)
    return code, expires_at


def use_sign_in_code(number: str, code: str, new: str, *, address: str, context: Context) -> None:
    """Set the password with a sign-in code, consume the code and log its use.

    The account is provisional until someone other than the issuer confirms the owner's identity.
    Raises CodeWrong, TooManyTries.
    """
    at = context.clock()
    context.store.throttles.count("code", number, address, at=at)
    accounts = context.store.people.find_by_number(number)
    if accounts and is_password_retry(accounts[0], new, context.store):
        return
    stored_code = accounts[0]["sign_in_code"] if accounts else None
    if not context.store.passwords.verify(code, stored_code["hash"] if stored_code else None):
        raise CodeWrong(field="code")
    if not stored_code or stored_code["expires_at"] <= at:
        raise CodeWrong(field="code")
    context.store.throttles.reset("code", number, address)
    replace_password(accounts[0]["_id"], new, context, reset=Reset(stored_code["by"]))
    if issuer := stored_code["by"]:  # the issuer could also have used the code
        context.store.accesses.record(issuer, [accounts[0]["_id"]], "sign_in_code_used", at)


def credential_changed_event(person: Volunteer, what: str, at: datetime) -> OutboxEntry:
    """Build the event that alerts the owner, also at the previous contacts, to a change."""
    payload = {"volunteer_id": person["_id"], "what": what, "email_before": person["email"]}
    if what == "phone":
        payload["phone_before"] = person["phone"]
    return outbox_entry(SignInChanged, person["_id"], payload, at=at)


def is_password_retry(person: Volunteer, new: str, store: Store) -> bool:
    """Return whether this is a retry of a command that already set this password.

    Request bodies with secrets have no fingerprint, so the idempotency key alone is not enough.
    """
    return is_retry(person) and store.passwords.verify(new, person["password_hash"])


def can_reset_by_code(
    person: Volunteer, context: Context, session: ClientSession | None = None
) -> bool:
    """Return whether a code that is sent by SMS or email may set this profile's password."""
    if not is_unclaimed(person):
        return True
    return not context.store.listed_records.list_obstacles(person, "reset", context.today, session)


def replace_password(
    volunteer_id: str, new: str, context: Context, *, reset: Reset | None = None
) -> None:
    """Validate, hash and save a new password, and end all sessions, links and codes.

    Whoever knew the old password could have copied the links. A change without a ``reset``
    confirms nothing, because whoever took the account over could make one too.
    """
    store = context.store
    hashed = hash_new_password(store.people.get(volunteer_id), new, context)

    def work(session: ClientSession) -> None:
        save_password(store.people.get(volunteer_id, session), hashed, reset, context, session)

    store.transaction(work)


def hash_new_password(person: Volunteer, new: str, context: Context) -> str:
    """Check that the password is hard to guess from the person's details, and hash it."""
    id_number = ""
    born = person["birth_date"]
    # UNVERIFIED is the placeholder of a profile without an ID number.
    if person["identity"]["kind"] != UNVERIFIED:
        with suppress(KeyMissing, InvalidTag):  # a lost key must not lock the owner out
            id_number = context.store.vault.decrypt(person["identity"], person["_id"]).number
    owner = personal_data(person["name"], person["phone"], born, id_number, person["number"])
    context.store.passwords.check(new, owner=owner, field="new_password")
    return context.store.passwords.hash(new)


def save_password(
    person: Volunteer, hashed: str, reset: Reset | None, context: Context, session: ClientSession
) -> None:
    """Save a hashed password within the caller's transaction; see ``replace_password``."""
    store = context.store
    at = context.clock()
    # The record may have changed since the code was checked, for example by a merge.
    if reset and reset.channel and not can_reset_by_code(person, context, session):
        raise OwnCodeWrong(field="code")
    changes: VolunteerChanges = {"password_hash": hashed, "sign_in_code": None}
    # When an unconfirmed password is replaced, the owner may know only the earlier one. A
    # confirmation must then quote a check number, which only the new password reveals.
    is_contested = evidence.has_unconfirmed_password(person)
    changes["check_number"] = evidence.new_check_number() if is_contested else None
    events = [credential_changed_event(person, "password", at)]
    if reset:
        changes |= _reset_changes(person, reset, at)
    # Other services must hear of a removed email address, and of the first password on a profile
    # that staff entered. ``change`` publishes the profile, and ``change_silently`` only ``events``.
    if "email" in changes or is_unclaimed(person):
        store.people.change(person, changes, told="details", at=at, session=session, events=events)
    else:
        store.people.change_silently(person, changes, session, events)
    store.reset_codes.invalidate(person["_id"], session)
    store.sessions.start_generation(person["_id"], at, session)


def _reset_changes(person: Volunteer, reset: Reset, at: datetime) -> VolunteerChanges:
    """Return the update that records how the password was reset, until that is confirmed.

    If staff could have known the code, the account becomes provisional. A first proof of the phone
    also removes the email address, which a stranger who registered the number may have entered.
    """
    # ``set_aside`` suspends a password until its user proves the phone. It must not block the new
    # one.
    changes: VolunteerChanges = {"set_aside": None}
    if reset.by is not None:
        changes["provisional_by"] = reset.by
        changes |= evidence.remove_steps(person, ["opened"])  # staff have now let the owner in
        if person["password_hash"] and not person.get("provisional_by"):
            # This marks the account as having been in use, which makes its confirmation stricter.
            changes["had_own_password"] = True
    elif reset.channel:
        # Until this step is confirmed, the account has no access to other people's data.
        changes |= evidence.add_step(person, "reset", None, at)
    if reset.is_first_proof:
        changes["phone_proved_at"] = at
        if person["email"]:
            changes |= {"email": None, "wants_email": False}
    return changes


class PasswordNeeded(Invalid):
    zh = "为了保护您的账号，请输入当前密码以确认此项更改。"
    en = "To protect your account, enter your current password to confirm this change."


def confirm_password(
    password: str | None, *, actor: Identity, context: Context, always: bool = False
) -> None:
    """Verify the caller's password. A recent sign-in is enough unless ``always`` is set.

    A limited session has not passed two-step verification, so the password alone is not enough.
    Raises the errors of require_control, and PasswordNeeded, PasswordDiffers, TooManyTries.
    """
    require_control(actor, context.store)
    at = context.clock()
    signed_in_at = context.store.sessions.get_start_time(actor.session_id)
    if not always and signed_in_at and at - signed_in_at <= _RECENT_SIGN_IN:
        return
    if not password:
        raise PasswordNeeded(field="password")
    context.store.throttles.count("password", actor.volunteer_id, at=at)
    if not context.store.passwords.verify(
        password, context.store.people.get(actor.volunteer_id)["password_hash"]
    ):
        raise PasswordDiffers(field="password")
    context.store.throttles.refund_attempt("password", actor.volunteer_id, at=at)
