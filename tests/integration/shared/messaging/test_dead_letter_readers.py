"""The broker hides a dead letter from everyone else while one process is reading it."""

import json
import threading
from contextlib import contextmanager

import pytest
from kombu import Connection

from shared.contracts.catalogue import dead_letter_queue_name
from shared.messaging import dead_letters, topology
from shared.privacy.erasure import redact_dead_letters
from shared.privacy.redaction import Redactor
from shared.refusal import NotYet

HANDLER = "notifications.tell_volunteer"
QUEUE = dead_letter_queue_name(HANDLER)
PHONE = "13800138000"
LETTERS = 3


@pytest.fixture
def broker(amqp_uri):
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        connection.default_channel.queue_purge(QUEUE)
    bodies = [json.dumps({"id": str(number), "data": {"note": PHONE}}) for number in range(LETTERS)]
    dead_letters.publish_dead_letters(Connection(amqp_uri), HANDLER, [(b, "x") for b in bodies])
    yield amqp_uri
    with Connection(amqp_uri) as connection:
        connection.default_channel.queue_purge(QUEUE)
        connection.default_channel.queue_purge(HANDLER)


@pytest.fixture
def erase(broker, make_database):
    database, redactor = make_database("notifications"), Redactor((), contacts=[f"+86{PHONE}"])
    return lambda: redact_dead_letters("notifications", database, broker, redactor)


@contextmanager
def another_reader(broker, letters):
    with Connection(broker) as connection:
        for _ in range(letters):
            assert connection.default_channel.basic_get(QUEUE)
        yield


@contextmanager
def brief_reader(broker):
    """Hold all the letters, and return them a moment after the block begins."""
    has_taken = threading.Event()

    def read():
        with another_reader(broker, LETTERS):
            has_taken.set()
            threading.Event().wait(0.3)

    reader = threading.Thread(target=read)
    reader.start()
    assert has_taken.wait(30)
    yield
    reader.join()


def list_phones(broker):
    letters = dead_letters.read(Connection(broker), HANDLER)
    return [letter.event["data"]["note"] for letter in letters]


@pytest.mark.parametrize("held", [0, 1, LETTERS])
def test_letters_are_counted_while_they_are_read(broker, held):
    with another_reader(broker, held):
        assert dead_letters.count(Connection(broker))[HANDLER] == LETTERS


def test_a_reader_waits_for_the_one_before(broker):
    with brief_reader(broker):
        assert list_phones(broker) == [PHONE] * LETTERS
    with brief_reader(broker):
        assert dead_letters.resend(Connection(broker), HANDLER) == LETTERS


def test_an_erasure_reaches_the_letters_that_the_monitor_was_reading(broker, erase):
    with brief_reader(broker):
        erase()
    assert list_phones(broker) == ["***"] * LETTERS


@pytest.mark.parametrize("held", [1, LETTERS])
def test_an_erasure_does_not_finish_while_a_letter_is_hidden(broker, erase, held, monkeypatch):
    with another_reader(broker, held), monkeypatch.context() as patch:
        patch.setattr(dead_letters, "_READER_WAIT_SECONDS", 0)
        with pytest.raises(NotYet):
            erase()
    erase()
    assert list_phones(broker) == ["***"] * LETTERS


def test_an_erasure_that_is_retried_often_loses_no_letter(broker, erase, monkeypatch):
    """The broker drops a message after 20 deliveries."""
    with another_reader(broker, 1), monkeypatch.context() as patch:
        patch.setattr(dead_letters, "_READER_WAIT_SECONDS", 0)
        for _ in range(25):
            with pytest.raises(NotYet):
                erase()
    erase()
    assert list_phones(broker) == ["***"] * LETTERS
