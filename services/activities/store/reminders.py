"""Find sign-ups whose shift reminder is due."""

from datetime import datetime

from pymongo import ASCENDING, IndexModel

from shared.storage.mongo import Db, Document

INDEXES = {
    "sign_ups": [
        IndexModel(
            [("remind_at", ASCENDING)],
            name="remind_at",
            partialFilterExpression={"remind_at": {"$type": "date"}, "status": "accepted"},
        )
    ]
}


class Reminders:
    """Read access to sign-ups by reminder time."""

    def __init__(self, database: Db) -> None:
        self._rows = database["sign_ups"]

    def list_due(self, now: datetime, limit: int) -> list[Document]:
        """Return accepted sign-ups whose reminder is due, earliest first."""
        query = {"remind_at": {"$type": "date", "$lte": now}, "status": "accepted"}
        rows = self._rows.find(query, {"outbox": 0}, limit=limit, hint="remind_at")
        return list(rows.sort("remind_at", ASCENDING))
