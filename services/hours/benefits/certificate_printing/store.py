"""The ``certificate_prints`` collection; its fields are in certificate_printing/domain.py.

Its outbox reports a print to the holders' access logs. The certificates outlive their print.
"""

from datetime import datetime
from typing import cast

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.hours.benefits.certificate_printing.domain import RETENTION_DAYS, Print
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, OutboxEntry, outbox_index

COLLECTION = "certificate_prints"
_NEWEST_FIRST = [("at", DESCENDING)]
INDEXES = [
    IndexModel([("by", ASCENDING), *_NEWEST_FIRST], name="latest"),
    outbox_index(),
    ExpiryIndex("at", RETENTION_DAYS * 24 * 3600, name="kept"),
]


class Prints:
    """Repository of prints. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def add(self, record: Print, event: OutboxEntry, session: ClientSession) -> None:
        """Insert a print. Raises DuplicateKeyError if its command has already stored one."""
        self._rows.insert_one({**record, FIELD: [event]}, session=session)

    def find(self, print_id: str, by: str) -> Print | None:
        return cast("Print | None", self._rows.find_one({"_id": print_id, "by": by}, {FIELD: 0}))

    def list_latest(self, by: str, since: datetime, limit: int = 0) -> list[Print]:
        """List the coordinator's prints since then, newest first. A limit of 0 is none."""
        query = {"at": {"$gte": since}, "by": by}
        rows = self._rows.find(query, {FIELD: 0}, sort=_NEWEST_FIRST, limit=limit, hint="latest")
        return cast("list[Print]", list(rows))
