"""Worker heartbeats, leader election and the infrastructure collections every service has.

Live workers line up by the ``since`` of their heartbeats, and the first one leads. If the leader's
heartbeats stop, the next in line takes over.
"""

from collections.abc import Mapping
from datetime import datetime, timedelta
from itertools import dropwhile
from typing import Any

from pymongo import WriteConcern
from pymongo.errors import PyMongoError

from shared.storage import downloads, revocations
from shared.storage.expiry import ExpiryIndex
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_index
from shared.time.clock import system_clock

RESPONSES = "idempotency"
HEARTBEATS = "worker_beats"
DATA_REPLIES = "data_replies"  # the outbox of shared/privacy/handler.py
IMPORTS_OUTBOX = "imports_outbox"  # see shared/imports/undo/uses.py
BUS_STATUS = "bus_seen"
RESPONSE_TTL_SECONDS = 24 * 3600
_IMPORTS_OUTBOX_SECONDS = 30 * 24 * 3600
_STALE = timedelta(seconds=15)
# Between one and two heartbeats, so that the second check after a leader's last beat replaces it.
_LEADER_STALE = timedelta(seconds=12)
_STALLED = timedelta(seconds=60)  # longer than the queue monitor's rest

# Stored idempotent responses expire after a day. The outbox history never expires and is indexed
# only by its time-ordered ids, because replays are rare and writes are frequent.
INDEXES: Indexes = {
    downloads.COLLECTION: downloads.INDEXES,
    revocations.COLLECTION: revocations.INDEXES,
    DATA_REPLIES: [outbox_index()],
    IMPORTS_OUTBOX: [outbox_index(), ExpiryIndex("at", _IMPORTS_OUTBOX_SECONDS)],
    RESPONSES: [ExpiryIndex("at", RESPONSE_TTL_SECONDS)],
}


def record_heartbeat(database: Db, owner: str, state: dict[str, Any]) -> None:
    """Record a worker's heartbeat. The write need not be durable, as the next one replaces it.

    ``state`` holds ``broker`` (connected or not) and the names of the ``stopped``, ``held`` and
    ``stuck`` handlers.
    """
    rows = database.get_collection(HEARTBEATS, write_concern=WriteConcern(1))
    now = system_clock()
    change = {"$set": {"at": now, **state}, "$setOnInsert": {"since": now}}
    rows.update_one({"_id": owner}, change, upsert=True)


def accepts_writes(database: Db, owner: str) -> bool:
    """Return whether the database stores a write to the worker's heartbeat durably."""
    try:
        database[HEARTBEATS].update_one({"_id": owner}, {"$inc": {"probes": 1}})
    except PyMongoError:
        return False
    return True


def is_leader(database: Db, owner: str) -> bool:
    """Return whether ``owner`` is the live worker longest in line, which leads.

    The leader runs the relay and the jobs. Two workers may briefly both be leader.
    """
    line = _line_of_workers(database)
    return not line or bool(line[0]["_id"] == owner)


def step_back(database: Db, owner: str) -> bool:
    """Move a worker to the back of the line, if one behind it is connected to the broker.

    Return whether it moved. It keeps its position, so leadership does not return when it recovers.
    """
    line = _line_of_workers(database)
    behind = [*dropwhile(lambda row: row["_id"] != owner, line)][1:]
    if not any(row.get("broker") for row in behind):
        return False
    since = _in_line_since(line[-1]) + timedelta(milliseconds=1)  # the hosts' clocks may differ
    database[HEARTBEATS].update_one({"_id": owner}, {"$set": {"since": since}})
    return True


def _line_of_workers(database: Db) -> list[Document]:
    """List the workers that may lead, starting with the leader."""
    since = system_clock() - _LEADER_STALE
    workers = (row for row in live_workers(database) if row["at"] >= since)
    return sorted(workers, key=lambda row: (_in_line_since(row), row["_id"]))


def _in_line_since(heartbeat: Document) -> datetime:
    since: datetime = heartbeat.get("since") or heartbeat["at"]
    return since


def remove_heartbeat(database: Db, owner: str) -> None:
    """Delete the heartbeat of a worker that has stopped."""
    database[HEARTBEATS].delete_one({"_id": owner})


def live_workers(database: Db) -> list[Document]:
    """Return the heartbeats within 15 seconds of now, ignoring any dated further ahead."""
    return list(database[HEARTBEATS].find(live_filter()))


def live_filter() -> Document:
    now = system_clock()
    return {"at": {"$gte": now - _STALE, "$lte": now + _STALE}}


def is_publishing_stalled(snapshot: Mapping[str, Any] | None, now: datetime) -> bool:
    """Return whether the queue snapshot shows an event that has been unsent for too long."""
    oldest = snapshot.get("oldest") if snapshot else None
    return oldest is not None and now - oldest["since"] > _STALLED
