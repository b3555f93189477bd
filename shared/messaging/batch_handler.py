"""nameko entrypoints that consume a queue in batches and run background loops.

Only this module and shared/background depend on nameko and eventlet.
"""

import time
from collections.abc import Callable
from functools import partial
from typing import Any, Protocol

from kombu import Connection
from nameko.extensions import Entrypoint

from shared.contracts.envelope import Event
from shared.messaging.batch import Handler, ReceivedEvent, validate_event
from shared.messaging.consumer import BatchConsumer, Launch
from shared.messaging.outcomes import Hold, Outcome, Poison
from shared.messaging.spans import trace_processing
from shared.observability import watchdog
from shared.observability.logs import logger
from shared.observability.metrics import BATCH, BATCH_RETRIES, DELAY, EVENTS_PROCESSED, STOPPED

_MAX_REQUEST_IDS_LOGGED = 20
_CONFIDENTIAL_TYPES = ("registers.", "notifications.alert_")
_GATHER_SECONDS = 0.5
_RUSH_GATHER_SECONDS = 1.5
_RUSH_BATCH = 20
_CONSUMERS: list[BatchConsumer] = []


def list_consumers() -> list[BatchConsumer]:
    """Return the consumers that this process has started."""
    return list(_CONSUMERS)


class BackgroundLoop(Protocol):
    """A background loop that supports graceful shutdown."""

    @property
    def idle(self) -> bool:
        """Whether no work is in progress, so the loop can safely be killed."""

    def run(self) -> object: ...

    def finish(self) -> None:
        """Stop accepting new work."""


class LoopEntrypoint(Entrypoint):  # type: ignore[misc]
    """An entrypoint that runs a loop in a green thread. ``stop`` waits for work in progress."""

    def __init__(self, loop: BackgroundLoop | None = None, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self._loop: Any = loop
        self._thread: Any

    def start(self) -> None:
        identifier = type(self._loop).__name__
        self._thread = self.container.spawn_managed_thread(self._run, identifier=identifier)

    def _run(self) -> None:
        self._loop.run()

    def stop(self) -> None:
        self._loop.finish()
        while not self._loop.idle:
            time.sleep(0.02)
        self._thread.kill()


class ConsumerEntrypoint(LoopEntrypoint):
    """An entrypoint that calls its method with each batch and applies the returned outcomes."""

    def __init__(
        self,
        create_consumer: Callable[[Launch], BatchConsumer],
        accepts_writes: Callable[[], bool],
        **kwargs: Any,
    ) -> None:
        super().__init__(**kwargs)
        self._create_consumer = create_consumer
        self._accepts_writes = accepts_writes

    def start(self) -> None:
        self._loop = self._consumer = self._create_consumer(self._launch)
        _CONSUMERS.append(self._consumer)
        super().start()

    def _run(self) -> None:
        DELAY.labels(self._consumer.handler).set_function(lambda: self._consumer.delay_seconds)
        STOPPED.labels(self._consumer.handler).set(0)
        super()._run()
        if self._consumer.stopped_because:
            STOPPED.labels(self._consumer.handler).set(1)

    def _launch(self, received: list[ReceivedEvent]) -> None:
        self.container.spawn_worker(self, (received,), {}, handle_result=self._handle_result)

    def _handle_result(self, _: Any, outcomes: Any, failure: Any) -> tuple[Any, Any]:
        """Acknowledge or retry the batch. Must not raise, as that would kill the container."""
        consumer = self._consumer
        with watchdog.watch(consumer.handler):
            if failure:
                BATCH_RETRIES.labels(consumer.handler).set(consumer.holds + 1)
                error = failure[1]
                if received := consumer.hold(error, partial(self._is_outage, error)):
                    self._launch(received)
            else:
                BATCH_RETRIES.labels(consumer.handler).set(0)
                consumer.acknowledge(outcomes)
        return outcomes, None

    def _is_outage(self, error: BaseException) -> bool:
        """Return whether the network or the database is at fault, rather than the batch."""
        return isinstance(error.__cause__, OSError) or not self._accepts_writes()


def consumer_method(
    name: str,
    handler: Handler,
    *,
    connect: Callable[[], Connection],
    max_events: int,
    on_processed: Callable[[int], None],
    accepts_writes: Callable[[], bool],
) -> Any:
    """Build the nameko service method that processes batches for the handler ``name``.

    ``on_processed`` is called with each batch's size. ``accepts_writes`` probes the database.
    """
    process = trace_processing(name)
    consumer: BatchConsumer

    def method(_: object, received: list[ReceivedEvent]) -> list[Outcome]:
        started = time.monotonic()
        with watchdog.watch(name):
            outcomes = process(handler, received)
        on_processed(len(received))
        _report_batch(name, received, outcomes, seconds=time.monotonic() - started)
        # Let events accumulate, so that the next batch is larger and cheaper per event.
        if handler.gathers and not consumer.has_backlog:
            time.sleep(_RUSH_GATHER_SECONDS if len(received) >= _RUSH_BATCH else _GATHER_SECONDS)
        return outcomes

    def create_consumer(launch: Launch) -> BatchConsumer:
        nonlocal consumer
        validate = partial(validate_event, name)
        consumer = BatchConsumer(
            connect(), name, validate, launch, max_events=max_events, urgent=handler.urgent
        )
        return consumer

    method.__name__ = name.split(".", 1)[1]
    # Pass ``create_consumer`` by keyword, or nameko would treat it as the decorated method.
    return ConsumerEntrypoint.decorator(
        create_consumer=create_consumer, accepts_writes=accepts_writes, expected_exceptions=Hold
    )(method)


def _report_batch(
    name: str, received: list[ReceivedEvent], outcomes: list[Outcome], *, seconds: float
) -> None:
    """Count a processed batch in the metrics, and log it without its confidential events."""
    poison = sum(isinstance(outcome, Poison) for outcome in outcomes)
    EVENTS_PROCESSED.labels(name, "done").inc(len(outcomes) - poison)
    EVENTS_PROCESSED.labels(name, "poison").inc(poison)
    BATCH.labels(name).observe(len(received))
    events = [item.event for item in received if not _is_confidential(item.event)]
    if events or poison:
        logger().info(
            "batch settled",
            handler=name,
            events=len(events),
            poison=poison,
            milliseconds=round(seconds * 1000, 1),
            request_ids=_request_ids(events[:_MAX_REQUEST_IDS_LOGGED]),
        )


def _is_confidential(event: object) -> bool:
    """Return whether the event's time, compared with request logs, could show whose case it is."""
    return isinstance(event, dict) and str(event.get("type")).startswith(_CONFIDENTIAL_TYPES)


def _request_ids(events: list[Event]) -> list[str]:
    """Return the distinct request ids. Poison events can have any shape, so check the types."""
    ids = (event.get("requestid") for event in events if isinstance(event, dict))
    return sorted({value for value in ids if value and isinstance(value, str)})
