"""Set up, verify, turn off and reset two-step verification (TOTP)."""

from datetime import datetime

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.domain import (
    FREE_ATTEMPTS_PER_ACCOUNT,
    MAX_ACCOUNT_DELAY_SECONDS,
)
from services.volunteers.core.accounts.operations.passwords import (
    confirm_password,
    credential_changed_event,
)
from services.volunteers.core.accounts.operations.staff_sessions import is_under_baseline
from services.volunteers.core.accounts.store.codes import provisioning_uri
from services.volunteers.core.people.domain import evidence, roles
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from services.volunteers.store import Store
from shared.refusal import Forbidden, Invalid
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


class OneTimeCodeNeeded(Invalid):
    """Raised when the password is correct but a one-time code is also required."""

    zh = "请输入验证器应用中的六位验证码，并再次输入密码。"
    en = "Enter the 6-digit code from your authenticator app, and your password again."


class OneTimeCodeWrong(Invalid):
    zh = "验证码不正确或已使用。请等验证器应用显示新的6位数字后再输入。"
    en = (
        "That code is incorrect or has already been used. Wait for your authenticator app to "
        "show the next one."
    )


class NotForHerself(Forbidden):
    zh = "不能在这里关闭自己的两步验证。请到“我的资料”中凭密码关闭，或请另一位妇联干部办理。"
    en = (
        "You cannot turn off your own two-step verification here. Use your password under “My "
        "profile”, or ask another coordinator."
    )


class SecondFactorRequired(Forbidden):
    zh = "本单位要求工作人员使用两步验证，不能关闭。换手机的，请重新设置。"
    en = "This office requires two-step verification for staff. For a new phone, set it up again."


def check_one_time_code(
    person: Volunteer, code: str | None, address: str, *, store: Store, at: datetime
) -> None:
    """Verify a one-time code, with its own rate limit since the password was already correct.

    Raises OneTimeCodeNeeded, OneTimeCodeWrong, TooManyTries.
    """
    if not code:
        raise OneTimeCodeNeeded(field="one_time_code")
    throttles = store.throttles
    account = ("second factor", person["_id"])
    throttles.count(*account, address, at=at)
    free_attempts = FREE_ATTEMPTS_PER_ACCOUNT
    max_delay = MAX_ACCOUNT_DELAY_SECONDS
    throttles.count(*account, at=at, free_attempts=free_attempts, max_delay=max_delay)
    if not store.second_factors.consume_code(person, code, at):
        raise OneTimeCodeWrong(field="one_time_code")
    throttles.reset(*account, address)
    throttles.refund_attempt(*account, at=at)


def start_second_factor_setup(
    password: str | None, *, actor: Identity, context: Context
) -> tuple[str, str]:
    """Generate a secret and its otpauth URI. Raises the errors of confirm_password."""
    confirm_password(password, actor=actor, context=context)
    secret = context.store.second_factors.create_pending(
        context.store.people.get(actor.volunteer_id)
    )
    return secret, provisioning_uri(secret, actor.number)


def set_second_factor(code: str, *, actor: Identity, context: Context) -> None:
    """Turn on two-step verification if the code is valid. Raises OneTimeCodeWrong, TooManyTries."""
    at = context.clock()
    person = context.store.people.get(actor.volunteer_id)
    if is_retry(person):
        return
    context.store.throttles.count("second factor", actor.volunteer_id, at=at)

    def work(session: ClientSession) -> None:
        if not context.store.second_factors.confirm(person, code, at, session):
            raise OneTimeCodeWrong(field="one_time_code")
        _notify_and_sign_out(person, actor, context, session)

    context.store.transaction(work)
    context.store.throttles.reset("second factor", actor.volunteer_id)


def turn_off_second_factor(password: str | None, *, actor: Identity, context: Context) -> None:
    """Turn off the caller's two-step verification.

    Raises SecondFactorRequired and the errors of confirm_password.
    """
    if is_under_baseline(context.store.people.get(actor.volunteer_id), context):
        raise SecondFactorRequired()
    confirm_password(password, actor=actor, context=context)
    _remove(actor.volunteer_id, actor, context)


def reset_second_factor(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Reset two-step verification for a volunteer who lost their device; notify and log it.

    Under the security baseline, powers then need a second person's confirmation. Otherwise one
    coordinator who knew a colleague's password could replace the factor with her own.

    Raises NotForHerself, OutOfScope, RanksAbove.
    """
    if volunteer_id == actor.volunteer_id:
        raise NotForHerself()
    person = context.store.people.get(volunteer_id)
    actor.must_reach("coordinator", person["organisation_path"])
    roles.check_rank(context.store.people.get_actor(actor.volunteer_id), person)
    context.store.accesses.record(
        actor.volunteer_id, [volunteer_id], "second_factor", context.clock()
    )
    return _remove(volunteer_id, actor, context)


def _remove(volunteer_id: str, actor: Identity, context: Context) -> Volunteer:
    def work(session: ClientSession) -> Volunteer:
        person = context.store.people.get(volunteer_id, session)
        if not person.get("second_factor") or is_retry(person):
            return person
        _notify_and_sign_out(person, actor, context, session)
        changes: VolunteerChanges = {"second_factor": None}
        if context.settings.baseline and actor.volunteer_id != volunteer_id:
            changes |= evidence.add_step(person, "factor", actor.volunteer_id, context.clock())
        return context.store.people.change_silently(person, changes, session)

    return context.store.transaction(work)


def _notify_and_sign_out(
    person: Volunteer, actor: Identity, context: Context, session: ClientSession
) -> None:
    """Notify the owner, and end every session but the one that made the change."""
    at = context.clock()
    context.store.people.append_event(
        person["_id"], credential_changed_event(person, "second_factor", at), session
    )
    context.store.sessions.end_others(person["_id"], actor.session_id, at, session)
