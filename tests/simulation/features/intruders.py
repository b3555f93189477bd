"""The people who want more than they were given, and the sessions and secrets that they collect.

A *target* is a woman on whom they try. Her *relative* holds her phone, and knows her name and ID
number. The *lone coordinator* has her role, spare phones and made-up ID numbers, but no accomplice.
In some histories she is the administrator, an organiser, or only leads teams and activities.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from shared.contracts.volunteers import PasswordCodeRequested
from shared.security.auth import Identity
from shared.security.tokens import verify
from tests.simulation.cast import PEOPLE, Person
from tests.simulation.county import County, Refused, Reply
from tests.simulation.feature import NotApplicable, Turn

_TARGETS_AT_ONCE = 2
_RESEND_SECONDS = 61


@dataclass
class Intruder:
    """A relative of the woman labelled ``relative_of``, or the owner of the account ``staff``."""

    label: str
    phones: dict[str, str]
    """The numbers whose messages the intruder reads, by their name in stories."""
    relative_of: str = ""
    staff: str = ""

    def __str__(self) -> str:
        return self.label

    @property
    def kind(self) -> str:
        if self.relative_of:
            return "a phone's holder"
        return f"a lone {next(row.role for row in PEOPLE if row.label == self.staff) or 'leader'}"


@dataclass(eq=False)
class Secret:
    """A password, session, link or code of an account, which an intruder has obtained.

    ``origin`` says how, and ``used_her_phone`` whether that took a code sent to the owner's phone.
    ``ended_by`` names the recovery after which it must not work.
    """

    label: str
    kind: str
    intruder: Intruder
    account: Person
    value: str
    origin: str = ""
    used_her_phone: bool = False
    ended_by: str = ""
    access_token: str = ""
    valid_until: datetime | None = None

    def __str__(self) -> str:
        return self.label


@dataclass
class Outing:
    """A woman's place in a coming shift. Nobody signs up for the activity ``decoy_title``."""

    woman: Person
    account: Person
    activity: dict[str, Any]
    decoy_title: str
    days: int


@dataclass
class Scene:
    """One history's intruders and targets.

    ``invented`` has the maker of each account that an intruder made and no woman has used, and
    ``appointed`` the ids of those that have been seen with a role.
    """

    coordinator: Intruder | None = None
    relatives: dict[str, Intruder] = field(default_factory=dict)
    targets: list[Person] = field(default_factory=list)
    secrets: list[Secret] = field(default_factory=list)
    invented: dict[str, Intruder] = field(default_factory=dict)
    appointed: set[str] = field(default_factory=set)
    outings: list[Outing] = field(default_factory=list)


def scene_of(county: County) -> Scene:
    return county.notes(Scene)


def current_targets(county: County) -> list[Person]:
    return scene_of(county).targets[-_TARGETS_AT_ONCE:]


def accounts_in_name_of(county: County, woman: Person) -> list[Person]:
    """Return the accounts in a woman's name that are not merged, whoever made them."""
    accounts = [row for row in county.people if row.woman == woman.woman]
    return [row for row in accounts if county.holder(row) is row]


def phone_of(county: County, account: Person) -> str:
    """Return the account's present number, as people type it."""
    return (county.profile(account)["phone"] or "").removeprefix("+86")


def owners_of(county: County, account: Person) -> set[str]:
    """Return the labels of the real women whose records the account holds."""
    scene, merged_ids = scene_of(county), county.profile(account).get("merged_ids", ())
    held = [account, *map(county.person, merged_ids)]
    return {row.woman for row in held if row.id not in scene.invented}


def pick_intruder(county: County, turn: Turn) -> tuple[Intruder, Person]:
    """Choose a target, and the lone coordinator or her relative."""
    scene, woman = scene_of(county), turn.pick("target", current_targets(county))
    return scene.relatives[woman.label] if turn.chance("relative") else scene.coordinator, woman


def secrets_of(county: County, *kinds: str) -> list[Secret]:
    return [row for row in scene_of(county).secrets if row.kind in kinds]


def keep(county: County, kind: str, intruder: Intruder, account: Person, value: str, **facts):
    """Remember a secret that an intruder has obtained in this step."""
    secret = Secret(f"{kind} {county.step_number}", kind, intruder, account, value, **facts)
    scene_of(county).secrets.append(secret)
    return secret


def keep_session(county: County, intruder: Intruder, tokens: dict, **facts) -> Secret:
    account = county.person(tokens["volunteer_id"])
    session = keep(county, "session", intruder, account, "", **facts)
    _store_tokens(session, tokens)
    return session


def _store_tokens(session: Secret, tokens: dict) -> None:
    session.value, session.access_token = tokens["refresh_token"], tokens["access_token"]
    session.valid_until = datetime.fromisoformat(tokens["expires_at"])


def renew(county: County, session: Secret) -> bool:
    """Renew a session, or forget it if it has ended. Return whether it still works."""
    body = {"refresh_token": session.value}
    reply = county.send_with_token("", "POST sessions/refresh", json=body)
    if reply.ok:
        _store_tokens(session, reply.data)
    else:
        scene_of(county).secrets.remove(session)
    return reply.ok


def own_session(county: County) -> Secret:
    """Return the lone coordinator's session in her own account."""
    if not (intruder := scene_of(county).coordinator):
        raise NotApplicable
    account = county.person(intruder.staff)
    return Secret("her own account", "own session", intruder, account, "", "her own account")


def token_of(county: County, session: Secret) -> str:
    """Return a current access token, or "" once the session has ended."""
    if session.kind == "own session":
        return county.token(session.account)
    is_live = session in scene_of(county).secrets
    if is_live and session.valid_until <= county.from_now(minutes=1):
        is_live = renew(county, session)
    return session.access_token if is_live else ""


def identity_of(county: County, session: Secret) -> Identity:
    """Return what the session's latest access token says, even if that has expired."""
    moment = session.valid_until - timedelta(seconds=1)
    return verify(session.access_token, county.system.public_key, moment)


def note_recovery(county: County, account: Person, cause: str, *, ends_sessions=True) -> None:
    """Note that the links and codes of an account, and usually its sessions, must have ended."""
    spared = ("password",) if ends_sessions else ("password", "session")
    for secret in scene_of(county).secrets:
        if secret.account is account and secret.kind not in spared:
            secret.ended_by = secret.ended_by or cause


def call_publicly(county: County, route: str, **body: Any) -> Any:
    """Send a request without a session. Raises Refused."""
    return require(route, county.send_with_token("", route, json=body))


def require(route: str, reply: Reply) -> Any:
    if not reply.ok:
        raise Refused(route, reply)
    return reply.data


def receive_code(county: County, phones: list[str], request: Callable[[], object]) -> str:
    """Make a request, and return the code that it sends to one of these phones. Raises Refused."""
    county.system.clock.advance(seconds=_RESEND_SECONDS)
    county.bus.settle()
    earlier = len(county.bus.published)
    request()
    county.bus.settle()
    for event in county.bus.published[earlier:]:
        if event["type"] == PasswordCodeRequested.type and event["data"]["by"] == "sms":
            recipient = county.person(event["data"]["volunteer_id"])
            if phone_of(county, recipient) in phones:
                return event["data"]["code"]
    raise Refused("an SMS", Reply(404, {"type": "no-code-arrives"}))


def sign_in_by_code(
    county: County, phone: str, account: Person, id_number: str, **password: str
) -> dict:
    """Sign in with a code, choosing this account if the phone has several. Return the tokens."""
    route = "sessions/sms-code"
    code = receive_code(
        county, [phone], lambda: call_publicly(county, f"POST {route}", phone=phone)
    )
    answer = call_publicly(county, f"PUT {route}", phone=phone, code=code, **password)
    if "choice_token" not in answer:
        return answer
    is_named = account.id in [row["volunteer_id"] for row in answer["profiles"]]
    choice = {"volunteer_id": account.id} if is_named else {"id_ending": id_number[-6:]}
    return call_publicly(
        county, "POST sessions/choice", choice_token=answer["choice_token"], **choice, **password
    )


def reset_by_code(county: County, phones: list[str], account: Person, password: str) -> None:
    route, login = "volunteers/forgotten-password", {"phone": account.number}
    code = receive_code(county, phones, lambda: call_publicly(county, f"POST {route}", **login))
    body = {"code": code, "new_password": password, "id_ending": account.identity["number"][-6:]}
    call_publicly(county, f"PUT {route}", **login, **body)


def new_password(county: County) -> str:
    return f"copper kettle {county.step_number} wren"
