"""Exchanges, queues and bindings, derived from the catalogue and declared before publishing.

Each handler has a quorum queue with its name and a ``.dead`` quorum queue. A full queue rejects new
messages, which stay in the outbox, so nothing is lost.
"""

from collections.abc import Iterable
from typing import Any

from kombu import Connection, Exchange, Queue, binding
from kombu.transport.base import StdChannel

from shared.contracts.catalogue import (
    SERVICES,
    SUBSCRIPTIONS,
    dead_letter_queue_name,
    exchange_name,
)

MAX_QUEUE_LENGTH = 1_000_000


def exchange(service: str) -> Exchange:
    """Return the topic exchange ``service`` publishes to. The routing key is the event type."""
    return Exchange(f"{service}.events", type="topic", durable=True)


def dead_exchange(service: str) -> Exchange:
    """Return the service's dead-letter exchange. The default one would reach every queue."""
    return Exchange(f"{service}.dead", type="direct", durable=True)


def dead_exchange_of(handler: str) -> Exchange:
    """Return the exchange through which a service reaches this handler's two queues."""
    return dead_exchange(handler.split(".", 1)[0])


def queue_of(handler: str) -> Queue:
    """Return the handler's queue with all its bindings."""
    bindings = [
        binding(exchange(exchange_name(kind.type).split(".")[0]), routing_key=kind.type)
        for kind in SUBSCRIPTIONS[handler]
    ]
    # This binding lets the service send the handler its dead letters again, and probes.
    bindings.append(binding(dead_exchange_of(handler), routing_key=handler))
    return Queue(handler, bindings=bindings, queue_arguments=_work_arguments(handler))


def dead_queue_of(handler: str) -> Queue:
    """Return the handler's dead-letter queue."""
    name = dead_letter_queue_name(handler)
    bound = binding(dead_exchange_of(handler), routing_key=name)
    return Queue(name, bindings=[bound], queue_arguments={"x-queue-type": "quorum"})


def _work_arguments(handler: str) -> dict[str, Any]:
    return {
        "x-queue-type": "quorum",
        "x-dead-letter-exchange": "",
        "x-dead-letter-routing-key": dead_letter_queue_name(handler),
        "x-dead-letter-strategy": "at-least-once",
        "x-overflow": "reject-publish",
        "x-max-length": MAX_QUEUE_LENGTH,
    }


def declare(connection: Connection, handlers: Iterable[str] = SUBSCRIPTIONS) -> list[str]:
    """Declare all exchanges, and the handlers' queues and bindings. Return the handler names.

    Idempotent. Raises amqp.PreconditionFailed if a queue already exists with different arguments.
    """
    names = list(handlers)
    channel: StdChannel = connection.channel()
    try:
        for service in SERVICES:
            exchange(service)(channel).declare()
            dead_exchange(service)(channel).declare()
        for handler in names:
            dead_queue_of(handler)(channel).declare()
            queue_of(handler)(channel).declare()
    finally:
        channel.close()
    return names
