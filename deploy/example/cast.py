"""An HTTP API client that signs in and acts as any of the example's people."""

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
    """A person's credentials and session; ``token`` is valid until ``until``."""

    phone: str
    password: str
    volunteer_id: str = ""
    token: str = field(default="", repr=False)
    renewal: str = field(default="", repr=False)
    until: datetime = _NEVER
    turn: Lock = field(default_factory=Lock, repr=False)

    def has_new_role(self) -> None:
        """Force a token refresh, so that the next request carries a newly granted role."""
        self.until = _NEVER


class Cast:
    """An API client for the example's people, with the IDs of the records created so far.

    people      by name; the four initial accounts by role
    units       organisation IDs by name
    plan_items  IDs by year and activity kind
    projects    IDs by activity kind
    places      venue IDs by address
    today       local midnight
    """

    def __init__(
        self,
        client: Client,
        clock: RehearsalClock,
        databases: Databases,
        accounts: Iterable[SignIn],
        today: datetime,
        language: Language,
    ) -> None:
        self.language = language
        self.client, self.clock, self.databases, self.today = client, clock, databases, today
        self.people = {
            account.role: Person(account.phone, account.password) for account in accounts
        }
        self.units: dict[str, str] = {}
        self.plan_items: dict[tuple[int, str], str] = {}
        self.projects: dict[str, str] = {}
        self.places: dict[str, str] = {}
        self._pool = ThreadPoolExecutor(PHONES, thread_name_prefix="phone")

    def close(self) -> None:
        """Cancel pending requests and stop retrying the running ones."""
        self.client.close()
        self._pool.shutdown(cancel_futures=True)

    def at(self, day: int, hour: float) -> datetime:
        """Return the local time at ``hour``, ``day`` days from today."""
        return self.today + timedelta(days=day, hours=hour)

    def ask(self, path: str, by: str) -> Plain:
        """GET ``path`` as the person ``by``. Raises Unanswered, like every request here."""
        return self.client.get(f"/api/v1/{path}", self.token(by))

    def do(self, path: str, body: Any, by: str | None, *, method: str = "POST") -> Plain:
        """Send an idempotent command, with its texts in the example's language."""
        body = translate(body, self.language)
        token = self.token(by) if by else None
        key = id_from(path, str(body), by or "")
        return self.client.must(method, f"/api/v1/{path}", body, token=token, key=key)

    def all(self, work: Callable[[Item], Found], items: Iterable[Item]) -> list[Found]:
        """Apply ``work`` to the items concurrently and return the results in order."""
        return list(self._pool.map(work, items))

    def token(self, name: str) -> str:
        """Return a valid access token for the person, refreshing it if needed."""
        person = self.people[name]
        with person.turn:
            if self.clock.now() >= person.until:
                session = self._renewed(person) or self._signed_in(person)
                person.volunteer_id, person.token = session["volunteer_id"], session["access_token"]
                person.renewal = session["refresh_token"]
                person.until = datetime.fromisoformat(session["expires_at"]) - _BEFORE_ITS_END
        return person.token

    def _renewed(self, person: Person) -> Plain | None:
        """Refresh the session (a tenth of the cost of a sign-in). Returns None if it ended."""
        if not person.renewal:
            return None
        body = {"refresh_token": person.renewal}
        response = self.client.send("POST", "/api/v1/sessions/refresh", body, key=person.renewal)
        return response.data if response.ok else None

    def _signed_in(self, person: Person) -> Plain:
        body = {"phone": person.phone, "password": person.password}
        return self.client.must("POST", "/api/v1/sessions", body)
