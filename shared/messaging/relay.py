"""The outbox relay: publishes stored events with confirms, then moves them to the history.

Delivery is at least once. A relay that crashes between the confirm and clearing the outbox
publishes again, so consumers are idempotent. A message carries up to 100 events of one type.

For example, a check-out stores ``attendance_recorded`` in the ``outbox`` field of its sign-up. In
its next round (``_pump``), the relay reads such documents, publishes their events, copies them to
the history and removes them from the documents. The rest of this module decides when to run a
round: soon after a write, less often in a rush, and hardly ever while nothing happens.
"""

import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import datetime

from kombu import Connection

from shared.contracts.catalogue import exchange_name, has_subscribers
from shared.messaging.delay import stored_at_header
from shared.messaging.publisher import OutgoingMessage, Publisher
from shared.messaging.reader_routing import address_to_readers
from shared.messaging.spans import trace_publishing
from shared.observability import watchdog
from shared.observability.logs import logger
from shared.observability.metrics import PUBLISHED
from shared.observability.saturation import Saturation
from shared.storage import change_stream, outbox
from shared.storage.mongo import Db
from shared.time.clock import system_clock

EVENTS_PER_ROUND = 2_000
FULL_POLL_INTERVALS = 50
# While events keep coming, rounds are this many idle intervals apart, so that each batch is worth
# its fixed cost in every consumer.
_URGENT_PACE = 2.5
_PACE = 10
# A round has a fixed cost in the relay, the broker and every consumer. When a rush saturates the
# machine, fewer rounds leave that time to the requests.
_RUSH_EVENTS = 10  # in one round, or in one batch of a consumer
_SATURATED_PACE = 50
_INITIAL_BATCH_SIZE = 20
_MAX_BACKOFF_SECONDS = 5.0
_CUT_OFF_SECONDS = 10.0  # longer than it takes to get past one silent node
_AWAKE_SECONDS = 0.2  # keep polling this long after an event; it is cheaper than a wake-up
# A change stream reads every service's writes, and opening one costs two polls. So a relay stays
# awake from one of its consumers' large batches to the next.
_RUSH_AWAKE_SECONDS = 2.0
# An urgent relay wakes for every write, and check-ins leave no event. After this many short sleeps
# in a row it assumes a rush, and stays awake likewise.
_SHORT_SLEEPS_OF_A_RUSH = 3
_SHORT_SLEEP_SECONDS = 0.2
# Fallback in case the change stream misses a write: poll every outbox and wake every job.
_ASLEEP_SECONDS = 120.0
# Most writes leave no event, such as those to replicas. Waking for one would poll all outboxes
# twice, which costs about as much as reading this many writes from the stream.
_WRITES_SLEPT_THROUGH = 50


class Relay:
    """A service's outbox relay. ``run`` loops until ``finish`` is called.

    Without traffic it sleeps on a change stream, and reports writes by calling ``stirred``. While
    awake it polls all outboxes every fifty ``idle_seconds``. It also polls the first outbox after
    each ``wake``, or every ``idle_seconds`` if ``urgent``.

    ``leads`` returns whether this worker is the leader; two relays would be safe but wasteful.
    ``idle`` is True between rounds.

    The order of ``collections`` therefore matters: list first the outbox whose events must not
    wait.
    """

    def __init__(
        self,
        database: Db,
        collections: Sequence[str],
        connect: Callable[[], Connection],
        *,
        idle_seconds: float,
        urgent: bool = False,
        leads: Callable[[], bool] = lambda: True,
        stirred: Callable[[], object] = lambda: None,
        saturation: Saturation | None = None,
    ) -> None:
        self._database = database
        self._collections = collections
        self._connect = connect
        self._urgent = urgent
        self._idle_seconds = idle_seconds
        self._is_leader = leads
        self._on_write = stirred
        self._read_limits = dict.fromkeys(collections, _INITIAL_BATCH_SIZE)
        self._publisher: Publisher | None = None
        self._connection: Connection | None = None
        self._finishing = False
        self._started_at = time.time()
        self._woken = threading.Event()
        self._next_full_poll = 0.0
        self._rush_until = 0.0
        self._short_sleeps = 0
        self._saturation = saturation or Saturation()
        self._has_backlog = False
        self._connecting_since: float | None = None
        self.connected = False
        self.idle = True
        self.relayed_at: datetime | None = None
        self._log = logger().bind(part="relay")

    def run(self) -> None:
        """Publish until finished, backing off on broker or MongoDB errors."""
        try:
            with watchdog.watch("relay", is_permanent=True):
                self._publish_until_finished()
        finally:
            self._drop_connection()

    def _publish_until_finished(self) -> None:
        pause = self._idle_seconds
        active_at = time.monotonic()
        while not self._finishing:
            watchdog.report_progress()
            try:
                self._ensure_publisher()
                if time.monotonic() > max(active_at + _AWAKE_SECONDS, self._rush_until):
                    self._sleep()
                    active_at = time.monotonic()
                due = self._list_due_outboxes()
                published = self.pump(due) if due and self._is_leader() else 0
                pause = self._idle_seconds
            except Exception as error:
                # The events stay in the outbox, so a later round publishes them.
                pause = min(max(pause * 2, 0.1), _MAX_BACKOFF_SECONDS)
                self._log.warning("relay waits", reason=error, seconds=pause)
                self._drop_connection()
                time.sleep(pause)
                continue
            if published:
                self._short_sleeps = 0
                self._on_write()
                # Let the next batch build up, unless the event came alone or more are waiting.
                if published > 1 and not self._has_backlog:
                    time.sleep(self.pause_after(published))
                active_at = time.monotonic()
                self.wake()
            is_polling_in_rush = self._urgent and time.monotonic() < self._rush_until
            self._woken.wait(self._idle_seconds * (_URGENT_PACE if is_polling_in_rush else 1))

    def pause_after(self, events: int) -> float:
        """Return the seconds to wait after a round of this many events."""
        if self._saturation.check() and events >= _RUSH_EVENTS:
            return self._idle_seconds * _SATURATED_PACE
        return self._idle_seconds * (_URGENT_PACE if self._urgent else _PACE)

    def _sleep(self) -> None:
        """Block until an outbox may have been written to, then make all outboxes due."""
        fell_asleep_at = time.monotonic()
        has_work = False
        while not (has_work or self._finishing):
            has_work = self._watch_for_work()
        self._on_write()
        self._next_full_poll = 0.0
        now = time.monotonic()
        is_short = now - fell_asleep_at < _SHORT_SLEEP_SECONDS
        self._short_sleeps = self._short_sleeps + 1 if is_short else 0
        if self._urgent and self._short_sleeps >= _SHORT_SLEEPS_OF_A_RUSH:
            self._rush_until = now + _RUSH_AWAKE_SECONDS

    def _watch_for_work(self) -> bool:
        """Follow one change stream for a while. Return whether an outbox may have events."""
        deadline = time.monotonic() + _ASLEEP_SECONDS
        with change_stream.watch_writes(self._database) as wait_for_write:
            self._on_write()
            # Poll once the stream is open, or a write just before it would be missed.
            if outbox.list_pending_collections(self._database, self._collections):
                return True
            writes = 0
            while not self._finishing and time.monotonic() <= deadline:
                if collection := wait_for_write():
                    self._on_write()
                    writes += 1
                    if writes > _WRITES_SLEPT_THROUGH or self._wakes_for(collection):
                        return True
        return False

    def _wakes_for(self, collection: str) -> bool:
        """Return whether a write to this collection ends the sleep."""
        if self._urgent or time.monotonic() < self._rush_until:
            return True
        return collection in (*self._collections, change_stream.ANY_COLLECTION)

    def finish(self) -> None:
        """Stop starting new rounds. ``run`` can be killed once the relay is ``idle``."""
        self._finishing = True
        self.wake()

    def wake(self) -> None:
        """Signal that an outbox may hold new events."""
        self._woken.set()

    def note_batch(self, events: int) -> None:
        """Signal that a consumer has processed this many events, and may have stored others."""
        if events >= _RUSH_EVENTS and not self._urgent:
            self._rush_until = time.monotonic() + _RUSH_AWAKE_SECONDS
        self._on_write()
        self.wake()

    def _list_due_outboxes(self) -> Sequence[str]:
        """Return the outboxes to poll now."""
        now = time.monotonic()
        woken = self._woken.is_set()
        self._woken.clear()
        if now >= self._next_full_poll:
            self._next_full_poll = now + FULL_POLL_INTERVALS * self._idle_seconds
            return outbox.list_pending_collections(self._database, self._collections)
        return self._collections[:1] if woken or self._urgent else ()

    def pump(self, collections: Sequence[str] | None = None) -> int:
        """Publish one round from the given outboxes, or from all. Return the number of events."""
        due = self._collections if collections is None else collections
        self.idle = False
        self._has_backlog = False
        try:
            return sum(self._pump(name) for name in due)
        finally:
            self.idle = True

    def _pump(self, collection: str) -> int:
        """Publish one batch of a collection's records, and return the number of events."""
        records = outbox.pending(self._database, collection, self._read_limits[collection])
        if not records:
            return 0
        # A read that reached its limit has probably left more records behind.
        self._has_backlog |= len(records) == self._read_limits[collection]
        messages = outbox.build_messages(records)
        # The broker would return a message that no queue takes, so those only go to the history.
        if subscribed := [item for item in messages if has_subscribers(item["type"])]:
            publish = trace_publishing(self._ensure_publisher().publish)
            publish([outgoing for item in subscribed for outgoing in self._address(item)])
        # The outbox is cleared last: a crash before that repeats events, but loses none.
        outbox.archive_messages(self._database, messages)
        outbox.clear(self._database, collection, records)
        events = sum(message["count"] for message in messages)
        PUBLISHED.labels(collection).inc(events)
        self.relayed_at = system_clock()
        # A record holds from one to hundreds of events, so size the next read from this one.
        self._read_limits[collection] = max(1, EVENTS_PER_ROUND * len(records) // events)
        return int(events)

    def _address(self, message: outbox.Message) -> list[OutgoingMessage]:
        event_type = message["type"]
        # Events in a restored backup are old, but were not delayed by a fault of this system.
        stored_at = stored_at_header(message, not_before=self._started_at)
        return [
            OutgoingMessage(exchange_name(event_type), event_type, body, headers | stored_at)
            for body, headers in address_to_readers(event_type, message["body"])
        ]

    @property
    def is_cut_off(self) -> bool:
        """Whether every attempt to connect to the broker has failed for some time."""
        since = self._connecting_since
        return since is not None and time.monotonic() - since >= _CUT_OFF_SECONDS

    def _ensure_publisher(self) -> Publisher:
        """Return the publisher, connecting first if there is none."""
        if self._publisher is None:
            self._connecting_since = self._connecting_since or time.monotonic()
            self._connection = self._connect()
            self._publisher = Publisher(self._connection)
            self.connected = True
            self._connecting_since = None
        return self._publisher

    def _drop_connection(self) -> None:
        connection = self._connection
        self._connection = None
        self._publisher = None
        self.connected = False
        if connection is not None:
            with suppress(Exception):  # the connection is already broken
                connection.release()
