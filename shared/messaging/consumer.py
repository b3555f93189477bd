"""Consume a queue in batches: messages that arrive during one batch form the next.

No timer delays a batch. Each consumer has its own connection and channel, so one acknowledgement
covers a whole batch and never another handler's messages.
"""

import json
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from kombu import Connection, Consumer
from kombu.message import Message
from kombu.mixins import ConsumerMixin

from shared.contracts.envelope import Event, parse_body
from shared.messaging import dead_letters
from shared.messaging.batch import ReceivedEvent
from shared.messaging.connection import leave_node
from shared.messaging.delay import RecentDelay, age_of
from shared.messaging.outcomes import Outcome, Poison
from shared.messaging.probes import Silence, is_probe
from shared.messaging.topology import queue_of
from shared.observability import watchdog
from shared.observability.logs import logger
from shared.observability.metrics import STALLS

Validate = Callable[[Event], ReceivedEvent]
Launch = Callable[[list[ReceivedEvent]], object]
_DEAD_WINDOW_SECONDS = 60.0
_MAX_DEAD_LETTERS = 200
_PREFETCH_MESSAGES = 50
_MAX_BACKOFF_SECONDS = 10.0
_POLL_SECONDS = 10  # idle wait without heartbeats
_URGENT_LATE_SECONDS = 30.0
_LATE_SECONDS = 900.0  # a large import keeps some handlers behind for minutes


@dataclass(slots=True)
class Delivery:
    """One AMQP message with the events in it, or the ``fault`` that made it unreadable."""

    message: Message
    events: list[ReceivedEvent]
    fault: str | None = None


class BatchConsumer(ConsumerMixin):  # type: ignore[misc]
    """The consumer loop of one handler.

    ``validate`` checks an incoming event. ``launch`` starts processing a batch and returns
    immediately; the worker then calls ``acknowledge`` with the outcomes, or ``hold`` to retry.
    ``holds`` counts the retries of the current batch.

    The broker takes back messages that stay unacknowledged for 30 minutes, and dead-letters them
    after 20 deliveries. The consumer therefore subscribes again only when its batch has ended. It
    retries its own copy throughout an outage, which costs one delivery however long it lasts.

    ``run`` returns after more than 200 dead letters in a minute, which indicates a systematic
    fault. After ``finish``, the loop can be killed as soon as it is ``idle``.
    """

    def __init__(
        self,
        connection: Connection,
        handler: str,
        validate: Validate,
        launch: Launch,
        *,
        max_events: int,
        urgent: bool = False,
    ) -> None:
        self.connection = connection
        self.handler = handler
        self.urgent = urgent
        self.silence = Silence()
        self._recent_delay = RecentDelay()
        self._validate = validate
        self._launch = launch
        self._max_events = max_events
        self._waiting: deque[Message] = deque()
        self._next_batch: list[Delivery] = []
        self._current_batch: list[Delivery] = []
        self._dead_letter_times: deque[float] = deque()
        self.holds = 0
        self._finishing = False
        self._must_reconnect = False
        self._is_batch_requeued = False
        self._log = logger().bind(handler=handler)
        self.stopped_because: str | None = None
        self.connected = False

    def get_consumers(self, _: Any, channel: Any) -> list[Consumer]:
        """Subscribe on a new channel."""
        return [
            Consumer(
                channel,
                [queue_of(self.handler)],
                on_message=self._on_message,
                prefetch_count=_PREFETCH_MESSAGES,
                auto_declare=False,
            )
        ]

    def _on_message(self, message: Message) -> None:
        self.silence = Silence()
        if is_probe(message):
            message.ack()
            return
        self._waiting.append(message)
        self._fill_next_batch()  # while the current one waits for the database
        self._start_next_batch()

    def _fill_next_batch(self) -> None:
        """Decode one batch ahead. The rest of a backlog stays compressed, to save memory."""
        size = sum(len(delivery.events) for delivery in self._next_batch)
        while self._waiting and size < self._max_events:
            delivery = self._decode(self._waiting.popleft())
            self._next_batch.append(delivery)
            size += len(delivery.events)

    def _decode(self, message: Message) -> Delivery:
        try:
            payload = parse_body(message.body)
        except ValueError as error:
            return Delivery(message, [], f"not JSON: {error}")
        events = payload if isinstance(payload, list) else [payload]
        return Delivery(message, [self._validate(event) for event in events])

    def _start_next_batch(self) -> None:
        if self._current_batch or self._finishing:
            return
        self._fill_next_batch()
        self._current_batch = self._next_batch
        self._next_batch = []
        if self._current_batch:
            self._launch(self._current_events())

    def _current_events(self) -> list[ReceivedEvent]:
        return [item for delivery in self._current_batch for item in delivery.events]

    def hold(self, error: BaseException, is_outage: Callable[[], bool]) -> list[ReceivedEvent]:
        """Wait with exponential backoff, then return the current batch for a retry.

        Returns an empty list to leave the batch to the broker: during shutdown, or if the broker
        has taken back a batch that fails without an outage, and so must count its deliveries.
        """
        self.holds += 1
        pause = min(0.1 * 2 ** min(self.holds, 10), _MAX_BACKOFF_SECONDS)
        self._log.warning("batch held", reason=error, seconds=pause)
        until = time.monotonic() + pause
        while time.monotonic() < until and not self._finishing:
            time.sleep(min(pause, 0.1))
        if self._finishing or (self._is_batch_requeued and not is_outage()):
            self._current_batch = []
        return self._current_events()

    def acknowledge(self, outcomes: Sequence[Outcome]) -> None:
        """Dead-letter the poison events, acknowledge the batch and start the next one."""
        self.holds = 0
        if self._is_batch_requeued:  # it is settled when the broker delivers it again
            self._current_batch = []
            return
        deliveries = self._current_batch
        self._recent_delay.record(self._age_of_batch())
        dead = [(item.message.body, item.fault) for item in deliveries if item.fault]
        dead += [
            (json.dumps(item.event, ensure_ascii=False), outcome.reason)
            for item, outcome in zip(self._current_events(), outcomes, strict=True)
            if isinstance(outcome, Poison)
        ]
        try:
            if dead:
                self._dead_letter(dead)
            if deliveries:
                deliveries[-1].message.ack(multiple=True)
        except Exception as error:  # redelivered after reconnecting; handlers are idempotent
            self._log.warning("batch not acknowledged", reason=error)
            if dead:
                self._wait_while_blocked()
            self._must_reconnect = True
        self._current_batch = []
        self._start_next_batch()

    def _wait_while_blocked(self) -> None:
        """Keep the batch until the broker can store dead letters, to save its deliveries."""
        while not self._finishing and dead_letters.is_publishing_blocked(
            self.connection.clone(), self.handler
        ):
            watchdog.report_progress()

    @property
    def has_backlog(self) -> bool:
        """Whether a limit on events or messages cut the current batch short."""
        messages = len(self._current_batch) + len(self._next_batch) + len(self._waiting)
        return messages >= _PREFETCH_MESSAGES or len(self._current_events()) >= self._max_events

    @property
    def delay_seconds(self) -> float:
        """The longest recent delay of an event, or the wait for a probe if that is longer."""
        return max(self._recent_delay.seconds, self._age_of_batch(), self._seconds_stalled())

    @property
    def is_late(self) -> bool:
        """Whether the delay is a fault, rather than a backlog that is being worked off."""
        limit = _URGENT_LATE_SECONDS if self.urgent else _LATE_SECONDS
        return self.delay_seconds > limit or self._seconds_stalled() > _URGENT_LATE_SECONDS

    def _age_of_batch(self) -> float:
        return max((age_of(delivery.message) for delivery in self._current_batch), default=0.0)

    def _seconds_stalled(self) -> float:
        # Without a connection the consumer holds no message, so other workers get them all.
        return self.silence.seconds_overdue if self.connected else 0.0

    @property
    def idle(self) -> bool:
        """Whether no unacknowledged batch is in progress."""
        return not self._current_batch

    def finish(self) -> None:
        """Stop starting new batches."""
        self._finishing = True

    def on_iteration(self) -> None:
        """Stop or reconnect if requested. Called between deliveries and periodically when idle."""
        watchdog.report_progress()
        if self._finishing and not self._current_batch:
            self.should_stop = True
        if self._must_reconnect:
            self._must_reconnect = False
            raise ConnectionResetError("a batch could not be acknowledged")
        if self.silence.is_stall:
            self._leave_stalled_node()
        if self._waiting or self._next_batch:
            # kombu sends no heartbeat while messages keep arriving, even if none is acknowledged.
            self._open_connection.heartbeat_check()

    def _leave_stalled_node(self) -> None:
        self._log.warning("no probe arrives: changing node")
        STALLS.labels(self.handler).inc()
        leave_node(self._open_connection)
        raise ConnectionResetError("the node delivers nothing")

    def on_consume_ready(self, connection: Connection, *_: Any, **__: Any) -> None:
        self.silence.restart_rounds()
        self._open_connection = connection
        self.connected = True

    def on_consume_end(self, *_: Any) -> None:
        self.connected = False

    def run(self, **options: Any) -> None:
        """Consume, reconnecting whenever the connection is lost."""
        # The broker's heartbeats, two per interval, would restart a longer wait.
        interval = self.connection.heartbeat / 3 or _POLL_SECONDS
        with watchdog.watch(f"consumer of {self.handler}", is_permanent=True):
            super().run(safety_interval=interval, **options)

    @contextmanager
    def establish_connection(self) -> Iterator[Connection]:
        """Connect to the broker, retrying indefinitely at intervals of up to two seconds."""
        self._wait_for_requeued_batch()
        with self.create_connection() as connection:
            connection.ensure_connection(
                self.on_connection_error, interval_start=0.2, interval_step=0.4, interval_max=2
            )
            yield connection

    def _wait_for_requeued_batch(self) -> None:
        """Drop the messages of the lost connection, and wait until the current batch has ended."""
        self._waiting.clear()
        self._next_batch = []
        self._is_batch_requeued = True
        watchdog.report_progress()
        while self._current_batch and not self.should_stop:
            time.sleep(0.1)
            watchdog.report_progress()
        self._is_batch_requeued = self._must_reconnect = False

    def on_connection_error(self, exc: Exception, interval: float) -> None:
        watchdog.report_progress()
        self.connected = False
        self._log.warning("broker away", reason=exc, seconds=interval)

    def _dead_letter(self, dead: Sequence[tuple[bytes | str, str]]) -> None:
        for _, reason in dead:
            self._log.error("dead letter", reason=reason)
        dead_letters.publish_dead_letters(self.connection.clone(), self.handler, dead)
        now = time.monotonic()
        self._dead_letter_times.extend([now] * len(dead))
        while self._dead_letter_times and self._dead_letter_times[0] < now - _DEAD_WINDOW_SECONDS:
            self._dead_letter_times.popleft()
        if len(self._dead_letter_times) > _MAX_DEAD_LETTERS:
            self.stopped_because = f"{len(self._dead_letter_times)} dead letters within a minute"
            self._log.critical("consumer stopped", reason=self.stopped_because)
            self.finish()
