"""Short-lived counters for rate limits.

throttles  _id = a desk or a keyed hash, never an IP address; count, since, expires_at
"""

from datetime import datetime, timedelta
from typing import NamedTuple

from pymongo import ReturnDocument
from pymongo.client_session import ClientSession

from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db
from shared.time.clock import TOLERANCE

_COLLECTION = "throttles"
INDEXES = {_COLLECTION: [ExpiryIndex("expires_at", name="expiry")]}


class Usage(NamedTuple):
    hits: int
    since: datetime


class Throttles:
    """Counters whose window opens with their first hit. One opened by a fast clock is closed."""

    def __init__(self, database: Db) -> None:
        self._rows = database[_COLLECTION]

    def hit(
        self, key: str, now: datetime, window: timedelta, session: ClientSession | None = None
    ) -> Usage:
        """Count one attempt, and return the attempts in the current time window."""
        is_open = {
            "$and": [{"$gt": ["$since", now - window]}, {"$lte": ["$since", now + TOLERANCE]}]
        }
        change = {
            "count": {"$cond": [is_open, {"$add": ["$count", 1]}, 1]},
            "since": {"$cond": [is_open, "$since", now]},
            "expires_at": {"$add": ["$$NOW", window // timedelta(milliseconds=1)]},
        }
        row = self._rows.find_one_and_update(
            {"_id": key},
            [{"$set": change}],
            upsert=True,
            return_document=ReturnDocument.AFTER,
            session=session,
        )
        return Usage(row["count"], row["since"]) if row else Usage(1, now)

    def has_hit(self, key: str, now: datetime, window: timedelta) -> bool:
        """Return whether an attempt was counted in the current time window."""
        current = {"$gt": now - window, "$lte": now + TOLERANCE}
        return self._rows.find_one({"_id": key, "since": current}) is not None

    def refund(self, key: str) -> None:
        """Take back one attempt that should not count towards the limit."""
        self._rows.update_one({"_id": key, "count": {"$gt": 0}}, {"$inc": {"count": -1}})
