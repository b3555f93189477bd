"""Start a limited session, which has no staff roles, with a code sent by SMS."""

from datetime import timedelta

from services.volunteers.context import Context
from services.volunteers.core.accounts.domain import RESEND_SECONDS
from services.volunteers.core.accounts.operations import codes
from services.volunteers.core.accounts.operations.limited_sessions import (
    Client,
    ProfileChoice,
    Proof,
    sign_in_limited,
)
from services.volunteers.core.accounts.operations.phone_owners import list_on_phone
from services.volunteers.core.accounts.operations.tokens import SessionTokens
from services.volunteers.core.accounts.store.sessions import SMS
from services.volunteers.core.records.store.phones import can_receive_sms
from shared.parsing.phones import parse_phone
from shared.refusal import Conflict, Invalid
from shared.storage.repeats import is_retry

_SUBJECT = "sign in"
_WAIT = timedelta(seconds=RESEND_SECONDS)


class SmsSignInOff(Conflict):
    zh = "本站尚未开通短信验证码，请用密码登录。"
    en = "This site cannot send codes by SMS. Sign in with your password."


class MobileNeeded(Invalid):
    zh = "这个号码收不到短信。请填写手机号，或用密码登录。"
    en = "This number cannot receive SMS. Enter a mobile number, or sign in with your password."


class CodeOpensNoAccount(Conflict):
    """Raised after a correct code if the phone's profiles are unclaimed or use a second factor."""

    zh = (
        "此号码不能用短信验证码登录。如果您从未登录过，请先注册；如果开启了两步验证，请用密码登录。"
    )
    en = (
        "You cannot sign in to this number with an SMS code. If you have never signed in, "
        "register first. If you use two-step verification, sign in with your password."
    )


def _wait_key(phone: str, context: Context) -> str:
    return context.store.vault.hash_ip(f"code sent to {phone}")


def request_sms_code(raw_phone: object, *, address: str, context: Context) -> None:
    """Send a code if the phone is registered and was sent none in the last minute.

    Raises SmsSignInOff, PhoneUnreadable, MobileNeeded, SmsLimitReached and TooManyTries, alike for
    unknown numbers.
    """
    if "sms" not in codes.available_channels(context):
        raise SmsSignInOff()
    phone = parse_phone(raw_phone, context.settings.phone_region)
    if not can_receive_sms(phone):
        raise MobileNeeded(field="phone")
    counts = context.store.daily_counts
    key = _wait_key(phone, context)
    at = context.clock()
    if counts.has_hit(key, at, _WAIT):
        return
    if codes.is_sms_limit_reached(context):
        raise codes.SmsLimitReached()
    codes.count_request(phone, address, context=context)
    people = list_on_phone(phone, context)
    is_repeat = counts.hit(key, at, _WAIT).hits > 1 or any(map(is_retry, people))
    # With no recipients, ``send_code`` sends nothing but takes the same time.
    codes.send_code([] if is_repeat else people, "sms", _SUBJECT, context=context)


def sign_in_with_sms(
    raw_phone: object,
    code: str,
    next_url: str,
    client: Client,
    *,
    password: str | None = None,
    context: Context,
) -> SessionTokens | ProfileChoice:
    """Use up the code, and open the phone's profile or offer a choice.

    Raises PhoneUnreadable, TooManyTries, OwnCodeWrong, CodeOpensNoAccount.
    """
    store = context.store
    phone = parse_phone(raw_phone, context.settings.phone_region)
    store.throttles.count("sms code", phone, client.address, at=context.clock())
    ids = [person["_id"] for person in list_on_phone(phone, context)]
    [stored, *_] = codes.check_code(code, ids, _SUBJECT, context=context)
    if not store.reset_codes.use(stored["_id"]):
        raise codes.OwnCodeWrong(field="code")
    store.throttles.reset("sms code", phone, client.address)
    store.daily_counts.forget(_wait_key(phone, context))  # a relative may be next
    result = sign_in_limited(
        Proof(SMS, phone, password=password), next_url, client, context=context
    )
    if result is None:
        raise CodeOpensNoAccount()
    return result
