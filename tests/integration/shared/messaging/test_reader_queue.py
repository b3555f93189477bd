"""The queue of an event reader, on a real broker."""

from collections.abc import Iterator

import pytest
from amqp import Message
from kombu import Connection

from deploy.admin import event_readers
from deploy.county.waiting import wait_for
from deploy.health.broker import BrokerProbe
from deploy.local.reader_policy import DEAD_QUEUE, DELIVERY_LIMIT
from shared.messaging import topology
from shared.messaging.publisher import Publisher, encode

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
