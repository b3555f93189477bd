"""Sign in with a phone or volunteer number, rotate refresh tokens, detect their reuse, sign out.

- A *limited* session began with an SMS code or WeChat (its ``method``) instead of the password.
- *Powers* are permissions over other people's data. A limited session has none, nor has a
  *provisional* account, whose password staff could have set. See people/domain/evidence.py.
- A password is *set aside* until its user also shows that she has the phone; see phone_proofs.py.
- The *baseline* is an optional setting that gives staff a second factor and an idle limit.
- A refresh's ``purpose`` says why it was requested. Only a user's "action" restarts the idle limit;
  a "reload", a background "poll" and a check-in "screen" do not.

An account's *generation* is a number that rises to revoke its links and codes. ``not_before``
revokes the access tokens issued before it. ``child_ids`` are the children whose guardian the user
is.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from services.volunteers.accounts.domain import (
    FREE_ATTEMPTS_PER_ACCOUNT,
    FREE_ATTEMPTS_PER_IP,
    MAX_ACCOUNT_DELAY_SECONDS,
)
from services.volunteers.accounts.operations.phone_proofs import accept_phone
from services.volunteers.accounts.operations.second_factors import check_one_time_code
from services.volunteers.accounts.operations.staff_sessions import apply_baseline, is_under_baseline
from services.volunteers.accounts.store.sessions import SMS, WECHAT
from services.volunteers.accounts.store.throttles import TooManyTries
from services.volunteers.context import Context
from services.volunteers.organisations.store.queries import retry_on_conflict
from services.volunteers.people.domain import evidence
from services.volunteers.records.domain.formats import is_volunteer_number
from services.volunteers.records.domain.types import Volunteer
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.baseline import Purpose
from shared.context import named_accounts
from shared.contracts.volunteers import RenewalReused
from shared.observability.logs import logger
from shared.parsing.phones import parse_phone
from shared.refusal import Changed, Conflict, Invalid
from shared.replicas.branches import branch_id_of
from shared.security.auth import Grant, Identity, Proof
from shared.security.tokens import NotSignedIn, sign
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry

_GRACE = timedelta(seconds=10)
_MAX_SCREEN_IDLE = timedelta(hours=24)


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
class SessionTokens:
    """The access and refresh tokens of a session."""

    volunteer_id: str
    access_token: str = field(repr=False)
    expires_at: datetime
    refresh_token: str = field(repr=False)


def sign_in(credentials: SignInRequest, *, context: Context) -> SessionTokens:
    """Start a session.

    Raises SignInFailed, SeveralAccounts, PhoneProofNeeded, TooManyTries, PhoneUnreadable.
    """
    at = context.clock()
    raw_login = str(credentials.phone)
    login = (
        raw_login
        if is_volunteer_number(raw_login)
        else parse_phone(credentials.phone, context.settings.phone_region)
    )
    accounts = _find_accounts(login, context.store)
    attempt = _SignInAttempt(
        context.store, [account["_id"] for account in accounts], credentials, at
    )
    try:
        known_ip = _apply_rate_limits(login, attempt)
    except TooManyTries:
        attempt.log("refused")
        raise
    matches = _match_password(accounts, credentials.password, context.store)
    if not matches:
        context.store.throttles.count_failure(
            "address", credentials.address, at=at, free_attempts=FREE_ATTEMPTS_PER_IP
        )
        attempt.record("failed")
        raise SignInFailed()
    # Attempts are counted before the password is checked, so a correct one is taken back.
    if not known_ip:
        context.store.throttles.refund_attempt("account", login, at=at)
    if len(accounts) > 1:  # on a shared phone, success must not reset the failure count
        context.store.throttles.refund_attempt("sign in", login, credentials.address, at=at)
    else:
        context.store.throttles.reset("sign in", login, credentials.address)
    if len(matches) > 1:
        raise SeveralAccounts(field="phone")
    person = matches[0]
    attempt = replace(attempt, volunteer_ids=[person["_id"]])
    if person.get("second_factor") and not credentials.skip_second_factor:
        _check_second_factor(person, attempt)
    person = _apply_further_proofs(person, attempt, context)
    _rehash_if_outdated(person, credentials.password, context.store)
    attempt.record("signed in")
    token = context.store.sessions.begin(person["_id"], credentials.device, at)
    if _credentials_version(context.store.people.get(person["_id"])) != _credentials_version(
        person
    ):
        sign_out(token, context=context)  # the credentials changed during the check
        raise SignInFailed()
    return issue_tokens(person, token, context, at, context.store.people.find_child_ids(person))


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


def _credentials_version(person: Volunteer) -> tuple[datetime | None, datetime | None]:
    """Return a value that changes when all tokens are revoked or the second factor changes."""
    factor = person.get("second_factor")
    return person.get("not_before"), factor["since"] if factor else None


def _apply_further_proofs(
    person: Volunteer, attempt: _SignInAttempt, context: Context
) -> Volunteer:
    """Credit the phone or second factor shown with the password. Raises PhoneProofNeeded.

    A password that was set aside works again if the caller is already signed in by SMS code. A
    second factor that is older than an unconfirmed reset confirms that reset. Both are saved.
    """
    store = context.store
    credentials = attempt.credentials
    current = credentials.session_id and store.sessions.find_own(
        credentials.session_id, person["_id"]
    )
    has_phone = bool(current and current.get("method") == SMS)
    if person.get("set_aside") and not has_phone:
        attempt.record("failed")
        raise PhoneProofNeeded()
    is_cleared = not credentials.skip_second_factor and evidence.is_cleared_by_second_factor(person)
    if not (is_cleared or person.get("set_aside")):
        return person

    def work(session: ClientSession) -> Volunteer:
        latest = store.people.get(person["_id"], session)
        if latest["password_hash"] != person["password_hash"]:
            raise SignInFailed()
        if is_cleared:
            changes = evidence.remove_steps(latest, ["reset"])
            latest = store.people.change_silently(latest, changes, session)
        return accept_phone(latest, context, session) if latest.get("set_aside") else latest

    return store.transaction(work)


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


def issue_tokens(
    person: Volunteer,
    refresh_token: str,
    context: Context,
    at: datetime,
    child_ids: tuple[str, ...] = (),
    *,
    method: str | None = None,
    active_at: datetime | None = None,
) -> SessionTokens:
    """Sign an access token with the user's current roles and pair it with the refresh token."""
    settings = context.settings
    minutes = settings.access_token_minutes
    session_id = refresh_token.partition(".")[0]
    identity = replace(build_identity(person, method), session_id=session_id)
    if identity.opens_powers:
        identity = replace(identity, child_ids=child_ids)
    if settings.baseline:
        named_accounts.set((person["_id"],))
        identity = apply_baseline(identity, person, active_at or at, context.store)
        if identity.active_at:  # a program that refreshes on expiry must not count as idle
            minutes = min(minutes, settings.baseline.idle_minutes // 2)
    token = sign(identity, settings.token_private_key, at=at, minutes=minutes)
    return SessionTokens(person["_id"], token, at + timedelta(minutes=minutes), refresh_token)


def build_identity(person: Volunteer, method: str | None = None) -> Identity:
    """Build the identity of a session that began with the password, or else by ``method``.

    This is the one place that decides what a session has proved.

    Its ``proof`` is "staff" if the account rests on one coordinator's word, "phone" if it rests on
    a code or another unconfirmed step, and otherwise "password". Only the last carries roles.
    """
    proof: Proof = "password"
    # A "handover" is a claim or merge that one coordinator accepted. The other CLOSING_POWERS are a
    # reset or claim by code, and the removal of the second factor by staff.
    if evidence.has_step(person, "handover"):
        proof = "staff"
    elif method or evidence.has_step(person, *evidence.CLOSING_POWERS):
        proof = "phone"
    has_staff_number = method == SMS and evidence.get_editor(person, "phone") is not None
    provisional = person.get("provisional_by") is not None or has_staff_number
    has_roles = person["status"] == "active" and proof == "password" and not provisional
    grants = person["grants"] if has_roles else []
    return Identity(
        person["_id"],
        person["number"],
        tuple(Grant(grant["role"], grant["organisation_path"]) for grant in grants),
        person["language"],
        provisional,
        since=int(person["not_before"].timestamp()) if "not_before" in person else 0,
        name=person["name"],
        limited=method is not None,
        proof=proof,
        generation=person.get("generation", 0),
        home_branch_id=branch_id_of(person["organisation_path"]),
    )


def is_newly_confirmed(actor: Identity, store: Store) -> bool:
    """Return whether the session's next token will open the powers that this one does not.

    A ``restriction`` comes from the baseline. "network" means that the caller is outside the
    allowed networks, which no new token changes. Any other ends once a second factor is set up.
    """
    if actor.limited or actor.opens_powers or actor.restriction == "network":
        return False
    person = store.people.get(actor.volunteer_id)
    if actor.restriction and not person.get("second_factor"):
        return False
    return build_identity(person).opens_powers


def _find_accounts(login: str, store: Store) -> list[Volunteer]:
    """Return the accounts that have a password and this phone, or this own or claimed number."""
    accounts = (
        store.people.find_by_number(login) or store.claims.find_claimant(login)
        if is_volunteer_number(login)
        else store.people.find_by_phone(login)
    )
    return [person for person in accounts if person["password_hash"]]


def _match_password(accounts: Sequence[Volunteer], password: str, store: Store) -> list[Volunteer]:
    """Return the accounts that match the password. With none, a dummy check equalises timing."""
    if not accounts:
        store.passwords.verify(password, None)
    return [
        account
        for account in accounts
        if store.passwords.verify(password, account["password_hash"])
    ]


def _rehash_if_outdated(person: Volunteer, password: str, store: Store) -> None:
    """Rehash the password if the hash parameters changed. On a write conflict, skip it."""
    if person["password_hash"] and store.passwords.needs_rehash(person["password_hash"]):
        try:
            store.people.change_silently(person, {"password_hash": store.passwords.hash(password)})
        except Changed:
            return


class SessionOver(NotSignedIn):
    """Raised when a refresh token is used, unknown or expired."""

    zh = "登录已过期，请重新登录。"
    en = "Your session has expired. Sign in again."


class SessionIdle(SessionOver):
    """Raised when a staff session has passed the security baseline's idle limit."""

    zh = "长时间未操作，已自动退出，请重新登录。"
    en = "You were signed out after a period of inactivity. Sign in again."


def refresh_session(token: str, *, context: Context, purpose: Purpose = "action") -> SessionTokens:
    """Issue new tokens with the user's current roles. Raises SessionOver.

    Reuse of a rotated token indicates theft: the session ends and the owner is notified. Reuse
    within ten seconds (two tabs) or by an idempotent retry does not count as theft.
    """
    at = context.clock()
    active_at = _check_idle_limit(token, purpose, context, at)
    rotated = context.store.sessions.rotate(token, at)
    if rotated is None:
        session = context.store.sessions.find_by_token(token)
        if session and at < session["expires_at"] and at - session["rotated_at"] > _GRACE:
            _end_stolen_session(session, context.store, at)
        raise SessionOver()
    session, next_token = rotated
    person = context.store.people.get(session["volunteer_id"])
    if not context.store.sessions.find_own(session["_id"], person["_id"]):
        raise SessionOver()  # it ended meanwhile, and must get no token of the next generation
    if _is_idle(session, person, context.settings, at):
        context.store.transaction(
            lambda db_session: context.store.sessions.end(session, at, db_session)
        )
        raise SessionOver()
    child_ids = context.store.people.find_child_ids(person)
    method = session.get("method")
    # This holds when the refresh counts as an action under the baseline.
    if active_at == at:
        context.store.sessions.record_action(session["_id"], at)
    return issue_tokens(
        person, next_token, context, at, child_ids, method=method, active_at=active_at
    )


def _check_idle_limit(
    token: str, purpose: Purpose, context: Context, at: datetime
) -> datetime | None:
    """Return the time of the last action, or None without the baseline. Raises SessionIdle.

    A refused poll leaves the session to the check-in screen that may be open in another tab.
    """
    store = context.store
    baseline = context.settings.baseline
    if not baseline or not (session := store.sessions.find_by_token(token)):
        return None
    active_at: datetime = session.get("active_at") or session["began_at"]
    limit = _MAX_SCREEN_IDLE if purpose == "screen" else timedelta(minutes=baseline.idle_minutes)
    is_idle = at - active_at.replace(microsecond=0) > limit and not session.get("method")
    if is_idle and is_under_baseline(store.people.get(session["volunteer_id"]), context):
        if purpose != "poll":
            store.transaction(lambda db_session: store.sessions.end(session, at, db_session))
        raise SessionIdle()
    return at if purpose == "action" else active_at


def _is_idle(
    session: Document, person: Volunteer, settings: VolunteerSettings, at: datetime
) -> bool:
    """Return whether a coordinator's or administrator's session has passed the idle timeout.

    The timeout is ``office_idle_hours`` since the last refresh, with or without the baseline.
    """
    is_staff = any(grant["role"] in ("coordinator", "administrator") for grant in person["grants"])
    idle = timedelta(hours=settings.office_idle_hours)
    return bool(is_staff and idle and at - session["rotated_at"] > idle)


def _end_stolen_session(session: Document, store: Store, at: datetime) -> None:
    volunteer_id = session["volunteer_id"]
    logger().warning("refresh token used twice", volunteer_id=volunteer_id)
    event = outbox_entry(RenewalReused, volunteer_id, {"volunteer_id": volunteer_id}, at=at)
    retry_on_conflict(
        lambda: store.people.change_silently(store.people.get(volunteer_id), {}, events=[event])
    )
    store.transaction(lambda db_session: store.sessions.end(session, at, db_session))


def sign_out(token: str, *, context: Context) -> None:
    """End the refresh token's session, even if the token was rotated (possibly by a thief).

    An unknown token is ignored (RFC 7009, section 2.2), so the call is idempotent.
    """
    if user_session := context.store.sessions.find_by_token(token):
        context.store.transaction(
            lambda session: context.store.sessions.end(user_session, context.clock(), session)
        )


def end_session(session_id: str, *, actor: Identity, context: Context) -> None:
    """End one of the actor's sessions. Unknown IDs and other users' sessions are ignored.

    Signing out another device's WeChat session removes the link, which would let it in again.
    Raises PasswordSignInNeeded if a limited session does so.
    """
    sessions = context.store.sessions
    user_session = sessions.find_own(session_id, actor.volunteer_id)
    if user_session is None:
        return
    if user_session.get("method") == WECHAT and session_id != actor.session_id:
        actor.require_password_sign_in()
        context.store.transaction(
            lambda session: sessions.unlink_wechat(actor.volunteer_id, context.clock(), session)
        )
    else:
        context.store.transaction(
            lambda session: sessions.end(user_session, context.clock(), session)
        )


def sign_out_everywhere(*, actor: Identity, context: Context) -> None:
    """End all sessions of the actor, and the links and codes of her account.

    Holding her phone is not enough to cancel a sign-in code with which she could recover it.
    """

    def work(session: ClientSession) -> None:
        person = context.store.people.get(actor.volunteer_id, session)
        if is_retry(person):
            return
        if person["sign_in_code"] and actor.opens_powers:
            context.store.people.change_silently(person, {"sign_in_code": None}, session)
        context.store.sessions.start_generation(actor.volunteer_id, context.clock(), session)

    context.store.transaction(work)
