"""Tell the event readers to which moment the data went back (docs/api/rabbitmq.md)."""

from amqp import Message

from services.notifications.webhooks.domain.payloads import Payload
from shared.contracts.catalogue import exchange_name
from shared.messaging import topology
from shared.messaging.connection import connection_to
from shared.messaging.publisher import encode
from shared.messaging.reader_routing import EVENT_TYPES, reader_routing_key


def notify_readers(amqp_uri: str, notice: Payload) -> None:
    """Send every reader the webhooks' notice, in a message's headers.

    The body is an empty batch, because a program may take each of its events for hours.
    """
    headers = {"type": notice["type"], "timestamp": notice["timestamp"], **notice["data"]}
    message = Message(encode([]), application_headers=headers, delivery_mode=2)
    event_type = EVENT_TYPES[0]  # every reader's queue is bound to it
    with connection_to(amqp_uri) as connection:
        topology.declare(connection, handlers=())  # a new broker has no exchanges yet
        connection.channel().basic_publish_confirm(
            message, exchange_name(event_type), reader_routing_key(event_type)
        )
