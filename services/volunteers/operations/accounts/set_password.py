"""Give oneself a password: with the old one, or with a code from a coordinator.

Where no code reaches her by SMS or e-mail (``recover_password``), who forgot her password, or was
entered by somebody, shows her document to a coordinator and gets a code that works once.
"""

import secrets
from contextlib import suppress
from datetime import date, datetime, timedelta

from cryptography.exceptions import InvalidTag
from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain import roles
from services.volunteers.domain.unverified import UNVERIFIED
from services.volunteers.domain.volunteers import StandingUnfit
from services.volunteers.store import Store
from services.volunteers.store.passwords import personal_data
from services.volunteers.store.records import again
from services.volunteers.store.sealing import KeyRetired
from shared.auth import Identity
from shared.contracts.volunteers import SignInChanged, SignInCodeIssued
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.outbox import Fact, fact
from shared.storage.repeats import is_repeat

_LETTERS = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ"  # none that is taken for another
_CODE_LENGTH = 10


class PasswordDiffers(Invalid):
    """Raised when the old password is not the one."""

    zh = "原密码不对。"
    en = "The old password is wrong."


class CodeWrong(Invalid):
    """Raised when number and code do not belong together, or the code is over or used."""

    zh = "志愿者编号或登录码不对，或登录码已过期，请向管理员重新索取。"
    en = "Number or code are wrong, or the code is over. Ask your coordinator for a new one."


def change_password(old: str, new: str, *, actor: Identity, context: Context) -> None:
    """Replace the password and end all sessions. Raises PasswordDiffers, TooManyTries.

    A change counts as a try even when it is right: who gave a stranger's phone as her own could
    else learn the stranger's password by changing hers until a sign-in finds several accounts.
    """
    context.store.throttles.count("password", actor.volunteer_id, at=context.clock())
    person = context.store.people.get(actor.volunteer_id)
    if is_set(person, new, context.store):
        return
    if not context.store.passwords.fits(old, person["password_hash"]):
        raise PasswordDiffers(field="old_password")
    replace_password(person["_id"], new, context)


def issue_sign_in_code(
    volunteer_id: str, *, actor: Identity, context: Context
) -> tuple[str, datetime]:
    """The code and when it ends. The volunteer is told, and sees among the accesses by whom: with
    it one could act in her name.

    Raises OutOfScope, RanksAbove, StandingUnfit.
    """
    code = "".join(secrets.choice(_LETTERS) for _ in range(_CODE_LENGTH))
    hashed = context.store.passwords.hash(code)
    at = context.clock()
    until = at + timedelta(days=context.settings.sign_in_code_days)

    def work() -> Document:
        person = context.store.people.get(volunteer_id)
        actor.must_reach("coordinator", person["organisation_path"])
        issuer = context.store.people.authority(actor.volunteer_id)
        roles.check_rank(issuer, person)
        if person["status"] == "left":
            raise StandingUnfit()
        office = context.store.organisations.get(issuer["organisation_id"])["name"]
        told = {"issued_by": issuer["_id"], "organisation": office, "volunteer_id": volunteer_id}
        event = fact(SignInCodeIssued, volunteer_id, told, at=at)
        kept = {"hash": hashed, "expires_at": until, "by": issuer["_id"]}
        return context.store.people.change_silently(person, {"sign_in_code": kept}, events=[event])

    again(work)
    context.store.accesses.note(actor.volunteer_id, [volunteer_id], "sign_in_code", at)
    return code, until


def use_sign_in_code(number: str, code: str, new: str, *, address: str, context: Context) -> None:
    """Set the password by number and code; the code is spent, and its use noted among the
    accesses. Until somebody else than its issuer vouches, sessions are provisional.

    Raises CodeWrong, TooManyTries."""
    at = context.clock()
    context.store.throttles.count("code", number, address, at=at)
    found = context.store.people.of_number(number)
    if found and is_set(found[0], new, context.store):
        return
    kept = found[0]["sign_in_code"] if found else None
    if not context.store.passwords.fits(code.strip().upper(), kept["hash"] if kept else None):
        raise CodeWrong(field="code")
    if not kept or kept["expires_at"] <= at:
        raise CodeWrong(field="code")
    context.store.throttles.succeeded("code", number, address)
    replace_password(found[0]["_id"], new, context, provisional_by=kept["by"])
    # Who issued it could have used it herself: the owner of the account sees that it was used.
    context.store.accesses.note(kept["by"], [found[0]["_id"]], "sign_in_code_used", at)


def sign_in_changed(person: Document, what: str, at: datetime) -> Fact:
    """Tells her, where she was reached until now, that her "phone", "email" or "password" is
    another."""
    told = {"volunteer_id": person["_id"], "what": what, "email_before": person["email"]}
    return fact(SignInChanged, person["_id"], told, at=at)


def is_set(person: Document, new: str, store: Store) -> bool:
    """Whether this very command has set this very password: no other body is taken for it, though
    its key may be the same (bodies with secrets have no fingerprint)."""
    return is_repeat(person) and store.passwords.fits(new, person["password_hash"])


def replace_password(volunteer_id: str, new: str, context: Context, **more: str) -> None:
    """Check, hash and save; whoever held a session by the old password loses it. One's own change
    leaves ``provisional_by`` as it is: who took an account over could make it as well."""
    person = context.store.people.get(volunteer_id)
    numbers, born = [person["number"]], date.fromisoformat(person["birth_date"])
    if person["identity"]["kind"] != UNVERIFIED:
        with suppress(KeyRetired, InvalidTag):  # a lost key must not lock the owner out
            numbers.append(context.store.vault.open(person["identity"], volunteer_id).number)
    owner = personal_data(person["name"], person["phone"], born, *numbers)
    context.store.passwords.check(new, owner=owner, field="new_password")
    hashed = context.store.passwords.hash(new)

    def work(session: ClientSession) -> None:
        now = context.store.people.get(volunteer_id, session)
        changes = {"password_hash": hashed, "sign_in_code": None, **more}
        at = context.clock()
        events = [sign_in_changed(now, "password", at)]
        context.store.people.change_silently(now, changes, session, events)
        context.store.own_codes.end(volunteer_id, session)
        context.store.sessions.end_all(volunteer_id, at, session)

    context.store.transaction(work)
