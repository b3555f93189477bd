"""Queues and dead letters, on a real broker.

These checks of ``kindhours verify`` return a list of findings (faults). A poison message can
never be processed and ends in its handler's dead-letter queue. ``check_dead_letters`` takes the
expected ones by handler, each named by its event id or, if it is not JSON, by its body.
"""

import json

import pytest
from kombu import Connection

from deploy.verify import bus
from deploy.verify.readers import Databases
from shared.contracts.catalogue import SERVICES
from shared.messaging import dead_letter_reader, dead_letters, topology
from shared.messaging.publisher import Publisher

pytestmark = pytest.mark.slow
HANDLER = "hours.credit_attendance"
POISON = json.dumps({"id": "0" * 24, "type": "nonsense"})


@pytest.fixture
def broker(amqp_uri: str) -> str:
    with Connection(amqp_uri) as connection:
        for name in topology.declare(connection):
            for queue in (name, dead_letters.dead_letter_queue_name(name)):
                connection.default_channel.queue_purge(queue)
    return amqp_uri


@pytest.fixture
def databases(make_database) -> Databases:
    return Databases(**{service: make_database(service) for service in SERVICES})


def test_letters_that_another_process_reads_are_not_taken_for_none(
    databases: Databases, broker: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(dead_letter_reader, "_LEASE_WAIT_SECONDS", 0)
    dead_letters.publish_dead_letters(Connection(broker), HANDLER, [(POISON, "breaks")])
    with dead_letters.open_dead_letters(databases.hours, broker, HANDLER, 1):
        [finding] = bus.check_dead_letters(databases, broker, {})
    assert "could not be checked" in finding.what


def test_empty_queues_have_no_findings(databases: Databases, broker: str) -> None:
    assert bus.check_queues(broker) == []
    assert bus.check_dead_letters(databases, broker, {}) == []


def test_a_waiting_message_is_found(broker: str) -> None:
    with Connection(broker) as connection:
        Publisher(connection).publish([("", HANDLER, b"[]", {})])
    assert [finding.what for finding in bus.check_queues(broker)] == [
        f"1 messages wait in {HANDLER}"
    ]


def test_dead_letters_must_match_the_expected_poison_messages(
    databases: Databases, broker: str
) -> None:
    dead_letters.publish_dead_letters(
        Connection(broker), HANDLER, [(POISON, "breaks"), (b"{", "not JSON")]
    )
    assert bus.check_dead_letters(databases, broker, {HANDLER: ["0" * 24, "{"]}) == []
    assert [
        finding.what for finding in bus.check_dead_letters(databases, broker, {HANDLER: ["{"]})
    ] == [f"dead letter of {HANDLER}: {'0' * 24} (breaks)"]
    lost = bus.check_dead_letters(databases, broker, {HANDLER: ["0" * 24, "{", "1" * 24]})
    assert [finding.what for finding in lost] == [
        f"poison {'1' * 24} is not among the dead letters of {HANDLER}"
    ]
    assert (
        len(bus.check_dead_letters(databases, broker, {HANDLER: ["0" * 24, "{"]})) == 0
    )  # reading left them there
