"""The ``data_keys`` collection: named random keys, each stored encrypted under a key ring.

Destroying a record's key erases all that it encrypted. Rotating the ring leaves the keys themselves
unchanged, so ciphertexts and keyed hashes need no rewriting.
"""

from collections.abc import Iterable
from typing import cast

from pymongo import ASCENDING, IndexModel, ReturnDocument
from pymongo.client_session import ClientSession

from shared.security.keyring import KeyRing, WrappedKey, generate_key
from shared.storage.mongo import Db, Document

COLLECTION = "data_keys"
INDEXES = {COLLECTION: [IndexModel([("version", ASCENDING)], name="version")]}


class DataKeys:
    """Repository of data keys. Raises KeyMissing when the ring lacks a version that it needs."""

    def __init__(self, database: Db, ring: KeyRing) -> None:
        self._rows = database[COLLECTION]
        self._ring = ring
        self.available = bool(ring.versions)

    def get_or_create(self, name: str, session: ClientSession | None = None) -> bytes:
        """Return the key with this name, generating it on first use."""
        row = self._rows.find_one_and_update(
            {"_id": name},
            {"$setOnInsert": self._ring.wrap(generate_key(), name)},
            upsert=True,
            return_document=ReturnDocument.AFTER,
            session=session,
        )
        return self._unwrap(cast(Document, row))

    def get_many(
        self, names: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, bytes]:
        """Return the keys by name, leaving out those that were destroyed or never created."""
        rows = self._rows.find({"_id": {"$in": list(names)}}, session=session)
        return {row["_id"]: self._unwrap(row) for row in rows}

    def destroy(self, name: str, session: ClientSession | None = None) -> None:
        self._rows.delete_one({"_id": name}, session=session)

    def renew(self, limit: int = 500) -> int:
        """Re-encrypt up to ``limit`` keys with the ring's newest version and return the count."""
        if not self.available:
            return 0
        done = 0
        for row in self._rows.find({"version": {"$ne": self._ring.version}}, limit=limit):
            renewed = self._ring.wrap(self._unwrap(row), row["_id"])
            unchanged = {"_id": row["_id"], "version": row["version"]}
            done += self._rows.update_one(unchanged, {"$set": renewed}).modified_count
        return done

    def _unwrap(self, row: Document) -> bytes:
        return self._ring.unwrap(cast(WrappedKey, row), row["_id"])
