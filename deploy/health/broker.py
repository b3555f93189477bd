"""Find out whether the broker accepts messages, even while no event is waiting."""

from collections.abc import Callable
from contextlib import suppress
from typing import Any

from amqp import Message, NotFound

from deploy.admin.event_readers import count_dead_letters
from deploy.health.reader_queues import QueueState
from shared.messaging.connection import connection_to

_LISTEN_SECONDS = 1.0


class BrokerProbe:
    """A publisher that listens for RabbitMQ's disk and memory alarms.

    It keeps one connection, because a blocked broker does not notice that a connection has closed.
    """

    def __init__(self, get_uri: Callable[[], str]) -> None:
        self._get_uri = get_uri
        self._connection: Any = None
        self._is_blocked = False

    def is_blocked(self) -> bool:
        """Return whether the broker blocks publishers. Raises if it cannot be reached."""
        if self._connection is not None:
            with suppress(Exception):  # the broker may have restarted since
                return self._publish()
            self._connection.collect()
            self._connection = None
        connection = connection_to(self._get_uri())
        connection.ensure_connection(max_retries=0)
        connection.connection.on_blocked = lambda _: self._set_blocked(is_blocked=True)
        connection.connection.on_unblocked = lambda: self._set_blocked(is_blocked=False)
        self._connection = connection
        self._is_blocked = False
        return self._publish()

    def has_reader_dead_letters(self) -> bool:
        """Return whether events did not reach an event reader. Call ``is_blocked`` first."""
        return count_dead_letters(self._connection.default_channel) > 0

    def inspect_queue(self, name: str) -> QueueState | None:
        """Return the queue's state, or None if it does not exist. Call ``is_blocked`` first."""
        with self._connection.channel() as channel:  # the broker closes it if there is no queue
            try:
                queue = channel.queue_declare(name, passive=True)
            except NotFound:
                return None
        return QueueState(queue.message_count, has_consumer=queue.consumer_count > 0)

    def _set_blocked(self, *, is_blocked: bool) -> None:
        self._is_blocked = is_blocked

    def _publish(self) -> bool:
        """Publish to no queue: the broker announces an alarm only to those who publish."""
        if not self._is_blocked:
            self._connection.default_channel.basic_publish(Message("?"), routing_key="no.queue")
        with suppress(TimeoutError):
            while True:
                self._connection.drain_events(timeout=_LISTEN_SECONDS)
        return self._is_blocked
