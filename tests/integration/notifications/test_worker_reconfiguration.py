"""A running worker picks up channel settings saved on the settings page."""

import os
import subprocess
import sys
import time
from collections.abc import Iterator
from datetime import UTC, datetime

import pytest
from kombu import Connection

from services.notifications.channels.domain.channels import EMAIL
from services.notifications.channels.operations.configure import configure_channel
from services.notifications.store import Store
from shared.contracts import hours, volunteers
from shared.messaging import topology
from shared.messaging.publisher import Publisher, encode
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.integration.notifications.conftest import (
    SENDING_KEYS,
    SERVICE_SETTINGS,
    SmtpServer,
    free_port,
)
from tests.integration.notifications.worker_helpers import NOTIFY_HANDLER, RECIPIENT_HANDLER, until
from tests.support.contexts import make_context
from tests.unit.notifications.events import event

pytestmark = pytest.mark.system


@pytest.fixture
def worker(amqp_uri: str, settings: Settings, store: Store) -> Iterator[None]:
    """A worker with no channel configured in its environment."""
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        for name in (RECIPIENT_HANDLER, NOTIFY_HANDLER):
            connection.default_channel.queue_purge(name)
    environment = {
        "MONGO_URI": settings.mongo_uri,
        "MONGO_DATABASE": settings.mongo_database,
        "AMQP_URI": amqp_uri,
        "TOKEN_PUBLIC_KEY": settings.token_public_key,
        "SENDING_KEYS": SENDING_KEYS,
    }
    command = [sys.executable, "-m", "services.notifications.worker"]
    process = subprocess.Popen(command, env={**os.environ, **environment})
    yield
    process.kill()
    process.wait()


@pytest.mark.usefixtures("worker")
def test_queued_email_is_sent_once_the_server_setting_is_corrected(
    amqp_uri: str, settings: Settings, smtp_server: SmtpServer
) -> None:
    store = Store(connect(settings), SERVICE_SETTINGS)

    def configure_port(port: int) -> None:
        config = {"host": "127.0.0.1", "port": port, "sender": "h@example.org", "user": ""}
        context = make_context(store, settings=SERVICE_SETTINGS)
        configure_channel(
            EMAIL, {**config, "security": "none"}, {"password": ""}, by="v2", context=context
        )

    configure_port(free_port())
    registered = event(volunteers.VolunteerRegistered, wants_email=True, email="v1@example.org")
    credited = event(hours.HoursCredited, at=datetime.now(UTC))
    with Connection(amqp_uri) as connection:
        messages = [
            ("", RECIPIENT_HANDLER, encode([registered]), {}),
            ("", NOTIFY_HANDLER, encode([credited]), {}),
        ]
        Publisher(connection).publish(messages)
    rows = store.database["deliveries"]
    until(lambda: rows.count_documents({"state": "waiting"}))
    time.sleep(3)  # let the worker start backing off
    smtp_server.open()
    configure_port(smtp_server.port)
    until(lambda: smtp_server.received, seconds=10)
    until(lambda: rows.count_documents({"state": "sent"}))
    assert len(smtp_server.received) == rows.count_documents({}) == 1, "once, and none is left"
