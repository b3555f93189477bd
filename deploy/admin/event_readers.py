"""Event readers: RabbitMQ users through which other programs receive credited hours.

The reader ``portal`` is a user and a queue, both named ``reader.portal``. The user may only take
messages from that queue. The operator binds the queue, so the reader cannot choose its events.
The database has only their names. docs/api/rabbitmq.md describes readers for integrators.
"""

import re
from collections import Counter
from datetime import timedelta
from typing import Any
from urllib.parse import urlsplit

from amqp import Message, PreconditionFailed

from deploy.local import reader_policy, users
from shared.contracts.catalogue import exchange_name
from shared.json_types import JsonDict
from shared.messaging.connection import connection_to, node_uris, standardise_uri
from shared.messaging.reader_routing import EVENT_TYPES, reader_routing_key

PREFIX = "reader."
"""Keeps a reader named ``hours`` or ``operator`` from replacing the user of that name."""

_QUEUE_ARGUMENTS = {
    "x-queue-type": "quorum",
    # The services' queues reject new messages when full. Here, that would let a stopped reader
    # hold up the relay of the hours service, so the oldest become dead letters instead.
    "x-overflow": "drop-head",
    "x-max-length-bytes": 50_000_000,
    "x-message-ttl": timedelta(days=7) // timedelta(milliseconds=1),
    # The policy sets these too, but an operator's own broker may lack it.
    **{f"x-{name}": value for name, value in reader_policy.LIMITS.items()},
}
_USER_LIMITS = {"max-connections": 10, "max-channels": 20}


def declare_queue(amqp_uri: str, reader: str) -> None:
    """Create and bind the reader's queue. An existing queue keeps its messages."""
    with connection_to(amqp_uri) as connection:
        connection.connect()
        channel = connection.channel()
        count_dead_letters(channel)
        try:
            channel.queue_declare(
                reader, durable=True, auto_delete=False, arguments=_QUEUE_ARGUMENTS
            )
        except PreconditionFailed:  # it exists without arguments; the policy limits it
            channel = connection.channel()
        for event_type in EVENT_TYPES:
            channel.queue_bind(reader, exchange_name(event_type), reader_routing_key(event_type))


def delete_queue(amqp_uri: str, reader: str) -> None:
    """Delete the reader's queue with its messages, if it exists."""
    with connection_to(amqp_uri) as connection:
        connection.connect()
        connection.channel().queue_delete(reader)


def count_dead_letters(channel: Any) -> int:
    """Return the number of messages that readers did not take. Creates their queue if necessary."""
    queue = channel.queue_declare(
        reader_policy.DEAD_QUEUE,
        durable=True,
        auto_delete=False,
        arguments=reader_policy.DEAD_QUEUE_ARGUMENTS,
    )
    return int(queue.message_count)


def resend_dead_letters(amqp_uri: str) -> Counter[str]:
    """Return each dead letter to its reader's queue, and count them by reader.

    The broker discards those of a removed reader. An interruption can repeat a message, but cannot
    lose one.
    """
    sent: Counter[str] = Counter()
    with connection_to(amqp_uri) as connection:
        connection.connect()
        channel = connection.channel()
        # A reader that still fails sends its messages back, so "until empty" might never end.
        for _ in range(count_dead_letters(channel)):
            letter = channel.basic_get(reader_policy.DEAD_QUEUE)
            if letter is None:
                break
            reader = letter.headers["x-first-death-queue"]
            # Without the broker's headers, the message starts again with no deliveries.
            headers = {
                name: value for name, value in letter.headers.items() if not name.startswith("x-")
            }
            properties = letter.properties | {"application_headers": headers}
            channel.basic_publish_confirm(Message(letter.body, **properties), "", reader)
            channel.basic_ack(letter.delivery_tag)
            sent[reader] += 1
    return sent


def build_definitions(amqp_uri: str, reader: str, password: str) -> JsonDict:
    """Describe the user and its limits for ``import_definitions``, with its password hashed."""
    only_own_queue = f"^{re.escape(reader)}$"
    user = users.BusUser(reader, password, configure="^$", write="^$", read=only_own_queue)
    definitions = users.definitions([user])
    [account] = definitions["users"]
    [permissions] = definitions["permissions"]
    vhost = connection_to(amqp_uri).virtual_host
    return {
        "users": [{**account, "limits": _USER_LIMITS}],
        "permissions": [{**permissions, "vhost": vhost}],
        **reader_policy.definitions(vhost),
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
