"""Readiness checks: each service responds and each queue has a consumer."""

from http.client import HTTPException
from urllib.request import ProxyHandler, build_opener

import amqp

from shared.contracts.catalogue import handlers_of
from shared.messaging.connection import connection_to

_WITHOUT_PROXY = build_opener(ProxyHandler({}))


def is_ready(url: str) -> bool:
    """Check whether a ``/readyz`` or ``/healthz`` URL returns 200."""
    try:
        with _WITHOUT_PROXY.open(url, timeout=5) as response:
            return bool(response.status == 200)
    except (HTTPException, OSError):
        return False


def queues_without_consumer(amqp_uri: str, service: str) -> list[str]:
    """Return the service's queues that have no consumer; all of them if the broker is down."""
    handlers = handlers_of(service)
    try:
        with connection_to(amqp_uri) as connection:
            connection.connect()  # fail fast: opening a channel would keep retrying
            channel = connection.channel()
            statuses = [channel.queue_declare(name, passive=True) for name in handlers]
    except (OSError, amqp.exceptions.AMQPError):
        return list(handlers)
    return [status.queue for status in statuses if not status.consumer_count]
