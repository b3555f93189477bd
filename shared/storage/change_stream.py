"""Wake idle workers on any write to the service's database, using a MongoDB change stream.

The stream is only a signal; workers read the actual work from the collections.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial

from bson import Timestamp
from pymongo.change_stream import ChangeStream

from shared.storage import kernel, leases, outbox
from shared.storage.mongo import Db, Document, committed_time, without_snapshots

ANY_COLLECTION = "*"
_WAIT_MILLISECONDS = 20_000
# The workers' own bookkeeping, which must not wake them.
_IGNORED_COLLECTIONS = [leases.COLLECTION, kernel.HEARTBEATS, kernel.BUS_STATUS, outbox.HISTORY]
_PIPELINE: list[Document] = [
    {"$match": {"ns.coll": {"$nin": _IGNORED_COLLECTIONS}}},
    {"$project": {"_id": 1, "ns.coll": 1}},
]


@contextmanager
def watch_writes(database: Db) -> Iterator[Callable[[], str | None]]:
    """Yield a function that waits up to 20 seconds for a write, and returns its collection or None.

    Only later writes are seen, so check for pending work once after entering. If the stream has
    closed, the function always returns ANY_COLLECTION.
    """
    with without_snapshots(database).watch(
        _PIPELINE,
        max_await_time_ms=_WAIT_MILLISECONDS,
        start_at_operation_time=_after_committed_writes(database),
    ) as changes:
        yield partial(_wait_for_write, changes)


def _wait_for_write(changes: ChangeStream[Document]) -> str | None:
    change = changes.try_next()
    if change is None:
        return None if changes.alive else ANY_COLLECTION
    return str(change.get("ns", {}).get("coll", ANY_COLLECTION))  # none if the database is dropped


def _after_committed_writes(database: Db) -> Timestamp | None:
    """Return the first time at which a write may still be invisible to queries.

    By default a stream starts after the newest write. An earlier write that commits later would
    then be missed by both the stream and the check for pending work.
    """
    committed = committed_time(database)
    return Timestamp(committed.time, committed.inc + 1) if committed else None
