"""Find sign-ups whose shift reminder is due."""

from datetime import datetime
from typing import cast

from pymongo import ASCENDING, IndexModel

from services.activities.core.sign_ups.domain.records import SignUp
from shared.storage.mongo import Db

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

    def list_due(self, now: datetime, limit: int) -> list[SignUp]:
        """Return accepted sign-ups whose reminder is due, earliest first."""
        query = {"remind_at": {"$type": "date", "$lte": now}, "status": "accepted"}
        rows = self._rows.find(query, {"outbox": 0}, limit=limit, hint="remind_at")
        return cast(list[SignUp], list(rows.sort("remind_at", ASCENDING)))
