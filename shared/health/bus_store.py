"""Store queue status snapshots and administrators' dead-letter requests in MongoDB.

Web processes have no broker connection, so they read the worker's snapshot and queue requests.
A request either retries a dead letter ("again") or moves it from the queue to the database
("aside"). The collections are:

bus_seen       _id "bus"; at: snapshot time, UTC; trouble: str | None, the broker error;
               unsent: int, records with unpublished events (up to MAX_COUNTED);
               oldest {outbox, id, since}: an unsent event and when it was first seen, if any;
               queues [{handler, waiting, dead, letters [{key, reason, type, died_at}]}]: counts,
               and the first MAX_LETTERS dead letters of each, without their bodies;
               _id "lost": the lost queues, recorded by deploy/admin/refill.py
bus_wishes     _id, wish "again" | "aside", handler, key | None (all), by, number, at,
               state "waiting" | "done" | "failed", count: letters moved, settled_at;
               ``by`` and ``number`` identify the requester; kept for three years
letters_aside  _id "handler:key", handler, key, reason, type, died_at, body, at, wish: the letters
               that were set aside, with their bodies; kept for 90 days
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from pymongo import ASCENDING, DESCENDING

from shared.ids import command_id
from shared.security.auth import Identity
from shared.storage import joint_reads
from shared.storage.expiry import ExpiryIndex
from shared.storage.indexes import Indexes
from shared.storage.kernel import BUS_STATUS, HEARTBEATS, live_filter
from shared.storage.mongo import Db, Document

REQUESTS = "bus_wishes"
ASIDE = "letters_aside"
MAX_COUNTED = 1_000
MAX_LETTERS = 50
KEEP_ASIDE_SECONDS = 90 * 24 * 3600
_KEEP_REQUESTS_SECONDS = 1100 * 24 * 3600  # as long as the other audit logs
_REQUESTS_SHOWN = 10
MAX_SET_ASIDE = 20
_WITHOUT_BODY = {"body": 0}
INDEXES: Indexes = {
    REQUESTS: [ExpiryIndex("at", _KEEP_REQUESTS_SECONDS)],
    ASIDE: [ExpiryIndex("at", KEEP_ASIDE_SECONDS)],
}


def load_snapshot(database: Db) -> Document | None:
    """Return the latest queue snapshot, or None if no worker has stored one."""
    return database[BUS_STATUS].find_one({"_id": "bus"})


class Overview(NamedTuple):
    """A service's latest snapshot and live workers, and what staff did with its dead letters."""

    snapshot: Document | None
    heartbeats: list[Document]
    requests: list[Document]
    set_aside: list[Document]


def load_overview(database: Db) -> Overview:
    """Load the status page's records in one round trip, the latest first and without bodies."""
    latest_first = [("at", DESCENDING)]
    reads = [
        joint_reads.find(BUS_STATUS, {"_id": "bus"}),
        joint_reads.find(HEARTBEATS, live_filter()),
        joint_reads.find(REQUESTS, {}, sort=latest_first, limit=_REQUESTS_SHOWN),
        joint_reads.find(ASIDE, {}, _WITHOUT_BODY, sort=latest_first, limit=MAX_SET_ASIDE + 1),
    ]
    snapshots, heartbeats, requests, letters = joint_reads.read_together(database, reads)
    return Overview(snapshots[0] if snapshots else None, heartbeats, requests, letters)


def save_snapshot(database: Db, snapshot: Mapping[str, Any], at: datetime) -> None:
    database[BUS_STATUS].replace_one({"_id": "bus"}, {**snapshot, "at": at}, upsert=True)


def add_request(
    database: Db, action: str, handler: str, key: str | None, by: Identity, at: datetime
) -> None:
    """Queue a dead-letter request for the worker. A retried command adds no duplicate."""
    request = {"wish": action, "handler": handler, "key": key}
    requester = {"by": by.volunteer_id, "number": by.number}
    document = {
        **request,
        **requester,
        "at": at,
        "state": "waiting",
        "count": 0,
        "settled_at": None,
    }
    database[REQUESTS].update_one({"_id": command_id()}, {"$setOnInsert": document}, upsert=True)


def pending_requests(database: Db) -> list[Document]:
    """Return the pending requests, oldest first."""
    return list(database[REQUESTS].find({"state": "waiting"}).sort("at", ASCENDING))


def finish_request(database: Db, request: Document, state: str, count: int, at: datetime) -> None:
    changes = {"state": state, "count": count, "settled_at": at}
    database[REQUESTS].update_one({"_id": request["_id"]}, {"$set": changes})


def set_aside(database: Db, letter: Mapping[str, Any], at: datetime) -> None:
    """Store a dead letter with its body, unless it is already stored."""
    key = f"{letter['handler']}:{letter['key']}"
    database[ASIDE].update_one({"_id": key}, {"$setOnInsert": {**letter, "at": at}}, upsert=True)


def find_set_aside(database: Db, handler: str, key: str) -> Sequence[Document]:
    """Return the set-aside dead letter with this key, including its body, if there is one."""
    return list(database[ASIDE].find({"_id": f"{handler}:{key}"}))


def delete_set_aside(database: Db, letters: Sequence[Document]) -> None:
    """Delete set-aside dead letters after they have been resent."""
    database[ASIDE].delete_many({"_id": {"$in": [letter["_id"] for letter in letters]}})
