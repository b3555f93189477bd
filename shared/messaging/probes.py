"""Find the consumers that receive nothing although their connection works.

RabbitMQ delivers through the queue's member on the consumer's own node. After a partition, that
member can fail to catch up for minutes (Ra's ``follower_catchup_cond`` ignores the leader's
snapshot). The messages then count as unacknowledged, so the queue looks empty to every client.

A worker therefore sends probes, which are empty batches, to the queue of each of its consumers that
has been silent for a while. A consumer that still receives nothing moves to another node, and the
broker delivers its messages again.
"""

import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Protocol

from kombu import Connection
from kombu.message import Message

from shared.messaging.publisher import NotConfirmed, OutgoingMessage, Publisher
from shared.messaging.topology import dead_exchange_of
from shared.observability import watchdog
from shared.observability.logs import logger

_PROBE = "probe"  # a header
_SILENT_SECONDS = 8.0
_ROUND_SECONDS = 1.0
_MAX_ROUNDS = 5


def is_probe(message: Message) -> bool:
    return _PROBE in (message.headers or {})


class Silence:
    """The time since a consumer's last message, and the probes that it has missed meanwhile.

    A queue serves its consumers in turn, so a probe may go to another worker. Each round therefore
    has twice the probes of the one before: 1, 2, 4, 8 and 16, which reach up to 31 consumers. Only
    rounds that the broker has answered count, so neither an outage nor a slow worker is a stall.
    """

    def __init__(self) -> None:
        self._since = time.monotonic()
        self._first_probed_at: float | None = None
        self._rounds = 0

    @property
    def is_stall(self) -> bool:
        """Whether the consumer has missed every round on its present connection."""
        return self._rounds >= _MAX_ROUNDS

    @property
    def seconds_overdue(self) -> float:
        """The time since the first missed probe was sent, on whichever connection."""
        if self._first_probed_at is None:
            return 0.0
        return time.monotonic() - self._first_probed_at

    def count_probes_due(self) -> int:
        if self.is_stall or time.monotonic() - self._since < _SILENT_SECONDS:
            return 0
        return 1 << self._rounds

    def record_missed_round(self, sent_at: float) -> None:
        self._first_probed_at = self._first_probed_at or sent_at
        self._rounds += 1

    def restart_rounds(self) -> None:
        """Give a new connection all its rounds."""
        self._rounds = 0


class ProbedConsumer(Protocol):
    """A consumer, which replaces its ``silence`` whenever a message arrives."""

    handler: str
    connected: bool
    silence: Silence

    @property
    def idle(self) -> bool: ...


class Prober:
    """The loop that probes a worker's consumers. It leaves alone those that are busy.

    It has a connection of its own: during a disk or memory alarm, the broker stops reading from a
    connection that publishes, and would miss a consumer's acknowledgements.
    """

    idle = True

    def __init__(
        self, connection: Connection, list_consumers: Callable[[], Sequence[ProbedConsumer]]
    ) -> None:
        self._connection = connection
        self._list_consumers = list_consumers
        self._finishing = False

    def finish(self) -> None:
        self._finishing = True

    def run(self) -> None:
        """Probe until finished, reconnecting after any error."""
        with watchdog.watch("prober", is_permanent=True):
            while not self._finishing:
                watchdog.report_progress()
                try:
                    with self._connection.clone() as connection:
                        self._probe_through(connection)
                except Exception as error:
                    logger().warning("probes wait", reason=error)
                    time.sleep(_ROUND_SECONDS)

    def _probe_through(self, connection: Connection) -> None:
        connection.connect()
        publisher = Publisher(connection)
        while not self._finishing:
            watchdog.report_progress()
            if probed := self._send_round(publisher):
                sent_at = time.monotonic()
                time.sleep(_ROUND_SECONDS)
                # This does not affect a consumer that received a message: it has a new Silence.
                for silence in probed:
                    silence.record_missed_round(sent_at)
            else:
                connection.connection.send_heartbeat()
                time.sleep(connection.heartbeat / 2)

    def _send_round(self, publisher: Publisher) -> list[Silence]:
        """Send the probes that are due, and return the silences that they are to end."""
        probes: list[OutgoingMessage] = []
        probed = []
        for consumer in self._list_consumers():
            count = consumer.silence.count_probes_due()
            if count and consumer.connected and consumer.idle:
                exchange = dead_exchange_of(consumer.handler).name
                probes += [OutgoingMessage(exchange, consumer.handler, b"[]", {_PROBE: 1})] * count
                probed.append(consumer.silence)
        # A queue that refuses probes is full or missing, so its consumer should not be idle either.
        with suppress(NotConfirmed):
            publisher.publish(probes)
        return probed
