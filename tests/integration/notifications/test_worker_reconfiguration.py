"""What the office sets up on its page reaches a worker that runs, within seconds."""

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
from tests.contexts import context_of
from tests.integration.notifications.conftest import OWN, SENDING_KEYS, PostOffice, free_port
from tests.integration.notifications.test_worker import PEOPLE, TELL, until
from tests.unit.notifications.events import event

pytestmark = pytest.mark.system


@pytest.fixture
def worker(amqp_uri: str, settings: Settings, store: Store) -> Iterator[None]:
    """For which the environment sets up nothing to send by."""
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        for name in (PEOPLE, TELL):
            connection.default_channel.queue_purge(name)
    given = {
        "MONGO_URI": settings.mongo_uri,
        "MONGO_DATABASE": settings.mongo_database,
        "AMQP_URI": amqp_uri,
        "TOKEN_PUBLIC_KEY": settings.token_public_key,
        "SENDING_KEYS": SENDING_KEYS,
    }
    command = [sys.executable, "-m", "services.notifications.worker"]
    process = subprocess.Popen(command, env={**os.environ, **given})
    yield
    process.kill()
    process.wait()


@pytest.mark.usefixtures("worker")
def test_mail_that_waits_for_a_wrong_server_leaves_by_the_right_one(
    amqp_uri: str, settings: Settings, post_office: PostOffice
) -> None:
    store = Store(connect(settings), OWN)

    def choose(port: int) -> None:
        said = {"host": "127.0.0.1", "port": port, "sender": "h@example.org", "user": ""}
        context = context_of(store, settings=OWN)
        configure_channel(
            EMAIL, {**said, "security": "none"}, {"password": ""}, by="v2", context=context
        )

    choose(free_port())
    known = event(volunteers.VolunteerRegistered, wants_email=True, email="v1@example.org")
    told = event(hours.HoursCredited, at=datetime.now(UTC))
    with Connection(amqp_uri) as connection:
        sent = [("", PEOPLE, encode([known]), {}), ("", TELL, encode([told]), {})]
        Publisher(connection).publish(sent)
    rows = store.database["deliveries"]
    until(lambda: rows.count_documents({"state": "waiting"}))
    time.sleep(3)  # by now the worker leaves that server alone for longer and longer
    post_office.open()
    choose(post_office.port)
    until(lambda: post_office.letters, seconds=10)
    until(lambda: rows.count_documents({"state": "sent"}))
    assert len(post_office.letters) == rows.count_documents({}) == 1, "once, and none is left"
