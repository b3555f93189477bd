"""The worker process, with a real broker and a real SMTP server."""

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from datetime import UTC, datetime

import pytest
from kombu import Connection

from services.notifications.store import Store
from shared.contracts import hours, volunteers
from shared.messaging import topology
from shared.messaging.publisher import Publisher, encode
from shared.security.auth import Identity
from shared.settings import Settings
from tests.integration.notifications.conftest import SENDING_KEYS, SmtpServer
from tests.integration.notifications.worker_helpers import NOTIFY_HANDLER, RECIPIENT_HANDLER, until
from tests.unit.notifications.events import event


@pytest.fixture
def worker(
    amqp_uri: str, settings: Settings, smtp_server: SmtpServer
) -> Iterator[subprocess.Popen[bytes]]:
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        for name in (RECIPIENT_HANDLER, NOTIFY_HANDLER):
            connection.default_channel.queue_purge(name)
    process = subprocess.Popen(
        [sys.executable, "-m", "services.notifications.worker"],
        env={
            **os.environ,
            "MONGO_URI": settings.mongo_uri,
            "MONGO_DATABASE": settings.mongo_database,
            "AMQP_URI": amqp_uri,
            "TOKEN_PUBLIC_KEY": settings.token_public_key,
            "SENDING_KEYS": SENDING_KEYS,
            "SMTP_HOST": "127.0.0.1",
            "SMTP_PORT": str(smtp_server.port),
            "SMTP_SECURITY": "none",
            "SMTP_FROM": "hours@example.org",
        },
    )
    yield process
    process.kill()
    process.wait()


@pytest.mark.system
def test_worker_turns_events_into_messages_and_email_and_stops_on_sigterm(
    worker: subprocess.Popen[bytes], amqp_uri: str, store: Store, smtp_server: SmtpServer
) -> None:
    smtp_server.open()
    registered = event(
        volunteers.VolunteerRegistered, wants_email=True, email="v1@example.org", language="en"
    )
    events = [
        event(hours.HoursCredited, event_id=f"{n:024x}", at=datetime.now(UTC)) for n in (1, 2)
    ]
    with Connection(amqp_uri) as connection:
        publisher = Publisher(connection)
        publisher.publish([("", RECIPIENT_HANDLER, encode([registered]), {})])
        publisher.publish(
            [("", NOTIFY_HANDLER, encode(events), {}), ("", NOTIFY_HANDLER, encode(events), {})]
        )
    until(lambda: store.inbox.count_unread(Identity("v1", "1")) == 2)
    until(lambda: store.database["deliveries"].count_documents({"state": "sent"}) == 2)
    assert len(smtp_server.received) == 2
    assert {email["Subject"] for email in smtp_server.received} == {"2 h 5 min credited: 重阳敬老"}
    worker.send_signal(signal.SIGTERM)
    assert worker.wait(timeout=20) == 0
