"""The notifications service on its own database, and a real SMTP server."""

import base64
import socket
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field
from email.message import EmailMessage
from email.parser import BytesParser
from email.policy import default
from ipaddress import ip_network
from typing import Any

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP, Envelope, Session
from flask import Flask
from flask.testing import FlaskClient

from services.notifications import wsgi
from services.notifications.channels.domain.channels import EMAIL, Channel
from services.notifications.channels.domain.deliveries import Backoff
from services.notifications.channels.operations.send import SendContext, send_deliveries
from services.notifications.channels.senders.mail import SmtpSender
from services.notifications.consumers import handlers
from services.notifications.settings import Mail, NotificationSettings
from services.notifications.store import Store
from shared.contracts import hours, volunteers
from shared.contracts.envelope import Event
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Outcome
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.support.contexts import make_context
from tests.support.settable_clock import SettableClock
from tests.support.shared_apps import SharedApp, clear_database
from tests.unit.notifications.events import event

URL = "https://hours.example.org"
SERVICE_SETTINGS = NotificationSettings(
    keys={1: b"k" * 32}, mail_seconds=2, webhook_networks=(ip_network("127.0.0.1"),)
)
SENDING_KEYS = "1:" + base64.b64encode(SERVICE_SETTINGS.keys[1]).decode()
NOTIFY_HANDLER = "notifications.tell_volunteer"


@dataclass
class SmtpServer:
    """A local SMTP server. ``errors`` maps a recipient to the reply that rejects it."""

    port: int
    received: list[EmailMessage] = field(default_factory=list)
    errors: dict[str, str] = field(default_factory=dict)
    controller: Controller | None = None

    def open(self) -> None:
        self.controller = Controller(self, hostname="127.0.0.1", port=self.port)
        self.controller.start()

    def close(self) -> None:
        if self.controller:
            self.controller.stop()
            self.controller = None

    async def handle_RCPT(
        self, _: SMTP, __: Session, envelope: Envelope, address: str, ___: list[str]
    ) -> str:
        if address in self.errors:
            return self.errors[address]
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _: SMTP, __: Session, envelope: Envelope) -> str:
        message: Any = BytesParser(policy=default).parsebytes(envelope.original_content or b"")
        self.received.append(message)
        return "250 taken"


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


@pytest.fixture
def smtp_server() -> Iterator[SmtpServer]:
    """An SMTP server that is down until the test calls ``open``."""
    server = SmtpServer(free_port())
    yield server
    server.close()


@pytest.fixture(scope="session")
def settings(mongo_uri: str, token_keys: tuple[str, str]) -> Settings:
    """One database for all tests, because creating indexes takes longer than most tests."""
    name = f"test_notifications_{new_id()}"
    return Settings("notifications", mongo_uri, name, "", token_keys[1], "http://kindhours.test")


@pytest.fixture(scope="session")
def shared_app(settings: Settings) -> Iterator[SharedApp]:
    """The web application for all tests of notifications."""
    first_store = Store(connect(settings))
    first_store.prepare()
    yield SharedApp(
        wsgi, first_store, lambda clock: wsgi.create(settings, clock=clock, own=SERVICE_SETTINGS)
    )
    first_store.database.client.drop_database(settings.mongo_database)
    first_store.database.client.close()


@pytest.fixture
def store(shared_app: SharedApp) -> Store:
    """An empty store."""
    clear_database(shared_app.store.database)
    return Store(shared_app.store.database)


@pytest.fixture
def app(shared_app: SharedApp, store: Store, clock: SettableClock) -> Flask:
    return shared_app.on(store, clock)


@pytest.fixture
def client(app: Flask) -> FlaskClient:
    return app.test_client()


@pytest.fixture
def notify(store: Store) -> Callable[..., list[Outcome]]:
    """Deliver events to notifications.tell_volunteer as the bus does."""

    def deliver(
        *events: Event, by: Collection[Channel] = (EMAIL,), name: str = NOTIFY_HANDLER
    ) -> list[Outcome]:
        handlers_by_name = handlers(make_context(store=store, url=URL), by=lambda: by)
        return process_events(name, handlers_by_name[name], list(events))

    return deliver


@pytest.fixture
def add_recipient(store: Store) -> Callable[..., None]:
    """Deliver a volunteer's state to notifications.keep_volunteer."""

    def deliver(volunteer_id: str, **data: Any) -> None:
        handlers_by_name = handlers(make_context(store=store, url=URL), by=tuple)
        data = {"email": f"{volunteer_id}@example.org", "wants_email": True, **data}
        registered = event(volunteers.VolunteerRegistered, volunteer_id=volunteer_id, **data)
        for name in ("notifications.keep_volunteer", "notifications.keep_phone"):
            process_events(name, handlers_by_name[name], [registered])

    return deliver


@dataclass
class MailService:
    """The service with an SMTP server, and shortcuts to queue and send email."""

    store: Store
    smtp: SmtpServer
    clock: SettableClock
    send_context: SendContext
    add_recipient: Callable[..., None]
    deliver: Callable[..., list[Outcome]]

    def credit_hours(self, *people: str) -> None:
        """Notify each volunteer that hours were credited."""
        events = [
            event(
                hours.HoursCredited,
                event_id=f"{n:024x}",
                at=self.clock.now,
                volunteer_id=volunteer_id,
            )
            for n, volunteer_id in enumerate(people)
        ]
        self.deliver(*events)

    def send(self) -> None:
        send_deliveries(self.send_context)

    def states(self) -> dict[str, str]:
        """Return each volunteer's delivery state."""
        rows = self.store.database["deliveries"].find()
        return {row["volunteer_id"]: row["state"] for row in rows}


@pytest.fixture
def mail_service(
    store: Store,
    smtp_server: SmtpServer,
    clock: SettableClock,
    add_recipient: Callable[..., None],
    notify: Callable[..., list[Outcome]],
) -> MailService:
    mail = Mail("127.0.0.1", smtp_server.port, "hours@example.org", "", "", "none", 5.0)
    send_context = SendContext(make_context(store, clock, url=URL), SmtpSender(mail), Backoff())
    return MailService(store, smtp_server, clock, send_context, add_recipient, notify)
