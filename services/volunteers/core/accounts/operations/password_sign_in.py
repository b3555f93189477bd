"""Start a session with a phone or volunteer number and a password.

The steps are the rate limits, the password, and the second factor if there is one. A password that
was set aside also needs proof of the phone; see phone_proofs.py.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.domain import (
    FREE_ATTEMPTS_PER_ACCOUNT,
    FREE_ATTEMPTS_PER_IP,
    MAX_ACCOUNT_DELAY_SECONDS,
)
from services.volunteers.core.accounts.operations.phone_proofs import accept_phone
from services.volunteers.core.accounts.operations.second_factors import check_one_time_code
from services.volunteers.core.accounts.operations.sessions import sign_out
from services.volunteers.core.accounts.operations.tokens import SessionTokens, issue_tokens
from services.volunteers.core.accounts.store.sessions import SMS
from services.volunteers.core.accounts.store.throttles import TooManyTries
from services.volunteers.core.people.domain import evidence
from services.volunteers.core.records.domain.formats import is_volunteer_number
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.store import Store
from shared.context import named_accounts
from shared.observability.logs import logger
from shared.parsing.phones import parse_phone
from shared.refusal import Changed, Conflict, Invalid
from shared.security.tokens import NotSignedIn


class SignInFailed(NotSignedIn):
    """Raised for invalid credentials, without revealing which part was wrong."""

    zh = "手机号或密码不正确。"
    en = "The phone number or password is incorrect."


class SeveralAccounts(Conflict):
    zh = "有多人使用这个手机号和密码，请改用志愿者编号登录。"
    en = "More than one account uses these details. Sign in with your volunteer number."


class PhoneProofNeeded(Invalid):
    """Raised for a correct password that was set aside when the phone was first proved."""

    zh = (
        "请先用短信验证码登录一次，证明手机号是您的，再在菜单中点“用密码登录”，"
        "以后就能直接用这个密码。收不到短信的，请联系所在的村（社区）妇联。"
    )
    en = (
        "First sign in once with an SMS code, to show that the phone is yours. Then choose "
        "“Sign in with password” in the menu, and this password will work again. If you "
        "cannot get a code, contact your local women's federation."
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class SignInRequest:
    """The credentials and client IP address of a sign-in request."""

    phone: object
    """A phone number, or a volunteer number."""
    password: str = field(repr=False)
    address: str
    device: str = ""
    """The client's User-Agent header."""
    one_time_code: str | None = field(default=None, repr=False)
    skip_second_factor: bool = False
    """Whether to skip the one-time code, for a signed-in user who just changed their password."""
    session_id: str = ""
    """The session that the caller already has, which may prove that she holds the phone."""


@dataclass(frozen=True, slots=True)
class _SignInAttempt:
    """A sign-in attempt, recorded in the application log and the user's sign-in history."""

    store: Store
    volunteer_ids: list[str]
    credentials: SignInRequest
    at: datetime

    @property
    def ip_hash(self) -> str:
        """Return the keyed hash of the client's IP address."""
        return self.store.vault.hash_ip(self.credentials.address)

    def log(self, outcome: str) -> None:
        named_accounts.set(tuple(self.volunteer_ids))
        logger().info(
            "sign-in", outcome=outcome, volunteer_ids=self.volunteer_ids, place=self.ip_hash
        )

    def record(self, outcome: str) -> None:
        self.log(outcome)
        succeeded = outcome == "signed in"
        device = self.credentials.device
        self.store.sign_ins.record(
            self.volunteer_ids, self.ip_hash, device, self.at, went_well=succeeded
        )


def sign_in(credentials: SignInRequest, *, context: Context) -> SessionTokens:
    """Start a session.

    Raises SignInFailed, SeveralAccounts, PhoneProofNeeded, TooManyTries, PhoneUnreadable.
    """
    store = context.store
    at = context.clock()
    login = _parse_login(credentials, context)
    accounts = _find_accounts(login, store)
    attempt = _SignInAttempt(store, [account["_id"] for account in accounts], credentials, at)
    person = _check_password(login, accounts, attempt)
    attempt = replace(attempt, volunteer_ids=[person["_id"]])
    if person.get("second_factor") and not credentials.skip_second_factor:
        _check_second_factor(person, attempt)
    person = _apply_further_proofs(person, attempt, context)
    _rehash_if_outdated(person, credentials.password, store)
    attempt.record("signed in")
    token = store.sessions.begin(person["_id"], credentials.device, at)
    latest = store.people.get(person["_id"])
    if _credentials_version(latest) != _credentials_version(person):
        sign_out(token, context=context)  # the credentials changed during the check
        raise SignInFailed()
    return issue_tokens(person, token, context, at, store.people.find_child_ids(person))


def _parse_login(credentials: SignInRequest, context: Context) -> str:
    """Return the volunteer number, or the phone number as it is stored. Raises PhoneUnreadable."""
    text = str(credentials.phone)
    if is_volunteer_number(text):
        return text
    return parse_phone(credentials.phone, context.settings.phone_region)


def _find_accounts(login: str, store: Store) -> list[Volunteer]:
    """Return the accounts that have a password and this phone, or this own or claimed number."""
    if is_volunteer_number(login):
        people = store.people.find_by_number(login) or store.claims.find_claimant(login)
    else:
        people = store.people.find_by_phone(login)
    return [person for person in people if person["password_hash"]]


def _check_password(
    login: str, accounts: Sequence[Volunteer], attempt: _SignInAttempt
) -> Volunteer:
    """Return the account with this password. Raises TooManyTries, SignInFailed, SeveralAccounts."""
    throttles = attempt.store.throttles
    address = attempt.credentials.address
    at = attempt.at
    try:
        is_known_ip = _apply_rate_limits(login, attempt)
    except TooManyTries:
        attempt.log("refused")
        raise
    matches = _match_password(accounts, attempt.credentials.password, attempt.store)
    if not matches:
        throttles.count_failure("address", address, at=at, free_attempts=FREE_ATTEMPTS_PER_IP)
        attempt.record("failed")
        raise SignInFailed()
    # Attempts are counted before the password is checked, so a correct one is taken back.
    if not is_known_ip:
        throttles.refund_attempt("account", login, at=at)
    if len(accounts) > 1:  # on a shared phone, success must not reset the failure count
        throttles.refund_attempt("sign in", login, address, at=at)
    else:
        throttles.reset("sign in", login, address)
    if len(matches) > 1:
        raise SeveralAccounts(field="phone")
    return matches[0]


def _apply_rate_limits(login: str, attempt: _SignInAttempt) -> bool:
    """Apply the rate limits and return whether the account has used this IP address before.

    There are three limits: per login and IP address, so attackers cannot lock the owner out; per IP
    address, against password spraying; and per account, for unfamiliar addresses. Raises
    TooManyTries.
    """
    throttles = attempt.store.throttles
    address = attempt.credentials.address
    at = attempt.at
    throttles.check("address", address, at=at)
    throttles.count("sign in", login, address, at=at)
    if attempt.store.sign_ins.has_signed_in_from(attempt.volunteer_ids, attempt.ip_hash):
        return True
    free_attempts = FREE_ATTEMPTS_PER_ACCOUNT
    max_delay = MAX_ACCOUNT_DELAY_SECONDS
    throttles.count("account", login, at=at, free_attempts=free_attempts, max_delay=max_delay)
    return False


def _match_password(accounts: Sequence[Volunteer], password: str, store: Store) -> list[Volunteer]:
    """Return the accounts that match the password. With none, a dummy check equalises timing."""
    if not accounts:
        store.passwords.verify(password, None)
    return [
        account
        for account in accounts
        if store.passwords.verify(password, account["password_hash"])
    ]


def _check_second_factor(person: Volunteer, attempt: _SignInAttempt) -> None:
    """Verify the one-time code and log failures. Raises the errors of check_one_time_code."""
    code = attempt.credentials.one_time_code
    address = attempt.credentials.address
    try:
        check_one_time_code(person, code, address, store=attempt.store, at=attempt.at)
    except Invalid:
        if code:
            attempt.record("failed")
        else:
            attempt.log("code asked for")
        raise


def _apply_further_proofs(
    person: Volunteer, attempt: _SignInAttempt, context: Context
) -> Volunteer:
    """Credit the phone or second factor shown with the password. Raises PhoneProofNeeded.

    A password that was set aside works again if the caller is already signed in by SMS code. A
    second factor that is older than an unconfirmed reset confirms that reset. Both are saved.
    """
    store = context.store
    credentials = attempt.credentials
    current_session = credentials.session_id and store.sessions.find_own(
        credentials.session_id, person["_id"]
    )
    has_phone = bool(current_session and current_session.get("method") == SMS)
    if person.get("set_aside") and not has_phone:
        attempt.record("failed")
        raise PhoneProofNeeded()
    clears_reset = not credentials.skip_second_factor and evidence.is_cleared_by_second_factor(
        person
    )
    if not (clears_reset or person.get("set_aside")):
        return person

    def work(session: ClientSession) -> Volunteer:
        latest = store.people.get(person["_id"], session)
        if latest["password_hash"] != person["password_hash"]:
            raise SignInFailed()
        if clears_reset:
            changes = evidence.remove_steps(latest, ["reset"])
            latest = store.people.change_silently(latest, changes, session)
        return accept_phone(latest, context, session) if latest.get("set_aside") else latest

    return store.transaction(work)


def _rehash_if_outdated(person: Volunteer, password: str, store: Store) -> None:
    """Rehash the password if the hash parameters changed. On a write conflict, skip it."""
    if person["password_hash"] and store.passwords.needs_rehash(person["password_hash"]):
        try:
            store.people.change_silently(person, {"password_hash": store.passwords.hash(password)})
        except Changed:
            return


def _credentials_version(person: Volunteer) -> tuple[datetime | None, datetime | None]:
    """Return a value that changes when all tokens are revoked or the second factor changes."""
    factor = person.get("second_factor")
    return person.get("not_before"), factor["since"] if factor else None
