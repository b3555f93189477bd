"""The ``api_keys`` collection, which holds only hashes, and ``api_key_uses``, the keys' log."""

from datetime import datetime
from typing import cast

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.collection import Collection

from services.volunteers.staff.api_keys.domain import ApiKey, Revocation
from shared.contracts.envelope import format_instant
from shared.contracts.volunteers_api_keys import ApiKeyChanged
from shared.replicas import api_keys as replica
from shared.storage.audit import RETENTION_SECONDS, AuditLog
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry, outbox_entry

COLLECTION = replica.COLLECTION
USES = "api_key_uses"
INDEXES = {
    **replica.INDEXES,
    USES: [
        IndexModel([("key_id", ASCENDING), ("_id", DESCENDING)], name="key"),
        ExpiryIndex("at", RETENTION_SECONDS, name="kept"),
    ],
}


class ApiKeys:
    """The repository. An installation has few keys, so no query of them needs an index."""

    def __init__(self, database: Db) -> None:
        self._documents = database[COLLECTION]
        self._rows = cast(Collection[ApiKey], self._documents)
        self.uses = AuditLog(database, USES)

    def add(self, key: ApiKey) -> bool:
        """Store and publish a key. Return False if an earlier attempt has stored one."""
        row = {**key, FIELD: [_build_event(key, key["created_at"])]}
        result = self._documents.update_one({"_id": key["_id"]}, {"$setOnInsert": row}, upsert=True)
        return result.upserted_id is not None

    def find(self, key_id: str) -> ApiKey | None:
        return self._rows.find_one({"_id": key_id}, {FIELD: 0})

    def list_all(self) -> list[ApiKey]:
        """Return every key, newest first."""
        return list(self._rows.find({}, {FIELD: 0}).sort([("created_at", -1), ("_id", -1)]))

    def is_empty(self) -> bool:
        """Return whether no key was ever created. An estimated count can be 0 after a crash."""
        return self._documents.find_one({}, {"_id": 1}) is None

    def list_unrevoked(self) -> list[ApiKey]:
        return list(self._rows.find({"is_revoked": False}, {FIELD: 0}))

    def revoke(self, key: ApiKey, revocation: Revocation) -> None:
        """Revoke the key and publish that. The first revocation stays."""
        revoked: ApiKey = {**key, "is_revoked": True, "revision": key["revision"] + 1}
        self._rows.update_one(
            {"_id": key["_id"], "is_revoked": False},
            {
                "$set": {"is_revoked": True, "revocation": revocation},
                "$inc": {"revision": 1},
                "$push": {FIELD: _build_event(revoked, revocation["at"])},
            },
        )

    def record_use(self, event_id: str, use: Document, at: datetime) -> None:
        """Add a reported request to the key's log, once."""
        key = self._rows.find_one_and_update(
            {"_id": use["key_id"]}, {"$max": {"last_used_at": at}}, ["created_by"]
        )
        if key:
            details = {name: use.get(name) for name in ("key_id", "method", "path", "effect")}
            self.uses.append_once(event_id, key["created_by"], at, details)


def _build_event(key: ApiKey, at: datetime) -> OutboxEntry:
    data = {name: value for name, value in key.items() if name in replica.PUBLISHED_FIELDS}
    data |= {
        "key_id": key["_id"],
        "expires_at": format_instant(key["expires_at"]),
        "revision": key["revision"],
    }
    return outbox_entry(ApiKeyChanged, key["_id"], data, at=at)
