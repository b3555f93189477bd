"""Whoever acts in the example: they sign in and ask the HTTP API, as everybody does."""

from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from threading import Lock
from typing import Any, TypeVar

from deploy.demo.client import Client
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.example.language import Language, translate
from deploy.local.show import SignIn
from deploy.verify.reading import Databases
from shared.ids import id_from

Plain = dict[str, Any]
Item = TypeVar("Item")
Found = TypeVar("Found")

PHONES = 8
_NEVER = datetime.min.replace(tzinfo=UTC)
_BEFORE_ITS_END = timedelta(minutes=2)


@dataclass(slots=True)
class Person:
    """Somebody who can sign in; her ``token`` is good until ``until``."""

    phone: str
    password: str
    volunteer_id: str = ""
    token: str = field(default="", repr=False)
    renewal: str = field(default="", repr=False)
    until: datetime = _NEVER
    turn: Lock = field(default_factory=Lock, repr=False)

    def has_new_role(self) -> None:
        """Her next request needs a token that says so."""
        self.until = _NEVER


class Cast:
    """``people`` by name, the four printed ones by role; ``units``: ids of organisations by name;
    ``plan_items``: ids by year and kind of activity; ``projects``: ids by kind of activity;
    ``places``: ids by the address; ``today``: its midnight, local time."""

    def __init__(
        self,
        client: Client,
        clock: RehearsalClock,
        databases: Databases,
        first: Iterable[SignIn],
        today: datetime,
        language: Language,
    ) -> None:
        self.language = language
        self.client, self.clock, self.databases, self.today = client, clock, databases, today
        self.people = {one.role: Person(one.phone, one.password) for one in first}
        self.units: dict[str, str] = {}
        self.plan_items: dict[tuple[int, str], str] = {}
        self.projects: dict[str, str] = {}
        self.places: dict[str, str] = {}
        self._phones = ThreadPoolExecutor(PHONES, thread_name_prefix="phone")

    def close(self) -> None:
        """What has not begun is dropped; whoever still waits comes back soon."""
        self.client.close()
        self._phones.shutdown(cancel_futures=True)

    def at(self, day: int, hour: float) -> datetime:
        """A local hour so many days from today."""
        return self.today + timedelta(days=day, hours=hour)

    def ask(self, path: str, by: str) -> Plain:
        """What is answered to a question. Raises Unanswered, as all here do."""
        return self.client.get(f"/api/v1/{path}", self.token(by))

    def do(self, path: str, body: Any, by: str | None, *, method: str = "POST") -> Plain:
        """Send an idempotent command, with its texts in the example's language."""
        body = translate(body, self.language)
        token = self.token(by) if by else None
        key = id_from(path, str(body), by or "")
        return self.client.must(method, f"/api/v1/{path}", body, token=token, key=key)

    def all(self, work: Callable[[Item], Found], items: Iterable[Item]) -> list[Found]:
        """``work`` on each item, some at a time; the results in the items' order."""
        return list(self._phones.map(work, items))

    def token(self, name: str) -> str:
        """Hers, good for the next minutes."""
        who = self.people[name]
        with who.turn:
            if self.clock.now() >= who.until:
                signed = self._renewed(who) or self._signed_in(who)
                who.volunteer_id, who.token = signed["volunteer_id"], signed["access_token"]
                who.renewal = signed["refresh_token"]
                who.until = datetime.fromisoformat(signed["expires_at"]) - _BEFORE_ITS_END
        return who.token

    def _renewed(self, who: Person) -> Plain | None:
        """Costs a tenth of a new sign-in; None where there is no session any more."""
        if not who.renewal:
            return None
        spent = {"refresh_token": who.renewal}
        answer = self.client.send("POST", "/api/v1/sessions/refresh", spent, key=who.renewal)
        return answer.data if answer.ok else None

    def _signed_in(self, who: Person) -> Plain:
        body = {"phone": who.phone, "password": who.password}
        return self.client.must("POST", "/api/v1/sessions", body)
