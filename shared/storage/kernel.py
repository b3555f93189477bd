"""The kernel's own collections in each service's database, and their indexes."""

from datetime import timedelta
from typing import Any

from pymongo import ASCENDING, IndexModel, WriteConcern

from shared.clock import system_clock
from shared.storage import downloads, endings
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document

ANSWERS = "idempotency"
BEATS = "worker_beats"
SEEN = "bus_seen"
KEEP_ANSWERS_SECONDS = 24 * 3600
_STALE = timedelta(seconds=15)

# First answers go after a day. The history is kept; it has no index but
# its ids, which grow with time: filling a queue again is rare, writing is not.
INDEXES: Indexes = {
    downloads.COLLECTION: downloads.INDEXES,
    endings.COLLECTION: endings.INDEXES,
    ANSWERS: [IndexModel([("at", ASCENDING)], expireAfterSeconds=KEEP_ANSWERS_SECONDS)],
}


def beat(database: Db, owner: str, state: dict[str, Any]) -> None:
    """A worker says that it lives; ``state`` has ``broker`` (bool), ``stopped`` and ``held``
    (names of handlers). It waits for no disk: the next beat says the same."""
    rows, now = database.get_collection(BEATS, write_concern=WriteConcern(1)), system_clock()
    change = {"$set": {"at": now, **state}, "$setOnInsert": {"since": now}}
    rows.update_one({"_id": owner}, change, upsert=True)


def leads(database: Db, owner: str) -> bool:
    """Whether ``owner`` is the worker that publishes and does the jobs: of those that live, the one
    that came first. For moments two may think so."""
    living = beats(database)
    first = min(living, key=lambda one: (one.get("since", one["at"]), one["_id"]), default=None)
    return first is None or bool(first["_id"] == owner)


def rest(database: Db, owner: str) -> None:
    """A worker says that it ends."""
    database[BEATS].delete_one({"_id": owner})


def beats(database: Db) -> list[Document]:
    """The workers that beat within the last 15 seconds; none that another clock has dated."""
    now = system_clock()
    return list(database[BEATS].find({"at": {"$gte": now - _STALE, "$lte": now + _STALE}}))
