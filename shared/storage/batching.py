"""Group commit: concurrent requests of one process share their database round trips.

There is no background thread. The first caller processes the batch, and callers that arrive in the
meantime form the next one. A request that arrives alone is a batch of one and does not wait.

For example, A checks out and becomes the leader: its thread writes the batch [A]. B and C arrive
during that write, and wait. When A has finished, it wakes B, whose thread writes [B, C] at once and
hands C its result. Three requests have taken two writes.
"""

import threading
import time
from collections.abc import Callable, Sequence
from contextvars import Context, copy_context
from dataclasses import dataclass, field
from typing import Any, Generic, TypeVar, TypeVarTuple

from shared.storage.mongo import RETRY_TIMEOUT_SECONDS, Busy
from shared.storage.read_cache import cached_reads, current_scope, forget_reads

Item = TypeVar("Item")
Result = TypeVar("Result")
Value = TypeVar("Value")
Arguments = TypeVarTuple("Arguments")

MAX_BATCH = 32
# During a rush, a batch waits this long to reach this size.
_GATHER_SECONDS = 0.025
_GATHER_SIZE = 12
_CROWDED_SECONDS = 0.1  # a rush lasts this long after two callers have met


@dataclass(frozen=True, slots=True)
class Call(Generic[Item]):
    """One caller's item, with the context that holds its request id and command id."""

    item: Item
    context: Context = field(default_factory=copy_context)

    def run(self, function: Callable[[*Arguments], Value], *arguments: *Arguments) -> Value:
        """Call ``function`` on behalf of this caller."""
        self.context.run(current_scope.set, current_scope.get())  # the batch's reads are newer
        return self.context.run(function, *arguments)


class _Signal:
    """An event that one thread awaits once, at a fraction of the cost of ``threading.Event``."""

    def __init__(self) -> None:
        self.is_set = False
        self._lock = threading.Lock()
        self._lock.acquire()

    def set(self) -> None:
        if not self.is_set:
            self.is_set = True
            self._lock.release()

    def wait(self, seconds: float = -1) -> bool:
        return self._lock.acquire(timeout=seconds)


@dataclass(eq=False, slots=True)
class _Waiter(Generic[Item, Result]):
    call: Call[Item]
    released: _Signal = field(default_factory=_Signal)
    outcome: list[Result | Exception] = field(default_factory=list)  # empty until processed


@dataclass(slots=True)
class _Queue(Generic[Item, Result]):
    """The callers that wait for one key. It exists while one of them leads."""

    waiters: list[_Waiter[Item, Result]] = field(default_factory=list)
    gathered: threading.Event = field(default_factory=threading.Event)


class Batcher:
    """A set of queues, one per key, each processed one batch at a time in order of arrival."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._queues: dict[str, _Queue[Any, Any]] = {}
        self._crowded_until: dict[str, float] = {}

    def submit(
        self,
        key: str,
        item: Item,
        process: Callable[[Sequence[Call[Item]]], Sequence[Result | Exception]],
    ) -> Result:
        """Return the result for ``item``, or raise its exception.

        ``process`` returns one result or exception per call, and must be equivalent for all callers
        of a key. If it raises, so does every call in the batch. Raises Busy, without processing the
        item, if its turn does not come in time.

        >>> Batcher().submit("double", 21, lambda calls: [call.item * 2 for call in calls])
        42
        """
        waiter: _Waiter[Item, Result] = _Waiter(Call(item))
        with self._lock:
            is_leader = key not in self._queues
            if is_leader:
                self._queues[key] = _Queue()
            queue = self._queues[key]
            queue.waiters.append(waiter)
            if len(queue.waiters) >= _GATHER_SIZE:
                queue.gathered.set()
        if not is_leader:
            self._wait(waiter, queue)
        if not waiter.outcome:  # the first caller, or one that was woken to lead the next batch
            self._lead(key, queue, process)
        forget_reads()  # another thread may have written for this caller
        [outcome] = waiter.outcome
        if isinstance(outcome, Exception):
            raise outcome
        return outcome

    def _wait(self, waiter: _Waiter[Item, Result], queue: _Queue[Item, Result]) -> None:
        """Block until the waiter has its outcome or leads the next batch."""
        if waiter.released.wait(RETRY_TIMEOUT_SECONDS):
            return
        with self._lock:
            if waiter in queue.waiters and not waiter.released.is_set:
                queue.waiters.remove(waiter)
                raise Busy(seconds=2)
        # The item is already in a batch, or is about to lead one, so it is too late to give up.
        waiter.released.wait()

    def _lead(
        self,
        key: str,
        queue: _Queue[Item, Result],
        process: Callable[[Sequence[Call[Item]]], Sequence[Result | Exception]],
    ) -> None:
        """Process one batch, then pass the lead to the first caller that still waits."""
        if time.monotonic() < self._crowded_until.get(key, 0):
            queue.gathered.wait(_GATHER_SECONDS)
        with self._lock:
            batch = queue.waiters[:MAX_BATCH]
            queue.waiters = queue.waiters[MAX_BATCH:]
            if len(queue.waiters) < _GATHER_SIZE:
                queue.gathered.clear()
        # The others may retry if the leader's thread is interrupted.
        outcomes: Sequence[Result | Exception] = [Busy(seconds=1)] * len(batch)
        try:
            # The other callers may have arrived after the leader's own reads.
            with cached_reads():
                outcomes = process([waiter.call for waiter in batch])
        except Exception as error:
            outcomes = [error] * len(batch)
        finally:
            with self._lock:
                if len(batch) > 1 or queue.waiters:
                    self._record_rush(key)
                if queue.waiters:
                    queue.waiters[0].released.set()
                else:
                    del self._queues[key]
            for waiter, outcome in zip(batch, outcomes, strict=True):
                waiter.outcome.append(outcome)
                waiter.released.set()

    def _record_rush(self, key: str) -> None:
        """Make this key's next batch wait for more callers, and forget rushes that are over."""
        now = time.monotonic()
        current = {other: end for other, end in self._crowded_until.items() if end > now}
        self._crowded_until = current | {key: now + _CROWDED_SECONDS}
