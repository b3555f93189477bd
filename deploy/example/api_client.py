"""An HTTP API client that signs in and acts as any of the example's people.

The example is the fictional sample data that a trial installation starts with.
"""

from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from threading import Lock
from typing import Any, TypeVar

from deploy.demo.client import Client
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.example.language import Language, translate
from deploy.local.banner import SignIn
from deploy.verify.readers import Databases
from shared.ids import id_from
from shared.json_types import JsonDict
from shared.security.auth import Identity
from shared.security.tokens import sign

Item = TypeVar("Item")
Result = TypeVar("Result")

THREADS = 8
_NEVER = datetime.min.replace(tzinfo=UTC)
_EXPIRY_MARGIN = timedelta(minutes=2)


@dataclass(slots=True)
class Person:
    """A person's credentials and session; ``token`` is valid until ``until``."""

    phone: str
    password: str
    volunteer_id: str = ""
    token: str = field(default="", repr=False)
    renewal: str = field(default="", repr=False)  # the refresh token
    until: datetime = _NEVER
    turn: Lock = field(default_factory=Lock, repr=False)  # one thread renews the token at a time

    def expire_token(self) -> None:
        """Force a token refresh, so that the next request carries a newly granted role."""
        with self.turn:
            self.until = _NEVER


class ExampleClient:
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
        token_key: str,
    ) -> None:
        self.language, self._token_key = language, token_key
        self.client, self.clock, self.databases, self.today = client, clock, databases, today
        self.people = {
            account.role: Person(account.phone, account.password) for account in accounts
        }
        self.units: dict[str, str] = {}
        self.plan_items: dict[tuple[int, str], str] = {}
        self.projects: dict[str, str] = {}
        self.places: dict[str, str] = {}
        self._pool = ThreadPoolExecutor(THREADS, thread_name_prefix="phone")

    def close(self) -> None:
        """Cancel pending requests and stop retrying the running ones."""
        self.client.close()
        self._pool.shutdown(cancel_futures=True)

    def at(self, day: int, hour: float) -> datetime:
        """Return the local time at ``hour``, ``day`` days from today."""
        return self.today + timedelta(days=day, hours=hour)

    def get(self, path: str, by: str) -> JsonDict:
        """GET ``path`` as the person ``by``. Raises RequestFailed, like every request here."""
        return self.client.get(f"/api/v1/{path}", self.token(by))

    def send(self, path: str, body: Any, by: str | None, *, method: str = "POST") -> JsonDict:
        """Send an idempotent command, with its texts in the example's language."""
        body = translate(body, self.language)
        token = self.token(by) if by else None
        key = id_from(path, str(body), by or "")
        return self.client.send_ok(method, f"/api/v1/{path}", body, token=token, key=key)

    def all(self, work: Callable[[Item], Result], items: Iterable[Item]) -> list[Result]:
        """Apply ``work`` to the items concurrently and return the results in order."""
        return list(self._pool.map(work, items))

    def together(self, *steps: Callable[[], object]) -> None:
        """Run a few independent steps concurrently. None of them may move the clock."""
        self.all(lambda step: step(), steps)

    def token(self, name: str) -> str:
        """Return a valid access token for the person, refreshing it if needed."""
        person = self.people[name]
        with person.turn:
            if self.clock.now() >= person.until:
                session = self._refresh(person) or self._sign_in(person)
                person.volunteer_id, person.token = session["volunteer_id"], session["access_token"]
                person.renewal = session["refresh_token"]
                person.until = datetime.fromisoformat(session["expires_at"]) - _EXPIRY_MARGIN
        return person.token

    def issue_token(self, person: Person, identity: Identity) -> None:
        """Give a person without roles one token for all the simulated months.

        Their sessions would expire as the clock advances, and each sign-in hashes a password.
        """
        now, person.until = self.clock.now(), self.at(2, 0)
        minutes = (person.until + _EXPIRY_MARGIN - now) // timedelta(minutes=1)
        person.token = sign(identity, self._token_key, at=now, minutes=minutes)

    def _refresh(self, person: Person) -> JsonDict | None:
        """Refresh the session (a tenth of the cost of a sign-in). Returns None if it ended."""
        if not person.renewal:
            return None
        body = {"refresh_token": person.renewal}
        response = self.client.send("POST", "/api/v1/sessions/refresh", body, key=person.renewal)
        return response.data if response.ok else None

    def _sign_in(self, person: Person) -> JsonDict:
        body = {"phone": person.phone, "password": person.password}
        return self.client.send_ok("POST", "/api/v1/sessions", body)
