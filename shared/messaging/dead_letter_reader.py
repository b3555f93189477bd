"""Let one process at a time read a service's dead letters, under a lease in its database.

The broker hides a letter from everybody else until its reader returns it. So whoever holds the
lease must be sure that no earlier reader still holds a letter:

- A reader releases the lease only after it has seen its letters back in the queue.
- Otherwise the lease must expire, which takes longer than the broker needs to take letters back.
  A reader speaks to the broker only while it renews its lease. The broker drops one that has
  stalled or died after three missed heartbeats, and that reader can no longer publish either.
"""

import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import Any

from shared.contracts.catalogue import dead_letter_queue_name
from shared.ids import new_id
from shared.messaging.connection import connection_to
from shared.messaging.publisher import OutgoingMessage, Publisher
from shared.refusal import NotYet
from shared.storage import leases
from shared.storage.mongo import Db

LEASE = "dead_letters"
# If the reader's node leaves a cluster, RabbitMQ 4.3 keeps its letters hidden for another minute.
LEASE_SECONDS = 120.0
_HEARTBEAT_SECONDS = 10
_RENEWAL_SECONDS = 1.0
_LEASE_WAIT_SECONDS = 5.0
_RETURN_WAIT_SECONDS = 30.0
_POLL_SECONDS = 0.02


class BeingRead(NotYet):
    """Raised when another process has the lease, or died with it less than two minutes ago."""

    zh = "另一个进程正在读取死信，请稍后再试，最多等待两分钟。"
    en = "Another process is reading the dead letters. Try again; it takes two minutes at most."


def count_ready(channel: Any, handler: str) -> int:
    """Count a handler's dead letters, without those that a reader holds.

    The broker answers 0 if the queue's leader is slow, so this never proves that a queue is empty.
    """
    return int(channel.queue_declare(dead_letter_queue_name(handler), passive=True).message_count)


@contextmanager
def open_reader(database: Db, amqp_uri: str, handler: str) -> Iterator["Reader"]:
    """Yield the reader of the service that has this handler and database. Raises BeingRead."""
    with ExitStack() as connections:
        reader = Reader(database, amqp_uri, connections)
        reader.count(handler)  # a broker that is down or has no queues fails before any write
        reader.acquire()
        try:
            yield reader
        finally:
            reader.release()


class Reader:
    """The connections of a process that reads dead letters, and its lease."""

    def __init__(self, database: Db, amqp_uri: str, connections: ExitStack) -> None:
        self._database = database
        self._amqp_uri = amqp_uri
        self._connections = connections
        self._owner = new_id()
        self._renewed_at = 0.0
        self._may_hold_letters = False
        self._open_sockets: list[Any] = []
        self._connection = self._connect()
        self._publisher: Publisher | None = None

    def acquire(self) -> None:
        deadline = time.monotonic() + _LEASE_WAIT_SECONDS
        self._renewed_at = time.monotonic()
        while not leases.acquire(self._database, LEASE, self._owner, LEASE_SECONDS):
            if time.monotonic() > deadline:
                raise BeingRead
            time.sleep(5 * _POLL_SECONDS)

    def renew(self) -> None:
        """Renew the lease. Raises BeingRead if another process has had it in the meantime."""
        started = time.monotonic()
        if not leases.renew(self._database, LEASE, self._owner, LEASE_SECONDS):
            raise BeingRead
        self._renewed_at = started
        for socket in self._open_sockets:
            socket.send_heartbeat()

    def renew_if_due(self) -> None:
        if time.monotonic() - self._renewed_at >= _RENEWAL_SECONDS:
            self.renew()

    def release(self) -> None:
        if not self._may_hold_letters:
            leases.release(self._database, LEASE, self._owner)

    def count(self, handler: str) -> int:
        return count_ready(self._connection.default_channel, handler)

    @contextmanager
    def take(self, handler: str, limit: int) -> Iterator[list[Any]]:
        """Yield the first messages of a queue, and return those that were not acknowledged.

        All are taken beforehand, so a resent event that fails again is not repeated.
        """
        queue = dead_letter_queue_name(handler)
        channel = self._connection.channel()
        messages: list[Any] = []
        self._may_hold_letters = True
        try:
            while len(messages) < limit:
                self.renew_if_due()
                if not (raw := channel.basic_get(queue)):
                    break
                messages.append(channel.message_to_python(raw))
            yield messages
        finally:
            self._give_back(handler, channel, messages)

    def publish(self, message: OutgoingMessage) -> None:
        """Publish and wait for the confirmation.

        A broker that is short of disk space stops listening to a connection that publishes, and
        would not notice its end. So that connection must not be the one that holds the letters.
        """
        self._publisher = self._publisher or Publisher(self._connect())
        self.renew_if_due()
        self._publisher.publish([message])

    def _connect(self) -> Any:
        connection = connection_to(self._amqp_uri, heartbeat=_HEARTBEAT_SECONDS)
        self._connections.enter_context(connection)
        self._open_sockets.append(connection.connection)
        return connection

    def _give_back(self, handler: str, channel: Any, messages: list[Any]) -> None:
        """Close the channel, and wait until its messages are back, which takes a moment longer."""
        expected = 0
        if held := sum(not message.acknowledged for message in messages):
            left_in_queue = messages[-1].delivery_info["message_count"]
            expected = held + max(left_in_queue, count_ready(channel, handler))
        channel.close()
        deadline = time.monotonic() + _RETURN_WAIT_SECONDS
        while expected and self.count(handler) < expected:
            if time.monotonic() > deadline:
                raise BeingRead
            time.sleep(_POLL_SECONDS)
            self.renew_if_due()
        self._may_hold_letters = False
