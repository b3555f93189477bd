"""The ``api_keys`` collection of each service that has routes for keys.

The volunteers service owns the keys, and the others replicate ``api_key_changed``. Each service
adds its own count of requests (``minute``, ``requests``), when it last reported a read of each
route (``reads``), and an outbox for those reports.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import NamedTuple, NotRequired, TypedDict, cast

from pymongo import ReturnDocument

from shared.contracts.catalogue import KEY_USES
from shared.contracts.volunteers_api_keys import Effect
from shared.replicas.replica import Replica, State
from shared.security.api_keys import PresentedKey
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, outbox_entry, outbox_index

COLLECTION = "api_keys"
INDEXES = {COLLECTION: [outbox_index()]}
PUBLISHED_FIELDS = (
    *("name", "secret_hash", "organisation_id", "permissions"),
    *("created_by", "creator_number", "expires_at", "is_revoked"),
)
_READ_INTERVAL = timedelta(hours=1)


class PublishedKey(TypedDict):
    """A key as every service stores it."""

    _id: str
    name: str
    secret_hash: str
    organisation_id: str
    permissions: list[str]
    created_by: str
    creator_number: str
    expires_at: datetime
    is_revoked: bool
    revision: int
    requests: NotRequired[int]


class Use(NamedTuple):
    """A successful request with a key."""

    key_id: str
    route: str
    path: str
    effect: Effect


def replicate_keys(database: Db, states: Iterable[State]) -> None:
    """Store the data of ``api_key_changed`` events. Idempotent and independent of order."""
    Replica(database, COLLECTION, "key_id", PUBLISHED_FIELDS).keep(
        {**state, "expires_at": datetime.fromisoformat(state["expires_at"])} for state in states
    )


def count_request(database: Db, presented: PresentedKey, now: datetime) -> PublishedKey | None:
    """Return the key with this minute's ``requests``, including this one, if it is valid."""
    minute = int(now.timestamp()) // 60
    count = {"$cond": [{"$eq": ["$minute", minute]}, {"$add": ["$requests", 1]}, 1]}
    key = database[COLLECTION].find_one_and_update(
        {
            "_id": presented.key_id,
            "secret_hash": presented.secret_hash,
            "is_revoked": False,
            "expires_at": {"$gt": now},
        },
        [{"$set": {"minute": minute, "requests": count}}],
        {FIELD: 0},
        return_document=ReturnDocument.AFTER,
    )
    return cast("PublishedKey | None", key)


def is_known(database: Db, key_id: str) -> bool:
    return database[COLLECTION].find_one({"_id": key_id}, ["_id"]) is not None


def report_use(database: Db, service: str, use: Use, now: datetime) -> None:
    """Publish a request for the key's log, unless it repeats a read within the hour."""
    key_id, route, path, effect = use
    method = route.partition(" ")[0]
    data = {"key_id": key_id, "method": method, "path": path, "effect": effect}
    query: Document = {"_id": key_id}
    change: Document = {"$push": {FIELD: outbox_entry(KEY_USES[service], key_id, data, at=now)}}
    if method == "GET":
        query[f"reads.{route}"] = {"$not": {"$gt": now - _READ_INTERVAL, "$lte": now}}
        change["$set"] = {f"reads.{route}": now}
    database[COLLECTION].update_one(query, change)
