"""The ``knocks`` collection: fixed-window rate-limit counters.

_id    hash of the caller and the time window
count  weighted number of attempts
seen   last attempt by the database's clock, never simulated; the row expires an hour later
"""

import hashlib
from datetime import datetime

from pymongo import ReturnDocument

from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db

COLLECTION = "knocks"
INDEXES = [ExpiryIndex("seen", 3600, name="forgotten")]


class Attempts:
    """Rate-limit counters. IP addresses are stored only as hashes."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def count(self, *key_parts: str, weight: int, seconds: int, at: datetime) -> tuple[int, int]:
        """Add ``weight`` to the current window; return its total and remaining seconds."""
        window, elapsed = divmod(int(at.timestamp()), seconds)
        key = hashlib.sha256("\x1f".join((*key_parts, str(window))).encode()).hexdigest()
        row = self._rows.find_one_and_update(
            {"_id": key},
            {"$inc": {"count": weight}, "$currentDate": {"seen": True}},
            upsert=True,
            return_document=ReturnDocument.AFTER,
        )
        return int(row["count"]) if row else weight, seconds - elapsed
