"""Sign in with a phone (or volunteer number) and password."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from services.volunteers.context import Context
from services.volunteers.domain.numbers import is_number
from services.volunteers.domain.patience import (
    FREE_TRIES_OF_ACCOUNT,
    FREE_TRIES_OF_ADDRESS,
    LONGEST_SECONDS_OF_ACCOUNT,
)
from services.volunteers.operations.accounts.set_second_factor import check_one_time_code
from services.volunteers.operations.accounts.sign_out import sign_out
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from services.volunteers.store.phones import read_phone
from services.volunteers.store.throttles import TooManyTries
from shared.auth import Grant, Identity
from shared.logs import logger
from shared.refusal import Changed, Conflict, Invalid
from shared.storage.mongo import Document
from shared.tokens import NotSignedIn, sign


class SignInFailed(NotSignedIn):
    """Raised when nobody has this phone and password; which of the two is wrong stays open."""

    zh = "手机号或密码不对。"
    en = "The phone number or the password is wrong."


class SeveralAccounts(Conflict):
    """Raised when a family shares phone and password."""

    zh = "有多人使用这个手机号和密码，请改用志愿者编号登录。"
    en = "Several volunteers use this phone and password. Sign in with the volunteer number."


@dataclass(frozen=True, slots=True, kw_only=True)
class SignIn:
    """Who asks, and the address she asks from."""

    phone: object
    """A phone number, or a volunteer number."""
    password: str = field(repr=False)
    address: str
    device: str = ""
    """What her browser or program says it is."""
    one_time_code: str | None = field(default=None, repr=False)
    known: bool = False
    """Signed in already, and only her password is new: no one-time code is asked for."""


@dataclass(frozen=True, slots=True)
class Signed:
    """What a person who is signed in holds."""

    volunteer_id: str
    access_token: str = field(repr=False)
    expires_at: datetime
    refresh_token: str = field(repr=False)


def sign_in(asked: SignIn, *, context: Context) -> Signed:
    """A new session. Raises SignInFailed, SeveralAccounts, TooManyTries, PhoneUnreadable."""
    at = context.clock()
    typed = str(asked.phone)
    who = typed if is_number(typed) else read_phone(asked.phone, context.settings.phone_region)
    holders = _holders(who, context.store)
    trace = _Trace(context.store, [one["_id"] for one in holders], asked, at)
    try:
        known = _count(who, trace)
    except TooManyTries:
        trace.log("refused")
        raise
    fitting = _fitting(holders, asked.password, context.store)
    if not fitting:
        context.store.throttles.failed("address", asked.address, at=at, free=FREE_TRIES_OF_ADDRESS)
        trace.leave("failed")
        raise SignInFailed()
    if not known:
        context.store.throttles.take_back("account", who, at=at)
    if len(holders) > 1:  # her own password must not give her new tries at another's
        context.store.throttles.take_back("sign in", who, asked.address, at=at)
    else:
        context.store.throttles.succeeded("sign in", who, asked.address)
    if len(fitting) > 1:
        raise SeveralAccounts(field="phone")
    person = fitting[0]
    trace = replace(trace, whose=[person["_id"]])
    if person.get("second_factor") and not asked.known:
        _ask_for_code(person, trace)
    _renew_hash(person, asked.password, context.store)
    trace.leave("signed in")
    token = context.store.sessions.begin(person["_id"], asked.device, at)
    if _credentials_version(context.store.people.get(person["_id"])) != _credentials_version(
        person
    ):
        sign_out(token, context=context)  # they changed while they were being checked
        raise SignInFailed()
    return signed(person, token, context.settings, at)


@dataclass(frozen=True, slots=True)
class _Trace:
    """What stays of a try: a line in the log, and what she is shown."""

    store: Store
    whose: list[str]
    asked: SignIn
    at: datetime

    @property
    def place(self) -> str:
        return self.store.vault.place(self.asked.address)

    def log(self, outcome: str) -> None:
        logger().info("sign-in", outcome=outcome, volunteer_ids=self.whose, place=self.place)

    def leave(self, outcome: str) -> None:
        self.log(outcome)
        went_well = outcome == "signed in"
        device = self.asked.device
        self.store.sign_ins.note(self.whose, self.place, device, self.at, went_well=went_well)


def _credentials_version(person: Document) -> tuple[datetime | None, datetime | None]:
    return person.get("not_before"), (person.get("second_factor") or {}).get("since")


def _ask_for_code(person: Document, trace: _Trace) -> None:
    """Raises what check_one_time_code raises."""
    code, address = trace.asked.one_time_code, trace.asked.address
    try:
        check_one_time_code(person, code, address, store=trace.store, at=trace.at)
    except Invalid:
        if code:
            trace.leave("failed")
        else:
            trace.log("code asked for")
        raise


def _count(who: str, trace: _Trace) -> bool:
    """Count a try. Returns whether she signed in from this place before. Raises TooManyTries.

    For this phone from this address, so that a guesser elsewhere does not lock the owner out; for
    the address, widely, against guessing many phones; for the account, where she never was.
    """
    throttles, address, at = trace.store.throttles, trace.asked.address, trace.at
    throttles.check("address", address, at=at)
    throttles.count("sign in", who, address, at=at)
    if trace.store.sign_ins.was_there(trace.whose, trace.place):
        return True
    free, longest = FREE_TRIES_OF_ACCOUNT, LONGEST_SECONDS_OF_ACCOUNT
    throttles.count("account", who, at=at, free=free, longest=longest)
    return False


def signed(person: Document, refresh_token: str, own: VolunteerSettings, at: datetime) -> Signed:
    """The answer to a sign-in or refresh, with the roles held now."""
    minutes = own.access_token_minutes
    session_id = refresh_token.partition(".")[0]
    who = replace(identity_of(person), session_id=session_id)
    token = sign(who, own.token_private_key, at=at, minutes=minutes)
    return Signed(person["_id"], token, at + timedelta(minutes=minutes), refresh_token)


def identity_of(person: Document) -> Identity:
    """Who this is, for the token. Somebody suspended keeps her records but no role; so does who
    has a password by a code that nobody but its issuer stands for (``vouch_for_password``)."""
    provisional = person.get("provisional_by") is not None
    grants = person["grants"] if person["status"] == "active" and not provisional else []
    return Identity(
        person["_id"],
        person["number"],
        tuple(Grant(one["role"], one["organisation_path"]) for one in grants),
        person["language"],
        provisional,
        since=int(person["not_before"].timestamp()) if "not_before" in person else 0,
        name=person["name"],
    )


def _holders(who: str, store: Store) -> list[Document]:
    """Those with this phone or number who have a password."""
    found = store.people.of_number(who) if is_number(who) else store.people.of_phone(who)
    return [person for person in found if person["password_hash"]]


def _fitting(holders: Sequence[Document], password: str, store: Store) -> list[Document]:
    """Those with this password; where there is nobody, as much time is spent."""
    if not holders:
        store.passwords.fits(password, None)
    return [one for one in holders if store.passwords.fits(password, one["password_hash"])]


def _renew_hash(person: Document, password: str, store: Store) -> None:
    """Hash again when the profile changed; another time will do if the record changes now."""
    if store.passwords.outdated(person["password_hash"]):
        try:
            store.people.change_silently(person, {"password_hash": store.passwords.hash(password)})
        except Changed:
            return
