"""The version of a database's slow-changing collections, which every process caches.

The collection ``cache_version`` has random tokens:

_id     a collection's name, or "all" for every collection that has no record of its own
token   replaced by each write to that collection, in the same transaction

Tokens are random because a counter would repeat a value after a restore or a rollback. A collection
without a token is not cached.
"""

import secrets
from collections.abc import Mapping
from typing import Any, NamedTuple

from bson import Timestamp
from pymongo import ASCENDING, UpdateMany
from pymongo.client_session import ClientSession
from pymongo.database import Database

COLLECTION = "cache_version"
ALL = "all"

# Two transactions that write to the same one of these conflict, so none may be written often.
_EVERYWHERE = (
    *("organisations", "site", "usage", "endings"),
    *("published_calendar", "counting_rules", "identity_rule", "left_off_names"),
)
_BY_SERVICE = {
    "hours": ("rules", "calendar"),
    # Membership of a rights desk depends on ``desk_members`` and on the roles in ``people``.
    "registers": ("desk_members", "people", "forms", "indicators", "venue_types", "case_releases"),
}


def versioned_collections(service: str) -> frozenset[str]:
    """Return the names of a service's slow-changing collections."""
    return frozenset((*_EVERYWHERE, *_BY_SERVICE.get(service, ())))


class Version(NamedTuple):
    """The tokens by collection, and the cluster time at which they were read."""

    tokens: Mapping[str, str]
    read_at: Timestamp | None

    def token_of(self, collection: str) -> str | None:
        return self.tokens.get(collection) or self.tokens.get(ALL)


def load(database: Database[Any]) -> Version:
    """Read the tokens with the client's majority read concern.

    After a snapshot read, ``read_at`` could be the time of a write that a majority still lacks, and
    the next query would wait for it.

    A read during which the replica set is reconfigured reports the time 0, which MongoDB refuses in
    later queries. It gives no tokens, so that nothing is cached under that time.
    """
    client = database.client
    with client.start_session() as session:
        rows = client[database.name][COLLECTION].find(sort=[("_id", ASCENDING)], session=session)
        tokens = {row["_id"]: row["token"] for row in rows}
        if session.operation_time == Timestamp(0, 0):
            return Version({}, None)
        return Version(tokens, session.operation_time)


def record_change(database: Database[Any], collection: str, session: ClientSession) -> None:
    """Give a collection a new token, in the transaction that changes it."""
    change = {"$set": {"token": _new_token()}}
    database[COLLECTION].update_one({"_id": collection}, change, upsert=True, session=session)


def renew(database: Database[Any]) -> None:
    """Make every process read all collections again, after writes that recorded no change."""
    change = {"$set": {"token": _new_token()}}
    writes = [UpdateMany({}, change), UpdateMany({"_id": ALL}, change, upsert=True)]
    database[COLLECTION].bulk_write(writes)


def _new_token() -> str:
    return secrets.token_hex(12)
