"""The ``traces`` collection: device data from check-ins, stored outside the ledger for 90 days.

_id        the attendance id
device     keyed hash of the device id, if the phone sent one
distance   metres from the activity's location, for check-ins by location
at         the check-in time
"""

from collections.abc import Iterable
from datetime import datetime

from services.hours.core.crediting.domain import DeviceTrace
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document
from shared.storage.writes import insert_new

TRACES = "traces"
RETENTION_DAYS = 90
TRACE_INDEXES = [
    ExpiryIndex("at", RETENTION_DAYS * 24 * 3600, name="at"),
]


class Traces:
    """Repository of check-in device data. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[TRACES]

    def save(self, traces: Iterable[DeviceTrace]) -> None:
        """Insert the traces, ignoring duplicates."""
        insert_new(self._rows, [dict(trace) for trace in traces])

    def since(self, at: datetime) -> dict[str, Document]:
        """Return the traces since ``at`` by attendance id."""
        return {row["_id"]: row for row in self._rows.find({"at": {"$gte": at}})}
