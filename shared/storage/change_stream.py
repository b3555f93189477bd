"""Wake idle workers on any write to the service's database, using a MongoDB change stream.

The stream is only a signal; workers read the actual work from the collections.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from bson import Timestamp

from shared.storage import kernel, leases, outbox
from shared.storage.mongo import Db, Document, committed_time, without_snapshots

_WAIT_MILLISECONDS = 20_000
# The workers' own bookkeeping, which must not wake them.
_IGNORED_COLLECTIONS = [leases.COLLECTION, kernel.HEARTBEATS, kernel.BUS_STATUS, outbox.HISTORY]
_PIPELINE: list[Document] = [
    {"$match": {"ns.coll": {"$nin": _IGNORED_COLLECTIONS}}},
    {"$project": {"_id": 1}},
]


@contextmanager
def watch_writes(database: Db) -> Iterator[Callable[[], bool]]:
    """Yield a function that waits up to 20 seconds and returns whether a write occurred.

    Only later writes are seen, so check for pending work once after entering. If the stream has
    closed, the function always returns True.
    """
    with without_snapshots(database).watch(
        _PIPELINE,
        max_await_time_ms=_WAIT_MILLISECONDS,
        start_at_operation_time=_after_committed_writes(database),
    ) as changes:
        yield lambda: changes.try_next() is not None or not changes.alive


def _after_committed_writes(database: Db) -> Timestamp | None:
    """Return the first time at which a write may still be invisible to queries.

    By default a stream starts after the newest write. An earlier write that commits later would
    then be missed by both the stream and the check for pending work.
    """
    committed = committed_time(database)
    return Timestamp(committed.time, committed.inc + 1) if committed else None
