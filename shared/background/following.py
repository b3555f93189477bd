"""Work that follows changes, so that a job reads no record while nothing has changed.

A job names the collections that its result depends on. MongoDB reports every write to them, so a
merge, an erasure or an import needs no code for the job, and no request writes anything for it.

For example, the job that publishes busy days follows ``{"people": ["busy"]}``:

    08:00:00   the worker has just started, and knows of no changes: it compares everyone
    08:00:10   nothing was written: it reads nothing
    08:00:20   Mei has signed up: it compares Mei
    00:00:10   a new day has begun: it compares everyone
"""

import threading
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta

from shared.storage import outbox
from shared.storage.change_stream import MAX_CHANGES, ChangeReader, RecordChange
from shared.storage.mongo import Db
from shared.storage.read_cache import forget_reads
from shared.time.clock import Clock

Sources = Mapping[str, Collection[str]]
"""The top-level fields that some work depends on, by collection."""
ANY_FIELD: Collection[str] = ()
Period = Callable[[], object]
"""A function whose result changes when time alone makes work due, such as today's date."""


def every(length: timedelta, clock: Clock) -> Period:
    """Return a period that changes at this interval."""
    return lambda: clock().timestamp() // length.total_seconds()


class ChangeFeed:
    """One change stream for all jobs of a service, because each stream reads MongoDB's whole log.

    ``today`` is the period of the followers that name no other.
    """

    def __init__(self, database: Db, today: Period) -> None:
        self._database = database
        self._today = today
        self._followers: list[Follower] = []
        self._reader: ChangeReader | None = None
        self._lock = threading.Lock()

    def follow(
        self,
        sources: Sources,
        work: Callable[[], object],
        *,
        work_on: Callable[[Sequence[RecordChange]], object] | None = None,
        period: Period | None = None,
    ) -> "Follower":
        """Return a job's work, which does nothing until its sources or its period change."""
        follower = Follower(self, sources, work, work_on, period or self._today)
        self._followers.append(follower)
        self._reader = None  # its stream lacks the new sources
        return follower

    def distribute(self) -> None:
        """Pass the changes since the last call to the followers."""
        with self._lock:
            if self._reader is None:
                names = {name for follower in self._followers for name in follower.sources}
                self._reader = ChangeReader(self._database, names)
            # If this fails, the next call finds no stream, and reports that changes are unknown.
            changes = self._reader.read()
            for follower in self._followers:
                follower.note(changes)


@dataclass(eq=False)
class Follower:
    """A job's work, and the changes that it has yet to deal with.

    work      deals with all records. It runs when the period changes, and whenever the changes are
              unknown: after a start, an error or a flood of writes. It returns a true value if
              something is left that it must look at in the next run too
    work_on   deals with changed records. Without it, ``work`` runs after each change
    """

    feed: ChangeFeed
    sources: Sources
    work: Callable[[], object]
    work_on: Callable[[Sequence[RecordChange]], object] | None
    period: Period
    _changes: list[RecordChange] | None = field(default=None, init=False)  # None if unknown
    _last_period: object = field(default=None, init=False)

    def __call__(self) -> None:
        self.feed.distribute()
        forget_reads()  # what the job has cached may be older than the changes
        period = self.period()
        changes = self._changes if period == self._last_period else None
        self._last_period = period
        self._changes = []  # other jobs add to these while this one works
        is_unfinished = True
        try:
            is_unfinished = bool(self._process(changes))
        finally:
            if is_unfinished:
                self._changes = None

    def note(self, changes: Sequence[RecordChange] | None) -> None:
        """Keep those of the service's changes that concern this work."""
        if changes is None or self._changes is None or len(self._changes) > MAX_CHANGES:
            self._changes = None
        else:
            self._changes += filter(self._depends_on, changes)

    def _process(self, changes: Sequence[RecordChange] | None) -> object:
        if changes is None:
            return self.work()
        if not changes:
            return None
        return self.work_on(changes) if self.work_on else self.work()

    def _depends_on(self, change: RecordChange) -> bool:
        if change.collection not in self.sources:
            return False
        # The relay empties outboxes, which changes no record.
        return change.touches(self.sources[change.collection] or change.fields - {outbox.FIELD})
