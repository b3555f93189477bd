"""The ``clock_confirmations`` collection: the audit log of confirmations of the server's time.

by      the administrator's id, or "" for the command line
at      the server's time
outbox  the clock_confirmed event
"""

from datetime import datetime

from shared.contracts.envelope import format_instant
from shared.contracts.hours import ClockConfirmed
from shared.storage.audit import RETENTION_SECONDS, AuditLog
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, outbox_entry, outbox_index

COLLECTION = "clock_confirmations"
INDEXES = [outbox_index(), ExpiryIndex("at", RETENTION_SECONDS)]


class ClockConfirmations(AuditLog):
    """The author and time of a clock confirmation."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION)

    def add(self, confirmation_id: str, by: str, at: datetime) -> None:
        """Store and publish a confirmation, unless it is stored already."""
        data = {"confirmation_id": confirmation_id, "time": format_instant(at)}
        event = outbox_entry(ClockConfirmed, confirmation_id, data, at=at)
        self.append_once(confirmation_id, by, at, {FIELD: [event]})

    def list_recent(self, limit: int) -> list[tuple[datetime, str]]:
        """Return the time and author of the latest confirmations."""
        rows = self.collection.find({}, ["at", "by"], sort=[("at", -1)], limit=limit)
        return [(row["at"], row["by"]) for row in rows]
