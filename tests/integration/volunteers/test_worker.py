"""The worker process publishes outbox events and propagates organisation moves.

The 13 initial events are for six organisations, six accounts and the site's settings. The test
moves the town 东一镇 to the county 西区.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市), "organiser" (of the town 东一镇) and "volunteer" (in the town 东一镇).
The third argument of ``call`` is the account that sends the request.
"""

import base64
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from kombu import Connection

from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Event
from shared.messaging import topology
from shared.storage import outbox
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.worker_helpers import until

ROOT = Path(__file__).parents[3]
SUBSCRIBER = "hours.keep_volunteer"


@pytest.fixture
def queue(amqp_uri: str) -> Iterator[Any]:
    """A broker channel, with the subscriber's queue emptied."""
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        connection.default_channel.queue_purge(SUBSCRIBER)
        yield connection.default_channel


@pytest.fixture
def worker(
    service: VolunteersService, amqp_uri: str, mongo_uri: str, token_keys: tuple[str, str]
) -> Iterator[subprocess.Popen[bytes]]:
    environment = {
        **os.environ,
        "MONGO_URI": mongo_uri,
        "MONGO_DATABASE": service.store.database.name,
        "AMQP_URI": amqp_uri,
        "TOKEN_PRIVATE_KEY": token_keys[0],
        "TOKEN_PUBLIC_KEY": token_keys[1],
        "IDENTITY_KEYS": "1:" + base64.b64encode(b"a" * 32).decode(),
        "BLIND_INDEX_KEYS": "1:" + base64.b64encode(b"b" * 32).decode(),
    }
    command = [sys.executable, "-m", "services.volunteers.worker"]
    process = subprocess.Popen(command, cwd=ROOT, env=environment, stderr=subprocess.PIPE)
    yield process
    if process.poll() is None:
        process.kill()
        process.wait()


def published_events(service: VolunteersService) -> list[Event]:
    """Return all published events."""
    types = [kind for kind in CONTRACTS if kind.startswith("volunteers.")]
    return list(outbox.history(service.store.database, types))


@pytest.mark.system
def test_worker_publishes_events_follows_a_move_and_stops_on_sigterm(
    service: VolunteersService, queue: Any, worker: subprocess.Popen[bytes]
) -> None:
    until(lambda: len(published_events(service)) == 13)
    assert service.events() == []
    until(lambda: queue.queue_declare(SUBSCRIBER, passive=True).message_count > 0)
    service.register(name="钱多多")
    until(lambda: any(event["data"].get("name") == "钱多多" for event in published_events(service)))

    path = f"/organisations/{service.organisation_id('东一镇')}"
    service.call("PATCH", path, "root", json={"parent_id": service.organisation_id("西区")})
    new_path = service.store.organisations.get(service.organisation_id("东一镇"))["path"]
    until(lambda: service.person("volunteer")["organisation_path"] == new_path)
    until(lambda: service.person("organiser")["grants"][0]["organisation_path"] == new_path)

    worker.send_signal(signal.SIGTERM)
    assert worker.wait(timeout=30) == 0, worker.stderr.read() if worker.stderr else ""
