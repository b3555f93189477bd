"""Send six-digit codes by SMS or email, and check them.

A code is stored as a hash, expires in minutes, allows a few attempts and works once. The
notifications service sends it from the outbox, so no request waits for a provider.

A code's *subject* says what it authorises, such as one claim; that of a password reset is None. It
is accepted for no other subject. Errors and timing do not show whether there was a recipient.

``address`` is the caller's IP address. A stored code's ``by`` is its channel, and ``tries`` the
attempts that it has left.
"""

import secrets
from collections.abc import Sequence
from datetime import timedelta

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.domain import (
    CODES_PER_IP_A_DAY,
    CODES_PER_RECIPIENT_A_DAY,
    FREE_CODES,
    FREE_CODES_PER_IP,
    MAX_CODE_DELAY_SECONDS,
    MAX_RESET_CODE_ATTEMPTS,
    RESET_CODE_MINUTES,
)
from services.volunteers.core.accounts.store.codes import StoredCode
from services.volunteers.core.accounts.store.throttles import TooManyTries
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.sms_budget.domain import TOTAL
from shared.contracts.envelope import format_instant
from shared.contracts.volunteers import PasswordCodeRequested
from shared.ids import new_id
from shared.refusal import Conflict, Invalid
from shared.storage import restore_hold
from shared.storage.outbox import outbox_entry

_DAY = timedelta(days=1)


class OwnCodeWrong(Invalid):
    """Raised when a code is incorrect, expired, used or out of attempts."""

    zh = "验证码不正确或已失效，请核对后重新输入，或重新获取。"
    en = "That code is incorrect or has expired. Check it or request a new one."


class SmsLimitReached(Conflict):
    """Raised for every number once the office's daily limit of SMS codes is reached."""

    zh = "今天的短信验证码已发完。请用密码登录、明天再试，或联系村（社区）妇联。"
    en = (
        "No more codes can be sent by SMS today. Use your password, try again tomorrow or "
        "contact your local women's federation."
    )


class CodesHeld(Conflict):
    """Raised for every number while a restored copy is not confirmed as live."""

    zh = "系统刚恢复数据，暂时不能发送验证码。请用密码登录，或联系村（社区）妇联。"
    en = (
        "This site was just restored from a backup and cannot send codes yet. Use your password "
        "or contact your local women's federation."
    )


def available_channels(context: Context) -> set[str]:
    """Return the usable channels ("sms", "email"). Environment variables take precedence."""
    configured = {**context.store.channels.codes(), **context.settings.code_channels}
    return {channel for channel, enabled in configured.items() if enabled}


def count_request(requester: str, address: str, *, context: Context) -> None:
    """Count a request for a code, before it is known whether anybody gets one.

    ``requester`` is what the caller identified herself by. Raises CodesHeld, TooManyTries.
    """
    if restore_hold.is_held(context.store.database) and available_channels(context):
        raise CodesHeld
    throttles = context.store.throttles
    at = context.clock()
    throttles.count("ask for a code", address, at=at, free_attempts=FREE_CODES_PER_IP)
    max_delay = MAX_CODE_DELAY_SECONDS
    throttles.count(
        "ask for a code to", requester, at=at, free_attempts=FREE_CODES, max_delay=max_delay
    )
    if wait := _count_daily(f"from {address}", CODES_PER_IP_A_DAY, context):
        raise TooManyTries(seconds=wait)


def _count_daily(name: str, limit: int, context: Context) -> int:
    """Count one code; return the seconds until the limit allows another, or 0 within it."""
    at = context.clock()
    # ``hash_ip`` is a keyed hash of any text. It keeps phone numbers and addresses out of the key.
    usage = context.store.daily_counts.hit(context.store.vault.hash_ip(f"codes {name}"), at, _DAY)
    return int((usage.since + _DAY - at).total_seconds()) + 1 if usage.hits > limit else 0


def send_code(
    people: Sequence[Volunteer], channel: str, subject: str | None = None, *, context: Context
) -> None:
    """Send one code for people who share a phone or email address, replacing the subject's last.

    Nothing is sent without people or beyond a daily limit, and no error says so.
    """
    store = context.store
    at = context.clock()
    code = f"{secrets.randbelow(10**6):06}"
    hashed = store.passwords.hash(code)
    is_sent = _reserve(people, channel, context)
    # Without a recipient, the same work is done for a made-up id, to equalise timing.
    ids = [person["_id"] for person in people] if is_sent else [new_id()]
    until = at + timedelta(minutes=RESET_CODE_MINUTES)
    stored = StoredCode(
        _id=new_id(),
        volunteer_ids=ids,
        subject=subject,
        by=channel,
        hash=hashed,
        tries=MAX_RESET_CODE_ATTEMPTS,
        expires_at=until,
    )
    payload = {"volunteer_id": ids[0], "by": channel, "code": code, "until": format_instant(until)}
    event = outbox_entry(PasswordCodeRequested, ids[0], payload, at=at)

    def work(session: ClientSession) -> None:
        store.reset_codes.put(stored, session)
        store.people.append_event(ids[0], event, session)
        if not is_sent:
            store.reset_codes.delete(stored["_id"], session)

    store.transaction(work)


def _reserve(people: Sequence[Volunteer], channel: str, context: Context) -> bool:
    """Count a code for its recipient and for the office; return whether both limits allow it."""
    contact: str | None = None
    if people:
        contact = people[0]["phone"] if channel == "sms" else people[0]["email"]
    # Both counters are written even without a recipient, to equalise timing. ``spend`` returns
    # False for an empty list.
    is_allowed = not _count_daily(f"to {contact}", CODES_PER_RECIPIENT_A_DAY, context)
    is_allowed = is_allowed and bool(people)
    if channel != "sms":
        return is_allowed
    recipients = people if is_allowed else []
    return context.store.sms_counts.spend(recipients, context.today, context.clock())


def is_sms_limit_reached(context: Context) -> bool:
    """Return whether the whole site's daily limit of SMS codes is reached.

    Each branch may also have a share of that limit. Never tell a visitor that a share is used up:
    that would reveal which county a phone number is registered in.
    """
    limit = context.store.sms_counts.load_budget().total
    return not context.store.sms_counts.load_spending(context.today).allows({TOTAL: limit})


def check_code(
    code: str, volunteer_ids: Sequence[str], subject: str | None = None, *, context: Context
) -> list[StoredCode]:
    """Return these people's codes that match, using up an attempt of each. Raises OwnCodeWrong."""
    store = context.store
    stored = store.reset_codes.consume_attempts(volunteer_ids, subject, context.clock())
    if not stored:
        # Check a dummy hash, so that timing does not reveal that no code exists.
        store.passwords.verify(code, None)
    matches = [row for row in stored if store.passwords.verify(code, row["hash"])]
    if not matches:
        raise OwnCodeWrong(field="code")
    return matches


def spend_code(stored: StoredCode, session: ClientSession, *, context: Context) -> None:
    """Delete a checked code in the transaction that it authorises. Raises OwnCodeWrong."""
    if not context.store.reset_codes.delete(stored["_id"], session):
        raise OwnCodeWrong(field="code")
