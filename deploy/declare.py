"""Declare the RabbitMQ exchanges and queues from the event catalogue.

``python -m deploy.declare`` waits for the broker at ``AMQP_URI``, whose user needs configure
permission. It is idempotent, and ``kindhours migrate`` includes it.
"""

import os
import ssl
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import TypeVar

import amqp
from kombu import Connection

from shared.contracts.catalogue import SUBSCRIPTIONS, dead_letter_queue_name
from shared.messaging import topology
from shared.messaging.connection import connection_to

TIMEOUT_SECONDS = 120
_CONNECTIONS = 4  # a new queue mostly waits for the disk, so several are declared at once
Result = TypeVar("Result")


def declare(amqp_uri: str, patience: float = TIMEOUT_SECONDS) -> list[str]:
    """Declare exchanges, queues and bindings, and return the queue names.

    Raises OSError if the broker is unreachable for ``patience`` seconds or a certificate is
    rejected.
    """
    names = list(SUBSCRIPTIONS)
    # Wait for the broker here, where Ctrl-C can interrupt.
    _with_connection(amqp_uri, patience, partial(topology.declare, handlers=()))

    def declare_share(number: int) -> list[str]:
        work = partial(topology.declare, handlers=names[number::_CONNECTIONS])
        return _with_connection(amqp_uri, patience, work)

    with ThreadPoolExecutor(_CONNECTIONS) as pool:
        list(pool.map(declare_share, range(_CONNECTIONS)))
    return names


def missing_queues(
    amqp_uri: str, patience: float = TIMEOUT_SECONDS, *, among: Iterable[str] = SUBSCRIPTIONS
) -> list[str]:
    """Return the queues that do not exist yet. The broker logs an error for each."""
    names = list(among)
    return _with_connection(
        amqp_uri,
        patience,
        lambda bus: [name for name in names if not _queue_exists(bus, name)],
    )


def delete_queues(amqp_uri: str) -> None:
    """Delete every handler's queue with its messages and dead letters."""

    def delete(bus: Connection) -> None:
        for name in SUBSCRIPTIONS:
            bus.default_channel.queue_delete(name)
            bus.default_channel.queue_delete(dead_letter_queue_name(name))

    _with_connection(amqp_uri, TIMEOUT_SECONDS, delete)


def _queue_exists(connection: Connection, queue: str) -> bool:
    """Check for a queue on a new channel, which the broker closes if the queue is missing."""
    try:
        connection.channel().queue_declare(queue, passive=True)
    except amqp.exceptions.NotFound:
        return False
    return True


def _with_connection(
    amqp_uri: str, patience: float, work: Callable[[Connection], Result]
) -> Result:
    deadline = time.monotonic() + patience
    while True:
        try:
            with connection_to(amqp_uri) as connection:
                connection.connect()
                return work(connection)
        except ssl.SSLError:  # retrying cannot fix a certificate
            raise
        except OSError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.1)


def main() -> None:
    print(f"declared {len(declare(os.environ['AMQP_URI']))} queues")


if __name__ == "__main__":
    main()
