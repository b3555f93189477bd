"""The queue of an event reader, on a real broker."""

from collections.abc import Iterator
from datetime import timedelta

import pytest
from amqp import Message
from kombu import Connection

from deploy.admin import event_readers
from deploy.county.waiting import wait_for
from deploy.health import probes, reader_queues
from deploy.health.broker import BrokerProbe
from deploy.local.reader_policy import DEAD_QUEUE, DELIVERY_LIMIT
from shared.messaging import topology
from shared.messaging.publisher import Publisher, encode
from tests.support.contexts import NOW

pytestmark = pytest.mark.slow

QUEUE = "reader.crashing"
DELIVERIES = 25  # RabbitMQ 4 stops at 20 by default


@pytest.fixture
def connection(amqp_uri: str) -> Iterator[Connection]:
    with Connection(amqp_uri) as connection:
        topology.exchange("hours").declare(channel=connection.default_channel)
        event_readers.declare_queue(amqp_uri, QUEUE)
        yield connection
    event_readers.delete_queue(amqp_uri, QUEUE)


def test_reader_that_keeps_crashing_loses_no_event(connection: Connection) -> None:
    connection.default_channel.basic_publish_confirm(Message("credited"), "", QUEUE)
    received = []
    for _ in range(DELIVERIES):
        with connection.channel() as channel:  # closes without an acknowledgement
            channel.basic_consume(QUEUE, callback=received.append)
            connection.drain_events(timeout=30)
    assert [message.body for message in received] == ["credited"] * DELIVERIES


def test_message_requeued_without_end_is_kept_aside_reported_and_resent(
    connection: Connection, amqp_uri: str
) -> None:
    body = encode([])
    Publisher(connection).publish([("", QUEUE, body, {})])
    requeued, dead = [], []
    with connection.channel() as channel:

        def requeue(message: Message) -> None:
            requeued.append(message)
            channel.basic_reject(message.delivery_tag, requeue=True)

        channel.basic_consume(QUEUE, callback=requeue)
        channel.basic_consume(DEAD_QUEUE, callback=dead.append)  # looks, but does not acknowledge
        while not dead:
            connection.drain_events(timeout=30)
            assert len(requeued) <= DELIVERY_LIMIT + 1

    probe = BrokerProbe(lambda: amqp_uri)
    assert not probe.is_blocked()
    wait_for(probe.has_reader_dead_letters, "the dead letter", seconds=30)
    assert event_readers.resend_dead_letters(amqp_uri) == {QUEUE: 1}
    assert connection.channel().basic_get(QUEUE, no_ack=True).body == body
    wait_for(lambda: not probe.has_reader_dead_letters(), "an empty queue", seconds=30)


def test_a_queue_that_does_not_move_is_reported_until_it_moves(connection, amqp_uri, make_database):
    database = make_database("hours")
    broker = BrokerProbe(lambda: amqp_uri)
    [probe] = [probe for probe in probes.PROBES if probe.name == "readers"]

    def examine(**later):
        site = probes.Installation(lambda _: database, NOW + timedelta(**later), broker=broker)
        return probe.examine(site)

    def wait_until(**state):
        expected = reader_queues.QueueState(**state)
        wait_for(lambda: broker.inspect_queue(QUEUE) == expected, str(state), seconds=30)

    reader_queues.watch(database, QUEUE)
    reader_queues.watch(database, "reader.removed")
    assert examine(days=-9) is None  # an empty queue may stay as it is
    for _ in range(3):
        connection.default_channel.basic_publish_confirm(Message("credited"), "", QUEUE)
    wait_until(waiting=3, has_consumer=False)
    assert examine() is None
    assert examine(hours=24) is None  # a program that runs once a night
    assert examine(hours=48)[0] == "warning"

    received = []
    with connection.channel() as channel:
        channel.basic_qos(0, 1, False)
        channel.basic_consume(QUEUE, callback=received.append)
        connection.drain_events(timeout=30)
        wait_until(waiting=2, has_consumer=True)
        assert examine(hours=49) is None

        _, text = examine(hours=50)
        assert "Events wait for crashing," in text.en
        assert "basic.reject" in text.zh

        channel.basic_ack(received[0].delivery_tag)
        wait_until(waiting=1, has_consumer=True)
        assert examine(hours=51) is None
