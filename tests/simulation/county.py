"""The county as actions and properties see it: people who send requests, and what they remember."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from shared.contracts.catalogue import SERVICES
from shared.pages import cookies
from shared.security.auth import Identity
from shared.security.tokens import verify
from shared.storage.mongo import Document
from tests.simulation.bus import Bus
from tests.simulation.cast import ORGANISATIONS, PEOPLE, Organisation, Person
from tests.simulation.system import System, service_of_path
from tests.simulation.violations import Violation, crash
from tests.support.pages import open_browser

_MARKER = re.compile(r"PRIVATE\d+X")
# A refused request may be logged, counted against a limit, or stored for its retry.
_WRITTEN_BY_REFUSALS = {
    "volunteers.sign_ins",
    "hours.knocks",  # rate limits
    "activities.kiosk_attempts",
    *(f"{service}.api_keys" for service in SERVICES),  # each key's count of requests
    *("hours.signing_keys", "volunteers.data_keys"),  # random keys, generated on first use
    # An attachment is stored before its transaction, and discarded after a refusal.
    *(f"registers.case_files.{name}" for name in ("chunks", "files", "pending")),
    *(f"{service}.{name}" for service in SERVICES for name in ("leases", "throttles")),
}
# These refusals end the session or use up the code that was sent with the request.
_SPENDING_REFUSALS = ("session-over", "code-opens-no-account")
# A refused line tells the caller something about its person, which is logged as a read.
_LOGGED_REFUSALS = (
    "POST attendances/batches",
    "POST activities/held",
    "POST attendances/corrections",
    "POST attendances/corrections/preview",
)
_RANKS = {"organiser": 1, "coordinator": 2, "administrator": 3}


@dataclass(frozen=True)
class Reply:
    """A response. ``data`` is its JSON, or else its bytes."""

    status: int
    data: Any

    @property
    def ok(self) -> bool:
        return self.status < 400

    @property
    def problem(self) -> str:
        kind = self.data.get("type", "") if isinstance(self.data, dict) else ""
        return kind.rpartition("/")[2] or str(self.status)


class Refused(Exception):
    """Raised by ``County.call`` for a refusal, which ends the action and is no fault."""

    def __init__(self, route: str, reply: Reply) -> None:
        super().__init__(f"{route}: {reply.status} {reply.data}")
        self.reply = reply


@dataclass
class Thing:
    """A record that an action created. ``facts`` are whatever later actions need to know."""

    label: str
    id: str
    facts: dict[str, Any]

    def __str__(self) -> str:
        return self.label


@dataclass(frozen=True)
class PrivateText:
    """A marked text. ``may_read`` must not capture a Person or Thing, only their ids or labels."""

    kind: str
    author: str
    may_read: Callable[["County", Person], bool]


@dataclass
class Memory:
    """What the simulation itself remembers; it is copied for each history."""

    people: list[Person] = field(default_factory=lambda: deepcopy(list(PEOPLE)))
    organisations: list[Organisation] = field(default_factory=lambda: deepcopy(list(ORGANISATIONS)))
    things: defaultdict[str, list[Thing]] = field(default_factory=lambda: defaultdict(list))
    labels: dict[str, str] = field(default_factory=dict)
    private_texts: dict[str, PrivateText] = field(default_factory=dict)
    notes: dict[type, Any] = field(default_factory=dict)
    tokens: dict[str, tuple[str, datetime, dict[str, str]]] = field(default_factory=dict)


class County:
    """One history's state. ``completed`` collects the write operations that have succeeded.

    ``writes`` has the text of each successful write: the sender's id, the route and the JSON body.
    While there is an ``interceptor``, ``send`` leaves write requests to it.
    """

    def __init__(
        self,
        system: System,
        memory: Memory,
        completed: set[str],
        subscribers: Sequence[Callable[["County"], None]] = (),
    ) -> None:
        self._subscribers = subscribers
        self.system, self.memory, self._completed = system, memory, completed
        self.db, self.bus = system.db, Bus(system, self.report)
        self.people, self.organisations = memory.people, memory.organisations
        self.step_number = 0
        self.writes: list[str] = []
        self.interceptor: Callable[[Person | None, str, dict[str, Any]], Reply] | None = None
        self._busy_services: set[str] = set()
        self.violations: dict[str, tuple[int, Violation]] = {}

    def report(self, violation: Violation) -> None:
        """Keep the first violation of each kind, with the number of the current step."""
        self.violations.setdefault(violation.kind, (self.step_number, violation))

    def update_subscribers(self) -> None:
        for subscriber in self._subscribers:
            subscriber(self)

    @contextmanager
    def copy(self) -> Iterator["County"]:
        """Yield a county in the same state, and take back all that happens in it. Settle first."""
        self.bus.check_publications()
        self.bus.settle()
        state = self.system.save()
        try:
            yield County(self.system, deepcopy(self.memory), set())
        finally:
            self.system.reset(state)
            self.bus.check_publications()

    # Time

    @property
    def now(self) -> datetime:
        return self.system.clock.now

    def from_now(self, **delta: float) -> datetime:
        return self.now + timedelta(**delta)

    def wait_until(self, moment: datetime) -> None:
        """Let time pass. Events are never late by more than an hour."""
        if moment > self.from_now(hours=1):
            self.bus.settle()
        if moment > self.from_now(days=1):
            self.update_subscribers()
        if moment > self.now:
            zone = self.system.contexts["activities"].zone
            is_new_day = moment.astimezone(zone).date() != self.now.astimezone(zone).date()
            if is_new_day:
                self.bus.check_publications()
            self.system.clock.now = moment
            if is_new_day:
                self.bus.check_publications()
            self.bus.pass_time(self._busy_services)

    # People and organisations

    def person(self, label_or_id: str) -> Person:
        return next(row for row in self.people if label_or_id in (row.label, row.id))

    def organisation(self, label_or_id: str) -> Organisation:
        return next(row for row in self.organisations if label_or_id in (row.label, row.id))

    @property
    def administrator(self) -> Person:
        """The administrator, whom no action may remove."""
        return self.people[0]

    @property
    def volunteers(self) -> list[Person]:
        """The accounts that were registered without a role, whatever has become of them."""
        return [person for person in self.people if not person.role]

    def profile(self, person: Person) -> Document:
        """Return the account's current record in the volunteers service."""
        return self.db.volunteers["people"].find_one({"_id": person.id})

    def holder(self, person: Person) -> Person:
        """Return the account into which this one is merged now, or else itself."""
        chain = self.profile(person).get("merge_chain")
        return self.person(chain[-1]) if chain else person

    def current_organisation(self, organisation_id: str) -> Document:
        """Return the record of the organisation or, after mergers, of its last successor."""
        row = self.db.volunteers["organisations"].find_one({"_id": organisation_id})
        merger = row.get("merger")
        return self.current_organisation(merger["successor_id"]) if merger else row

    def staff(self, role: str = "coordinator", organisation_id: str = "") -> list[Person]:
        """Return the active people with at least this role, the most local first.

        With an organisation, return those who are responsible for it in the current tree.
        """
        tree = self.db.volunteers["organisations"].find({}, ["path"])
        paths = {row["_id"]: row["path"] for row in tree}
        path = self.current_organisation(organisation_id)["path"] if organisation_id else ""
        known, depths = {person.id: person for person in self.people}, {}
        query = {"status": "active", "grants.0": {"$exists": True}, "_id": {"$in": list(known)}}
        for row in self.db.volunteers["people"].find(query, ["grants"]).sort("name"):
            for grant in row["grants"]:
                scope = paths[grant["organisation_id"]]
                if _RANKS[grant["role"]] >= _RANKS[role] and (not path or path.startswith(scope)):
                    depths[row["_id"]] = max(len(scope), depths.get(row["_id"], 0))
        return [known[key] for key in sorted(depths, key=depths.get, reverse=True)]

    # Memory

    def add(self, kind: str, record_id: str, **facts: Any) -> Thing:
        """Remember a new record. Its label has the step's number, which survives shrinking."""
        label = f"{kind} {self.step_number}"
        while label in self.memory.labels.values():
            label += "+"
        self.memory.labels[record_id] = label
        self.memory.things[kind].append(Thing(label, record_id, facts))
        return self.memory.things[kind][-1]

    def things(self, kind: str) -> list[Thing]:
        return self.memory.things[kind]

    def label_of(self, record_id: str) -> str:
        """Return the label of a person, an organisation or an added record."""
        named = (row.label for row in (*self.people, *self.organisations) if row.id == record_id)
        return self.memory.labels.get(record_id) or next(named, "an unknown record")

    def notes(self, kind: type) -> Any:
        """Return a feature's own memory: this history's instance of its dataclass."""
        if kind not in self.memory.notes:
            self.memory.notes[kind] = kind()
        return self.memory.notes[kind]

    def private_text(
        self, kind: str, author: Person, may_read: Callable[["County", Person], bool]
    ) -> str:
        """Return a text that violates Private in any response to a reader whom it is not for."""
        marker = f"PRIVATE{len(self.memory.private_texts)}X"
        self.memory.private_texts[marker] = PrivateText(kind, author.label, may_read)
        return marker

    def private_texts_in(self, content: str) -> list[PrivateText]:
        return [self.memory.private_texts[key] for key in sorted(set(_MARKER.findall(content)))]

    # Requests

    def call(self, person: Person | None, route: str, /, **body: Any) -> Any:
        """Send a request such as "POST teams" with a JSON body, and return the response's data."""
        reply = self.send(person, route, json=None if route.startswith("GET") else body)
        if not reply.ok:
            raise Refused(route, reply)
        return reply.data

    def send(self, person: Person | None, route: str, **options: Any) -> Reply:
        """Send a request with the options of Flask's test client, and return even a refusal.

        Like a phone, this signs in when needed, and tries again after a 503.
        """
        if self.interceptor and not route.startswith("GET"):
            return self.interceptor(person, route, options)
        for _ in range(3):
            headers = {"Accept-Language": "en", **options.get("headers", {})}
            if person:
                if not (token := self.token(person)):
                    return Reply(401, {"type": "cannot-sign-in"})
                headers["Authorization"] = f"Bearer {token}"
            reply = self._send_once(person, route, deepcopy(options) | {"headers": headers})
            if reply.status == 503:
                self.bus.settle()
            elif reply.status == 401 and person:
                del self.memory.tokens[person.label]
            else:
                break
        return reply

    def send_with_token(self, token: str, route: str, **options: Any) -> Reply:
        """Send a request, or open a page such as "GET /hours". The caller judges what it shows."""
        if route.startswith("GET /"):
            return self._open_page(token, route.removeprefix("GET "))
        headers = {"Accept-Language": "en", **options.get("headers", {})}
        headers |= {"Authorization": f"Bearer {token}"} if token else {}
        return self._send_once(None, route, options | {"headers": headers}, checks_privacy=False)

    def read_page(self, person: Person, path: str) -> str:
        """Return a page's HTML in English, or "" if the person may not open it."""
        if not (token := self.token(person)):
            return ""
        is_settled = self.bus.is_settled
        reply = self._open_page(token, path)
        self._check_privacy(person, f"the page {path}", reply.data if is_settled else "")
        return reply.data if reply.status == 200 else ""

    def _open_page(self, token: str, path: str) -> Reply:
        app = self.system.clients[service_of_path(path.partition("?")[0])].application
        response = open_browser(app, token, language="en").get(path, expect_errors=True)
        self._check_response(f"the page {path}", response.status_int)
        return Reply(response.status_int, response.body.decode(errors="replace"))

    def post_page(self, person: Person, path: str, fields: dict | None = None, json=None) -> Any:
        """Submit a page's form, or its script's JSON, and return the response. Raises Refused."""
        if not (token := self.token(person)):
            raise Refused(path, Reply(401, {"type": "cannot-sign-in"}))
        app = self.system.clients[service_of_path(path)].application
        browser = open_browser(app, token, language="en")
        browser.set_cookie(cookies.CSRF, "simulated")
        self.system.clock.advance(seconds=1)
        post = browser.post if json is None else browser.post_json
        headers = {"X-CSRF": "simulated"}
        response = post(path, json or fields or {}, headers=headers, expect_errors=True)
        self._check_response(f"the form {path}", response.status_int)
        if response.status_int >= 400:
            raise Refused(path, Reply(response.status_int, response.text))
        self.writes.append(f"{person.id} POST {path} {json or fields}")
        return response

    def identity(self, person: Person) -> Identity | None:
        """Return the person as the services see her, or None if she cannot sign in.

        A token from before her account's sessions ended says nothing about that, and is replaced.
        """
        identity = self._verify(self.token(person))
        if identity and identity.generation < self.profile(person).get("generation", 0):
            del self.memory.tokens[person.label]
            return self._verify(self.token(person))
        return identity

    def _verify(self, token: str) -> Identity | None:
        return verify(token, self.system.public_key, self.now) if token else None

    def expire_tokens(self) -> None:
        """Make everybody sign in again, so that new roles and links take effect."""
        self.memory.tokens.clear()

    def token(self, person: Person) -> str:
        """Return an access token. One that predates a move of its holder's office is renewed."""
        token, valid_until, old_paths = self.memory.tokens.get(person.label, ("", self.now, {}))
        profile = self.db.volunteers["people"].find_one({"_id": person.id}, ["grants"])
        paths = {row["organisation_id"]: row.get("organisation_path") for row in profile["grants"]}
        has_moved = any(paths.get(key, path) != path for key, path in old_paths.items())
        if has_moved or valid_until <= self.from_now(minutes=1):
            body = {"phone": person.number, "password": person.password}
            if not (reply := self._send_once(None, "POST sessions", {"json": body})).ok:
                return ""
            token = reply.data["access_token"]
            valid_until = datetime.fromisoformat(reply.data["expires_at"])
            self.memory.tokens[person.label] = (token, valid_until, paths)
        return token

    def _send_once(
        self, person: Person | None, route: str, options: dict[str, Any], checks_privacy=True
    ) -> Reply:
        method, path = route.split(" ", 1)
        bare_path = f"/api/v1/{path.partition('?')[0]}"
        client = self.system.clients[service_of_path(bare_path)]
        operation, _ = match_operation(self.system, route)
        if method != "GET":
            self.system.clock.advance(seconds=1)
        is_settled = self.bus.is_settled
        response = client.open(f"/api/v1/{path}", method=method, **options)
        content, written = response.get_data(), self.bus.note_writes() - _WRITTEN_BY_REFUSALS
        if operation in _LOGGED_REFUSALS:
            written -= {"activities.looks"}
        reply = Reply(response.status_code, response.get_json(silent=True) or content)
        self._check_response(operation, reply.status)
        if is_settled and checks_privacy:  # a reader's access may end only when an event arrives
            self._check_privacy(person, operation, content.decode(errors="replace"))
        if reply.ok and method != "GET":
            self._completed.add(operation)
            self._busy_services.add(service_of_path(bare_path))
            self.writes.append(f"{person and person.id} {route} {options.get('json')}")
        elif not reply.ok and written and reply.problem not in _SPENDING_REFUSALS:
            kind = f"{operation} is refused, but writes to {', '.join(sorted(written))}"
            self.report(Violation("No crash", kind, reply.problem))
        return reply

    def _check_response(self, operation: str, status: int) -> None:
        if status == 500:
            errors = self.system.logged_errors
            self.report(crash(without_ids(operation), errors.pop() if errors else Exception()))

    def _check_privacy(self, person: Person | None, operation: str, content: str) -> None:
        for text in self.private_texts_in(content):
            if not (person and text.may_read(self, person)):
                kind = f"{without_ids(operation)} shows {text.kind} to the wrong person"
                detail = f"{person or 'A visitor'} read what {text.author} wrote."
                self.report(Violation("Private", kind, detail))


def match_operation(system: System, route: str) -> tuple[str, dict[str, Any]]:
    """Return the name of a request's operation, and the values in its path by name."""
    method, path = route.split(" ", 1)
    bare_path = f"/api/v1/{path.partition('?')[0]}"
    routes = system.clients[service_of_path(bare_path)].application.url_map.bind("")
    rule, values = routes.match(bare_path, method, return_rule=True)
    return operation_name(method, rule.rule), dict(values)


def operation_name(method: str, rule: str) -> str:
    """Return an API operation's name, such as "POST teams/{team_id}/members"."""
    path = re.sub(r"<(?:[^>]*:)?(\w+)>", r"{\1}", rule.removeprefix("/api/v1/"))
    return f"{method} {path}"


def without_ids(text: str) -> str:
    return re.sub(r"[0-9a-f]{24}", "…", text)
