"""Reset a forgotten password with a code sent by SMS or email."""

import secrets
from collections.abc import Sequence
from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from services.volunteers.accounts.domain import (
    FREE_CODES,
    FREE_CODES_PER_IP,
    MAX_CODE_DELAY_SECONDS,
    MAX_RESET_CODE_ATTEMPTS,
    RESET_CODE_MINUTES,
)
from services.volunteers.accounts.operations.passwords import is_password_retry, replace_password
from services.volunteers.accounts.operations.sessions import SeveralAccounts
from services.volunteers.context import Context
from services.volunteers.records.domain.formats import is_volunteer_number
from services.volunteers.records.domain.types import Volunteer
from services.volunteers.records.store.phones import can_receive_sms
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.contracts.envelope import format_instant
from shared.contracts.volunteers import PasswordCodeRequested
from shared.parsing.phones import parse_phone
from shared.refusal import Conflict, Invalid
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


class NoCodesHere(Conflict):
    """Raised when neither SMS nor email is configured."""

    zh = "本站尚未开通短信或邮件验证码，请携带证件到所在的村（社区）妇联办理。"
    en = (
        "This site cannot send codes by SMS or email. Take your ID document to your "
        "local women's federation to reset your password."
    )


class OwnCodeWrong(Invalid):
    """Raised when a reset code is incorrect, expired, used or out of attempts."""

    zh = "验证码不正确或已失效，请核对后重新输入，或重新获取。"
    en = "That code is incorrect or has expired. Check it or request a new one."


def available_channels(context: Context) -> set[str]:
    """Return the usable channels ("sms", "email"). Environment variables take precedence."""
    configured = {**context.store.channels.codes(), **context.settings.code_channels}
    return {channel for channel, enabled in configured.items() if enabled}


def request_reset_code(raw_login: object, *, address: str, context: Context) -> None:
    """Send a reset code to the accounts with this phone or volunteer number.

    Rate limiting and timing are the same for unknown accounts, to prevent enumeration. Raises
    NoCodesHere, PhoneUnreadable, TooManyTries.
    """
    channels = available_channels(context)
    if not channels:
        raise NoCodesHere()
    at, login = context.clock(), _parse_login(raw_login, context.settings)
    throttles, max_delay = context.store.throttles, MAX_CODE_DELAY_SECONDS
    accounts = _find_accounts(login, context.store)
    if any(is_retry(account) for account in accounts):
        return
    throttles.count("ask for a code", address, at=at, free_attempts=FREE_CODES_PER_IP)
    throttles.count(
        "ask for a code to", login, at=at, free_attempts=FREE_CODES, max_delay=max_delay
    )
    by_phone = [
        account for account in accounts if "sms" in channels and can_receive_sms(account["phone"])
    ]
    by_mail = [[account] for account in accounts if "email" in channels and account["email"]]
    if by_phone:  # accounts that share a phone share one code
        by_mail = []
    for people in by_mail or [by_phone]:
        _issue_code(people, "sms" if by_phone else "email", context.store, at)


def recover_password(
    raw_login: object, code: str, new: str, *, address: str, context: Context
) -> str:
    """Reset the password, end all sessions, notify the owner and return their volunteer number.

    The account becomes provisional if someone else entered the phone or email, or configured the
    channel in the browser, because that person could have received the code. Raises OwnCodeWrong,
    SeveralAccounts, PhoneUnreadable, TooManyTries.
    """
    at, login = context.clock(), _parse_login(raw_login, context.settings)
    context.store.throttles.count("own code", login, address, at=at)
    accounts = {account["_id"]: account for account in _find_accounts(login, context.store)}
    for account in accounts.values():
        if is_password_retry(account, new, context.store):
            return str(account["number"])
    stored_codes = context.store.reset_codes.consume_attempts(list(accounts), at)
    if not stored_codes:
        context.store.passwords.verify(code, None)
    matches = [row for row in stored_codes if context.store.passwords.verify(code, row["hash"])]
    if not matches:
        raise OwnCodeWrong(field="code")
    owner_ids = [
        volunteer_id
        for row in matches
        for volunteer_id in row["volunteer_ids"]
        if volunteer_id in accounts
    ]
    if len(owner_ids) > 1:
        raise SeveralAccounts(field="phone")
    person = accounts[owner_ids[0]]
    channel = matches[0]["by"]
    intermediary_id = context.store.accesses.contact_editors(person)[
        channel
    ] or _get_channel_editor(channel, context)
    provisional_by = None if intermediary_id == person["_id"] else intermediary_id
    replace_password(person["_id"], new, context, provisional_by=provisional_by)
    context.store.throttles.reset("own code", login, address)
    return str(person["number"])


def _get_channel_editor(channel: str, context: Context) -> str | None:
    """Return the ID of the user who configured the channel, or None if the environment did."""
    config = (
        None if channel in context.settings.code_channels else context.store.channels.get(channel)
    )
    return config["by"] if config else None


def _parse_login(raw_login: object, settings: VolunteerSettings) -> str:
    """Return the input as a volunteer number or a normalised phone number."""
    compact = "".join(str(raw_login).split())
    return (
        compact if is_volunteer_number(compact) else parse_phone(raw_login, settings.phone_region)
    )


def _find_accounts(login: str, store: Store) -> list[Volunteer]:
    return (
        store.people.find_by_number(login)
        if is_volunteer_number(login)
        else store.people.find_by_phone(login)
    )


def _issue_code(people: Sequence[Volunteer], by: str, store: Store, at: datetime) -> None:
    """Issue one code for all the accounts. It is hashed even for none, to equalise timing."""
    code = f"{secrets.randbelow(10**6):06}"
    hashed = store.passwords.hash(code)
    if not people:
        return
    ids, until = [account["_id"] for account in people], at + timedelta(minutes=RESET_CODE_MINUTES)
    payload = {"volunteer_id": ids[0], "by": by, "code": code, "until": format_instant(until)}
    event = outbox_entry(PasswordCodeRequested, ids[0], payload, at=at)

    def work(session: ClientSession) -> None:
        store.reset_codes.put(ids, by, hashed, MAX_RESET_CODE_ATTEMPTS, until, session)
        store.people.append_event(ids[0], event, session)

    store.transaction(work)
