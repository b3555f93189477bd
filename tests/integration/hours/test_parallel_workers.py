"""Parallel workers (`--scale hours-worker=2`) each write to their own partition.

A partition is a worker's own hash chain in the ledger. The worker holds it by a lease
("shelf:<partition>") that it must keep renewing; ``lease`` edits that record. The test runs real
worker processes and publishes MESSAGES messages of EACH attendances at a time.
"""

import base64
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from kombu import Connection

from deploy.local.service_environment import ROOT
from deploy.verify import chain, ledger
from deploy.verify.readers import Databases
from shared.contracts.activities import AttendanceRecorded
from shared.ids import id_from
from shared.messaging import topology
from shared.messaging.publisher import Publisher, encode
from tests.integration.hours.service import HoursService
from tests.integration.volunteers.worker_helpers import until
from tests.unit.hours.attendances import attendance, attendance_event

pytestmark = pytest.mark.system

QUEUE = "hours.credit_attendance"
MESSAGES, EACH = 30, 20
Worker = subprocess.Popen[bytes]


@pytest.fixture
def bus(amqp_uri: str) -> Iterator[Connection]:
    """Connect to the broker, with the service's queue declared and empty."""
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        connection.default_channel.queue_purge(QUEUE)
        yield connection


@pytest.fixture
def start(
    service: HoursService, amqp_uri: str, mongo_uri: str, token_keys: tuple[str, str]
) -> Iterator[Callable[[], Worker]]:
    """Yield a function that starts another worker process."""
    environment = {
        **os.environ,
        "MONGO_URI": mongo_uri,
        "MONGO_DATABASE": service.database.name,
        "AMQP_URI": amqp_uri,
        "TOKEN_PUBLIC_KEY": token_keys[1],
        "HOURS_KEYS_MASTER": "1:" + base64.b64encode(b"m" * 32).decode(),
        "BATCH_EVENTS": "40",
    }
    running: list[Worker] = []

    def start_worker() -> Worker:
        command = [sys.executable, "-m", "services.hours.worker"]
        running.append(subprocess.Popen(command, cwd=ROOT, env=environment))
        return running[-1]

    yield start_worker
    for worker in running:
        worker.kill()
        worker.wait()


def partitions(service: HoursService) -> dict[str, int]:
    """Return the process id that holds each partition."""
    rows = service.database["leases"].find({"_id": {"$regex": "^shelf:"}})
    return {row["_id"].partition(":")[2]: int(row["owner"].rpartition(":")[2]) for row in rows}


def lease(service: HoursService, partition: str, **change: Any) -> None:
    service.database["leases"].update_one({"_id": f"shelf:{partition}"}, {"$set": change})


def publish_attendances(bus: Connection, first: int) -> None:
    """Publish messages of new attendances."""
    bodies = [
        encode([attendance_event(data) for data in _attendances(number)])
        for number in range(first, first + MESSAGES)
    ]
    kind = AttendanceRecorded.type
    Publisher(bus).publish([("activities.events", kind, body, {}) for body in bodies])


def _attendances(message: int) -> Iterator[dict[str, Any]]:
    for number in range(EACH):
        name = f"{message}-{number}"
        yield attendance(name=name, volunteer_id=id_from("volunteer", name))


def test_each_worker_writes_its_own_partition_and_a_dead_workers_is_reused(
    service: HoursService, bus: Connection, start: Callable[[], Worker]
) -> None:
    first, second = start(), start()
    until(lambda: bus.default_channel.queue_declare(QUEUE, passive=True).consumer_count == 2)
    assert sorted(partitions(service).values()) == sorted([first.pid, second.pid])

    publish_attendances(bus, 0)
    heads = {"_id": {"$regex": "^chain:record:"}}
    until(lambda: service.database["accounts"].count_documents(heads) == 2)
    publish_attendances(bus, MESSAGES)
    first.kill()
    until(lambda: len(service.journals()) >= 2 * MESSAGES * EACH)
    assert len(service.journals()) == 2 * MESSAGES * EACH
    databases = Databases(*[service.database] * 5)
    assert [*chain.check_hash_chains(databases), *ledger.check_no_double_counting(databases)] == []

    [freed] = [partition for partition, pid in partitions(service).items() if pid == first.pid]
    lease(service, freed, until=datetime.now(UTC))  # instead of waiting 15 seconds
    third = start()
    until(lambda: partitions(service)[freed] == third.pid)

    # A worker that was paused and finds its lease taken by another exits with an error.
    third.send_signal(signal.SIGSTOP)
    # A much longer lease would count as written by a fast clock, and be taken back.
    lease(service, freed, owner="another:1", until=datetime.now(UTC) + timedelta(minutes=1))
    third.send_signal(signal.SIGCONT)
    assert third.wait(timeout=30) == 1
