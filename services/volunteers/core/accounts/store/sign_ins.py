"""The ``sign_ins`` collection: sign-in attempts, retained for six months.

Fields: _id, volunteer_id, at, went_well (success), place (keyed hash of the IP address), device
(User-Agent).

A sign-in by SMS code or WeChat has "" as its place.
"""

from collections.abc import Iterable
from datetime import datetime

from pymongo import ASCENDING, DESCENDING, IndexModel

from shared.ids import new_id
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document

COLLECTION = "sign_ins"
_RETENTION_SECONDS = 183 * 24 * 3600
INDEXES = [
    IndexModel([("volunteer_id", ASCENDING), ("_id", DESCENDING)], name="volunteer"),
    IndexModel([("volunteer_id", ASCENDING), ("place", ASCENDING)], name="place"),
    ExpiryIndex("at", _RETENTION_SECONDS, name="kept"),
]


class SignIns:
    """The sign-in history of existing accounts."""

    def __init__(self, database: Db) -> None:
        self.collection = database[COLLECTION]

    def record(
        self,
        volunteer_ids: Iterable[str],
        ip_hash: str,
        device: str,
        at: datetime,
        *,
        went_well: bool,
    ) -> None:
        """Record an attempt against each account that shares the phone number."""
        attempt = {"at": at, "place": ip_hash, "device": device, "went_well": went_well}
        rows = [
            {"_id": new_id(), "volunteer_id": volunteer_id, **attempt}
            for volunteer_id in volunteer_ids
        ]
        if rows:
            self.collection.insert_many(rows)

    def latest(self, volunteer_id: str, limit: int) -> list[Document]:
        """Return a volunteer's most recent attempts, newest first."""
        cursor = self.collection.find({"volunteer_id": volunteer_id})
        return list(cursor.sort("_id", -1).limit(limit))

    def has_signed_in_from(self, volunteer_ids: Iterable[str], ip_hash: str) -> bool:
        """Return whether any of these volunteers has signed in from this IP address before."""
        query = {"volunteer_id": {"$in": list(volunteer_ids)}, "place": ip_hash, "went_well": True}
        return self.collection.find_one(query, {"_id": 1}) is not None

    def has_signed_in_without_password(self, volunteer_id: str) -> bool:
        return self.has_signed_in_from([volunteer_id], "")

    def find_first_since(self, volunteer_id: str, since: datetime) -> datetime | None:
        """Return the time of the first successful sign-in from ``since`` on, if there is one."""
        query = {"volunteer_id": volunteer_id, "went_well": True, "at": {"$gte": since}}
        first = self.collection.find_one(query, ["at"], sort=[("_id", ASCENDING)])
        return first["at"] if first else None

    def has_signed_in_since(self, volunteer_id: str, since: datetime) -> bool:
        query = {"volunteer_id": volunteer_id, "went_well": True, "at": {"$gt": since}}
        return self.collection.find_one(query, {"_id": 1}) is not None
