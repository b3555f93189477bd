"""The queue of an event reader, on a real broker."""

from collections.abc import Iterator

import pytest
from amqp import Message
from kombu import Connection

from deploy.admin import event_readers
from shared.messaging import topology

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
