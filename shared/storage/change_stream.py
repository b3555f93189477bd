"""Tell workers of writes to the service's database, using MongoDB's change streams.

A stream is only a signal; workers read the actual work from the collections.
"""

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any, NamedTuple

from bson import Timestamp
from pymongo.change_stream import ChangeStream
from pymongo.errors import PyMongoError

from shared.storage import kernel, leases, outbox
from shared.storage.mongo import Db, Document, committed_time, without_snapshots

ANY_COLLECTION = "*"
_WAIT_MILLISECONDS = 20_000
# A worker wakes after a few writes, so MongoDB need not prepare all those of a large transaction.
_SIGNALS_PER_BATCH = 64
# The workers' own bookkeeping, which must not wake them.
_IGNORED_COLLECTIONS = [leases.COLLECTION, kernel.HEARTBEATS, kernel.BUS_STATUS, outbox.HISTORY]
_PIPELINE: list[Document] = [
    {"$match": {"ns.coll": {"$nin": _IGNORED_COLLECTIONS}}},
    {"$project": {"_id": 1, "ns.coll": 1}},
]
_UPDATED = {"$objectToArray": {"$ifNull": ["$updateDescription.updatedFields", {}]}}
_WITHOUT_VALUES: Document = {
    "operationType": 1,
    "ns.coll": 1,
    "documentKey": 1,
    "paths": {
        "$concatArrays": [
            {"$map": {"input": _UPDATED, "in": "$$this.k"}},
            {"$ifNull": ["$updateDescription.removedFields", []]},
            {"$ifNull": ["$updateDescription.truncatedArrays.field", []]},
        ]
    },
}
MAX_CHANGES = 10_000
"""Beyond this many, as in an import, it is cheaper to assume that everything has changed."""


class RecordChange(NamedTuple):
    """A write to one document. Only an update has ``fields``: "busy.2.end" counts as "busy"."""

    collection: str
    record_id: Any
    operation: str  # "insert", "update", "replace" or "delete"
    fields: frozenset[str]

    def touches(self, fields: Collection[str]) -> bool:
        """Return whether one of these fields may have changed."""
        return self.operation != "update" or not self.fields.isdisjoint(fields)


class ChangeReader:
    """The writes to some collections, by any process. Reading them examines no record."""

    def __init__(self, database: Db, collections: Collection[str]) -> None:
        self._database = database
        self._collections = sorted(collections)
        self._stream: ChangeStream[Document] | None = None

    def read(self) -> list[RecordChange] | None:
        """Return the changes since the last call, or None if they are not known.

        They are not known at the first call, or after MongoDB's log has dropped some of them.
        """
        if self._stream is not None:
            if (changes := _read_changes(self._stream)) is not None:
                return changes
            self._stream.close()
            self._stream = None
        self._stream = without_snapshots(self._database).watch(
            [{"$match": {"ns.coll": {"$in": self._collections}}}, {"$project": _WITHOUT_VALUES}],
            max_await_time_ms=1,
            batch_size=500,  # the worker does nothing else while it decodes a batch
            start_at_operation_time=_after_committed_writes(self._database),
        )
        return None


def _read_changes(stream: ChangeStream[Document]) -> list[RecordChange] | None:
    changes: list[RecordChange] = []
    try:
        while stream.alive and (event := stream.try_next()):
            # An event without a document says that its collection was dropped or renamed.
            if "documentKey" not in event or len(changes) == MAX_CHANGES:
                return None
            fields = frozenset(path.partition(".")[0] for path in event["paths"])
            record_id = event["documentKey"]["_id"]
            changes.append(
                RecordChange(event["ns"]["coll"], record_id, event["operationType"], fields)
            )
    except PyMongoError:  # the driver has already tried to resume the stream
        return None
    return changes if stream.alive else None


@contextmanager
def watch_writes(database: Db) -> Iterator[Callable[[], str | None]]:
    """Yield a function that waits up to 20 seconds for a write, and returns its collection or None.

    Only later writes are seen, so check for pending work once after entering. If the stream has
    closed, the function always returns ANY_COLLECTION.
    """
    with without_snapshots(database).watch(
        _PIPELINE,
        max_await_time_ms=_WAIT_MILLISECONDS,
        batch_size=_SIGNALS_PER_BATCH,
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
