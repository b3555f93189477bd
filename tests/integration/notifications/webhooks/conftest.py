"""A county (with towns East and West), its administrator, and receivers on the loopback address."""

import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest

from services.notifications.consumers import handlers
from services.notifications.store import Store
from services.notifications.webhooks.operations.send import WebhookSender
from shared.contracts import hours, volunteers
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from tests.integration.notifications.conftest import SERVICE_SETTINGS
from tests.support.contexts import make_context
from tests.unit.notifications.events import event

COUNTY, EAST, WEST = "c" * 24, "e" * 24, "f" * 24
PATHS = {COUNTY: f"/{COUNTY}/", EAST: f"/{COUNTY}/{EAST}/", WEST: f"/{COUNTY}/{WEST}/"}


class Receiver(ThreadingHTTPServer):
    """Records ``requests`` as (body, headers), and writes ``response``: bytes, or a function."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/hooks"
        self.requests: list[tuple[bytes, dict[str, str]]] = []
        self.respond_with(204)

    def respond_with(self, status: int, header: str = "Server: mock") -> None:
        self.response: Any = f"HTTP/1.1 {status} Mock\r\n{header}\r\n\r\n".encode()


class _Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.requests.append((body, dict(self.headers)))
        response = self.server.response
        with suppress(OSError):
            response(self.wfile) if callable(response) else self.wfile.write(response)

    def do_GET(self) -> None:
        self.do_POST()


@pytest.fixture
def start_receiver() -> Iterator[Callable[[], Receiver]]:
    with ExitStack() as stack:

        def start() -> Receiver:
            server = stack.enter_context(Receiver())
            threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
            stack.callback(server.shutdown)
            return server

        yield start


@pytest.fixture
def receiver(start_receiver: Callable[[], Receiver]) -> Receiver:
    return start_receiver()


@pytest.fixture
def store(store: Store) -> Store:
    """An empty store with the key that encrypts secrets."""
    return Store(store.database, SERVICE_SETTINGS)


class Office:
    """The API as the county's administrator, and the worker's handlers and sender."""

    def __init__(self, store, client, clock, bearer) -> None:
        self.store, self.client, self.clock = store, client, clock
        self.context = make_context(store, clock, SERVICE_SETTINGS)
        self.headers = bearer("a" * 24, [("administrator", PATHS[COUNTY])])
        for key, path in PATHS.items():
            self.place(key, path)

    def place(self, organisation_id: str, path: str, **more: Any) -> None:
        """Replicate an organisation at this path."""
        data = {"organisation_id": organisation_id, "path": path, **more}
        self.consume(event(volunteers.OrganisationChanged, **data), handler="keep_organisation")

    def call(self, method: str, path: str = "", headers=None, **body: Any) -> Any:
        url, headers = f"/api/v1/webhooks{path}", self.headers | (headers or {})
        return self.client.open(url, method=method, json=body or None, headers=headers)

    def add(self, url: str, organisation_id: str = COUNTY, topics=("hours",)) -> tuple[str, str]:
        """Add an endpoint, and return its path in the API and its secret."""
        body = {"name": "县平台", "url": url, "organisation_id": organisation_id, "topics": topics}
        added = self.call("POST", **body).json
        return f"/{added['endpoint_id']}", added["secret"]

    def event(self, town: str = EAST, contract=hours.HoursCredited, **data: Any) -> Any:
        """Build a new event of this town, by default a credit."""
        data = {"event_id": new_id(), "at": self.clock.now, "journal_id": "t1-000", **data}
        return event(contract, organisation_id=town, organisation_path=PATHS[town], **data)

    def consume(self, *events: Any, handler: str = "queue_webhooks") -> None:
        name = f"notifications.{handler}"
        outcomes = process_events(name, handlers(self.context, by=tuple)[name], list(events))
        assert outcomes == [Done()] * len(events)

    def send(self, **options: Any) -> None:
        """Send what is due with a new sender, as after a restart, and wait for it."""
        sender = WebhookSender(self.context, **options)
        sender.start_due()
        for thread in sender.threads.values():
            thread.join()

    def deliveries(self, endpoint: str) -> list[Any]:
        return self.call("GET", f"{endpoint}/deliveries").json["items"]

    def tasks(self) -> list[Any]:
        return self.client.get("/api/v1/today/notifications", headers=self.headers).json["items"]


@pytest.fixture
def office(store, client, clock, bearer) -> Office:
    return Office(store, client, clock, bearer)
