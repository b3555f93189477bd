"""Event readers: RabbitMQ users through which other programs receive credited hours.

The reader ``portal`` is a user and a queue, both named ``reader.portal``. The user may only take
messages from that queue. The operator binds the queue, so the reader cannot choose its events.
Readers are stored only in the broker. docs/api/rabbitmq.md describes them for integrators.
"""

import re
from datetime import timedelta
from urllib.parse import urlsplit

from deploy.local import users
from shared.contracts.catalogue import exchange_name
from shared.json_types import JsonDict
from shared.messaging.connection import connection_to, node_uris, standardise_uri
from shared.messaging.reader_routing import EVENT_TYPES, reader_routing_key

PREFIX = "reader."
"""Keeps a reader named ``hours`` or ``operator`` from replacing the user of that name."""

_QUEUE_ARGUMENTS = {
    "x-queue-type": "quorum",
    # The services' queues reject new messages when full. Here, that would let a stopped reader
    # hold up the relay of the hours service, so the oldest messages are dropped instead.
    "x-overflow": "drop-head",
    "x-max-length-bytes": 50_000_000,
    "x-message-ttl": timedelta(days=7) // timedelta(milliseconds=1),
    # RabbitMQ 4 drops a message after 20 deliveries, so a reader that keeps crashing would empty
    # its queue. A large number works on 3.13 too, where -1 does not mean "no limit".
    "x-delivery-limit": 1_000_000_000,
}
_USER_LIMITS = {"max-connections": 10, "max-channels": 20}


def declare_queue(amqp_uri: str, reader: str) -> None:
    """Create and bind the reader's queue. An existing queue keeps its messages."""
    with connection_to(amqp_uri) as connection:
        connection.connect()
        channel = connection.channel()
        channel.queue_declare(reader, durable=True, auto_delete=False, arguments=_QUEUE_ARGUMENTS)
        for event_type in EVENT_TYPES:
            channel.queue_bind(reader, exchange_name(event_type), reader_routing_key(event_type))


def delete_queue(amqp_uri: str, reader: str) -> None:
    """Delete the reader's queue with its messages, if it exists."""
    with connection_to(amqp_uri) as connection:
        connection.connect()
        connection.channel().queue_delete(reader)


def build_definitions(amqp_uri: str, reader: str, password: str) -> JsonDict:
    """Describe the user for ``rabbitmqctl import_definitions``, with its password hashed."""
    only_own_queue = f"^{re.escape(reader)}$"
    user = users.BusUser(reader, password, configure="^$", write="^$", read=only_own_queue)
    definitions = users.definitions([user])
    [account] = definitions["users"]
    [permissions] = definitions["permissions"]
    return {
        "users": [{**account, "limits": _USER_LIMITS}],
        "permissions": [{**permissions, "vhost": connection_to(amqp_uri).virtual_host}],
    }


def build_uris(amqp_uri: str, reader: str, password: str) -> list[str]:
    """Return the reader's URI for each node of the operator's ``amqp_uri``.

    The query is left out, because it names the operator's own certificate files.

    >>> build_uris("amqps://operator:secret@a,b:5671//?keyfile=/key.pem", "reader.portal", "pw")
    ['amqps://reader.portal:pw@a/%2F', 'amqps://reader.portal:pw@b:5671/%2F']
    """
    uris = []
    for node_uri in node_uris(amqp_uri):
        node = urlsplit(standardise_uri(node_uri))
        host_and_port = node.netloc.rpartition("@")[2]
        vhost = node.path.removeprefix("/") or "%2F"
        uris.append(f"{node.scheme}://{reader}:{password}@{host_and_port}/{vhost}")
    return uris
