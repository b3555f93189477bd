"""The ``traces`` collection: device data from check-ins, stored outside the ledger for 90 days.

_id        the attendance id
device     keyed hash of the device id, if the phone sent one
distance   metres from the activity's location, for check-ins by location
at         the check-in time
"""

from collections.abc import Iterable
from datetime import datetime

from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document
from shared.storage.writes import insert_new

COLLECTION = "traces"
RETENTION_DAYS = 90
INDEXES = [
    ExpiryIndex("at", RETENTION_DAYS * 24 * 3600, name="at"),
]


class Traces:
    """Repository of check-in device data. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def save(self, traces: Iterable[Document]) -> None:
        """Insert the traces, ignoring duplicates."""
        insert_new(self._rows, list(traces))

    def since(self, at: datetime) -> dict[str, Document]:
        """Return the traces since ``at`` by attendance id."""
        return {row["_id"]: row for row in self._rows.find({"at": {"$gte": at}})}
