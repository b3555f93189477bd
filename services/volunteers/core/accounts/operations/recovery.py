"""Reset a forgotten password with a code sent by SMS or email."""

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.codes import (
    SmsLimitReached,
    available_channels,
    check_code,
    count_request,
    is_sms_limit_reached,
    send_code,
)
from services.volunteers.core.accounts.operations.password_sign_in import SeveralAccounts
from services.volunteers.core.accounts.operations.passwords import (
    Reset,
    can_reset_by_code,
    is_password_retry,
    replace_password,
)
from services.volunteers.core.accounts.operations.phone_owners import (
    DORMANCY,
    IdEndingNeeded,
    SignInCodeNeeded,
    can_pass_id_check,
    identify,
    is_dormant,
)
from services.volunteers.core.accounts.operations.phone_proofs import is_pre_registered
from services.volunteers.core.accounts.store.codes import StoredCode
from services.volunteers.core.people.domain.volunteers import is_unclaimed
from services.volunteers.core.records.domain.formats import is_volunteer_number
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.records.store.phones import can_receive_sms
from services.volunteers.settings import VolunteerSettings
from shared.parsing.phones import parse_phone
from shared.refusal import Conflict
from shared.storage.repeats import is_retry


class NoCodesHere(Conflict):
    zh = (
        "本站未开通短信或邮件验证码。要重设密码，请带证件到所在的村（社区）妇联办理。"
        "工作人员请找系统管理员，或请运维人员在服务器上运行 kindhours reset-password。"
    )
    en = (
        "This site cannot send codes by SMS or email. Take your ID document to your "
        "local women's federation to reset your password. Staff ask an administrator, or have "
        "kindhours reset-password run on the server."
    )


def request_reset_code(raw_login: object, *, address: str, context: Context) -> None:
    """Send a reset code to the accounts with this phone or volunteer number.

    Rate limiting and timing are the same for unknown accounts, to prevent enumeration. Raises
    NoCodesHere, SmsLimitReached, PhoneUnreadable, TooManyTries.
    """
    channels = available_channels(context)
    if not channels:
        raise NoCodesHere()
    if is_sms_limit_reached(context) and not (channels := channels - {"sms"}):
        raise SmsLimitReached()
    login = _parse_login(raw_login, context.settings)
    accounts = _find_accounts(login, context)
    if any(is_retry(account) for account in accounts):
        accounts = []  # a retry is still counted, or the rate limit would reveal the account
    count_request(login, address, context=context)
    # The share of the SMS limit for these accounts is used up. An error would reveal where the
    # number is registered, so fall back to email silently.
    if not context.store.sms_counts.has_room(accounts, context.today):
        channels -= {"sms"}
    by_phone = [
        account for account in accounts if "sms" in channels and can_receive_sms(account["phone"])
    ]
    by_mail = [[account] for account in accounts if "email" in channels and account["email"]]
    if by_phone:  # accounts that share a phone share one code
        by_mail = []
    # With no recipient, this still runs once, with an empty list, so that the timing is the same.
    for people in by_mail or [by_phone]:
        send_code(people, "sms" if by_phone else "email", context=context)


def recover_password(
    raw_login: object, code: str, new: str, *, id_ending: str = "", address: str, context: Context
) -> str:
    """Reset the password, end all sessions, notify the owner and return their volunteer number.

    The new password proves only the phone, so it opens no powers until it is confirmed. The
    account becomes provisional if someone else entered the phone or email, or configured the
    channel in the browser, because that person could have received the code. An SMS code for a
    dormant account also needs ``id_ending``. Raises OwnCodeWrong, SeveralAccounts, PhoneUnreadable,
    TooManyTries, IdEndingNeeded, SignInCodeNeeded and the errors of identify.
    """
    at = context.clock()
    login = _parse_login(raw_login, context.settings)
    context.store.throttles.count("own code", login, address, at=at)
    accounts = {account["_id"]: account for account in _find_accounts(login, context)}
    for account in accounts.values():
        if is_password_retry(account, new, context.store):
            return str(account["number"])
    person, stored = _find_owner(accounts, code, id_ending, context)
    channel = stored["by"]
    # Whoever typed the contact, or else configured the channel, could have received the code.
    # ``Reset.by`` makes the account provisional unless it is None.
    intermediary_id = context.store.accesses.contact_editors(person)[
        channel
    ] or _get_channel_editor(channel, context)
    reset = Reset(
        by=None if intermediary_id == person["_id"] else intermediary_id,
        channel=channel,
        # A stranger may have registered with this number, so its first proof also removes the
        # account's email address.
        is_first_proof=channel == "sms" and is_pre_registered(person, context),
    )
    replace_password(person["_id"], new, context, reset=reset)
    context.store.throttles.reset("own code", login, address)
    return str(person["number"])


def check_reset_code(
    raw_login: object, code: str, *, id_ending: str = "", address: str, context: Context
) -> None:
    """Check a code before the new password is asked for. Only a failure uses up an attempt.

    Raises the errors of recover_password.
    """
    at = context.clock()
    login = _parse_login(raw_login, context.settings)
    context.store.throttles.count("own code", login, address, at=at)
    accounts = {account["_id"]: account for account in _find_accounts(login, context)}
    _, stored = _find_owner(accounts, code, id_ending, context)
    context.store.reset_codes.refund_attempt(stored["_id"])
    context.store.throttles.refund_attempt("own code", login, address, at=at)


def _find_owner(
    accounts: dict[str, Volunteer], code: str, id_ending: str, context: Context
) -> tuple[Volunteer, StoredCode]:
    """Return the one account that the code was sent for, and the stored code.

    Uses up an attempt. A long-unused account's number may have been reissued to a stranger, so its
    SMS code also needs ``id_ending``, the last six characters of the ID number.
    """
    matches = check_code(code, list(accounts), context=context)
    owner_ids = [
        volunteer_id
        for row in matches
        for volunteer_id in row["volunteer_ids"]
        if volunteer_id in accounts
    ]
    if len(owner_ids) > 1:
        raise SeveralAccounts(field="phone")
    person = accounts[owner_ids[0]]
    # An account that nobody has signed in to is dormant too, so exempt those created recently.
    is_old = context.clock() - person["created_at"] > DORMANCY
    if matches[0]["by"] == "sms" and is_old and is_dormant(person, context):
        if not can_pass_id_check(person):
            raise SignInCodeNeeded(field="code")
        if not id_ending:
            raise IdEndingNeeded(field="id_ending")
        identify([person], person["phone"] or "", id_ending, context)
    return person, matches[0]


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


def _find_accounts(login: str, context: Context) -> list[Volunteer]:
    """Return the profiles that a code may reset. Any other is treated as if it did not exist.

    A search by phone leaves out every unclaimed record, as the number may be shared or reissued.
    """
    people = context.store.people
    if is_volunteer_number(login):
        return [row for row in people.find_by_number(login) if can_reset_by_code(row, context)]
    return [person for person in people.find_by_phone(login) if not is_unclaimed(person)]
