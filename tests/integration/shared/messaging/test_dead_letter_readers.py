"""The broker hides a dead letter from everyone else while one process is reading it."""

import json
import threading
from contextlib import contextmanager

import pytest
from amqp import Channel
from amqp.protocol import queue_declare_ok_t
from kombu import Connection

from deploy.county.waiting import wait_for
from shared.contracts.catalogue import dead_letter_queue_name
from shared.health import bus_store
from shared.health.monitor import QueueMonitor
from shared.messaging import dead_letter_reader, dead_letters, topology
from shared.messaging.dead_letter_reader import LEASE, count_ready
from shared.privacy.erasure import redact_dead_letters
from shared.privacy.redaction import Redactor
from shared.refusal import NotYet
from shared.storage import leases
from shared.time.clock import system_clock

HANDLER = "notifications.tell_volunteer"
QUEUE = dead_letter_queue_name(HANDLER)
PHONE = "13800138000"
LETTERS = 3


@pytest.fixture
def broker(amqp_uri):
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        connection.default_channel.queue_purge(QUEUE)
    publish_letters(amqp_uri, LETTERS)
    yield amqp_uri
    with Connection(amqp_uri) as connection:
        connection.default_channel.queue_purge(QUEUE)
        connection.default_channel.queue_purge(HANDLER)


@pytest.fixture
def database(make_database):
    return make_database("notifications")


@pytest.fixture
def impatient(monkeypatch):
    monkeypatch.setattr(dead_letter_reader, "_LEASE_WAIT_SECONDS", 0)


def publish_letters(broker, number):
    bodies = [json.dumps({"id": str(key), "data": {"note": PHONE}}) for key in range(number)]
    dead_letters.publish_dead_letters(Connection(broker), HANDLER, [(b, "x") for b in bodies])


def erase(database, broker):
    redact_dead_letters("notifications", database, broker, Redactor((), contacts=[f"+86{PHONE}"]))


def another_reader(database, broker, letters=LETTERS):
    return dead_letters.open_dead_letters(database, broker, HANDLER, letters)


@contextmanager
def brief_reader(database, broker):
    """Hold all the letters, and return them a moment after the block begins."""
    has_taken = threading.Event()

    def read():
        with another_reader(database, broker):
            has_taken.set()
            threading.Event().wait(0.3)

    reader = threading.Thread(target=read)
    reader.start()
    assert has_taken.wait(30)
    yield
    reader.join()


def list_phones(database, broker):
    letters = dead_letters.read(database, broker, HANDLER, dead_letters.MAX_READ)
    return [letter.event["data"]["note"] for letter in letters]


def count_visible(broker):
    with Connection(broker) as connection:
        return count_ready(connection.default_channel, HANDLER)


def expire_lease(database):
    database[leases.COLLECTION].update_one({"_id": LEASE}, {"$set": {"until": system_clock()}})


def test_a_reader_waits_for_the_one_before(database, broker, monkeypatch):
    monkeypatch.setattr(dead_letter_reader, "_LEASE_WAIT_SECONDS", 60)
    with brief_reader(database, broker):
        assert dead_letters.count(database, broker, [HANDLER]) == {HANDLER: LETTERS}
    with brief_reader(database, broker):
        erase(database, broker)
    with brief_reader(database, broker):
        assert list_phones(database, broker) == ["***"] * LETTERS


@pytest.mark.usefixtures("impatient")
@pytest.mark.parametrize("held", [1, LETTERS])
def test_an_erasure_does_not_finish_while_a_letter_is_hidden(database, broker, held, monkeypatch):
    """RabbitMQ reports no messages and no consumers if the queue's leader takes over 250 ms."""
    with another_reader(database, broker, held), monkeypatch.context() as slow:
        slow.setattr(Channel, "queue_declare", lambda *_, **__: queue_declare_ok_t(QUEUE, 0, 0))
        with pytest.raises(NotYet):
            erase(database, broker)
    erase(database, broker)
    assert list_phones(database, broker) == ["***"] * LETTERS


@pytest.mark.usefixtures("impatient")
def test_many_letters_are_all_back_when_the_next_reader_begins(database, broker):
    publish_letters(broker, 200)
    assert len(list_phones(database, broker)) == count_visible(broker) == 200 + LETTERS


@pytest.mark.usefixtures("impatient")
def test_a_stalled_reader_loses_its_letters_before_its_lease(database, broker, monkeypatch):
    def stall_and_then_copy(text):
        monkeypatch.undo()
        assert database[leases.COLLECTION].find_one({"_id": LEASE})
        wait_for(lambda: count_visible(broker) == LETTERS, "the broker to drop the reader")
        expire_lease(database)
        erase(database, broker)
        return f"{text} "

    monkeypatch.setattr(dead_letter_reader, "_HEARTBEAT_SECONDS", 1)
    edits = iter([stall_and_then_copy])
    with pytest.raises((NotYet, *Connection(broker).connection_errors)):
        dead_letters.rewrite(database, broker, [HANDLER], lambda text: next(edits, str)(text))
    assert list_phones(database, broker) == ["***"] * LETTERS


@pytest.mark.usefixtures("impatient")
def test_a_reader_that_cannot_return_its_letters_keeps_the_lease(database, broker):
    with (
        pytest.raises(Connection(broker).connection_errors),
        dead_letter_reader.open_reader(database, broker, HANDLER) as reader,
        reader.take(HANDLER, LETTERS) as messages,
    ):
        messages[0].channel.connection.abandon()
    with pytest.raises(NotYet):
        erase(database, broker)
    wait_for(lambda: count_visible(broker) == LETTERS, "the letters")
    expire_lease(database)
    erase(database, broker)
    assert list_phones(database, broker) == ["***"] * LETTERS


def test_an_erasure_that_lost_its_lease_meanwhile_does_not_finish(database, broker):
    def lose_lease(text):
        expire_lease(database)
        assert leases.acquire(database, LEASE, "another", 1)
        leases.release(database, LEASE, "another")
        return text

    with pytest.raises(NotYet):
        dead_letters.rewrite(database, broker, [HANDLER], lose_lease)


@pytest.mark.usefixtures("impatient")
def test_the_status_page_keeps_letters_that_another_process_reads(database, broker):
    def watch():
        monitor._take_snapshot(refresh=False)
        [queue] = bus_store.load_snapshot(database)["queues"]
        return queue["dead"], len(queue["letters"])

    monitor = QueueMonitor(database, [HANDLER], (), broker)
    assert watch() == (LETTERS, LETTERS)
    with another_reader(database, broker):
        assert watch() == (LETTERS, LETTERS)
