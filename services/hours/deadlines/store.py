"""Queries for tasks pending staff action, and the ``reminders`` collection.

A reminder has the _id "<kind>:<about>:<stage>", so it is sent only once, and an ``outbox``.
"""

from collections.abc import Sequence
from datetime import datetime

from pymongo import ASCENDING
from pymongo.errors import DuplicateKeyError

from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_index
from shared.storage.subtrees import in_subtrees

COLLECTION = "reminders"
INDEXES = [outbox_index()]
OPEN_ACTIVITIES = ("published", "ended")


class PendingTasks:
    """Pending tasks, listed oldest first. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._reminders = database[COLLECTION]

    def activities(self, paths: Sequence[str], now: datetime, limit: int) -> list[Document]:
        """Return activities that have ended but are not closed. A duty's days close themselves."""
        query = {
            "status": {"$in": OPEN_ACTIVITIES},
            "end": {"$lte": now},
            "duty_id": None,
            **in_subtrees("organisation_path", paths),
        }
        rows = self._database["activities"].find(
            query, {"shifts": 0}, limit=limit, batch_size=limit
        )
        return list(rows.sort(["end", "organisation_path", "_id"]).hint("to_close"))

    def submissions(
        self, name: str, status: str, paths: Sequence[str], limit: int
    ) -> list[Document]:
        """Return back-entries or corrections with the given status."""
        return self._list_oldest(
            name, {"status": status, **in_subtrees("organisation_path", paths)}, "filed_at", limit
        )

    def objections(self, paths: Sequence[str], limit: int) -> list[Document]:
        """Return open objections."""
        return self._list_oldest(
            "objections", {"status": "open", **in_subtrees("organisation_path", paths)}, "at", limit
        )

    def long_days(self, paths: Sequence[str], limit: int) -> list[Document]:
        """Return days with extra hours pending approval."""
        return self._list_oldest(
            "approvals", {"waiting": True, **in_subtrees("path", paths)}, "date", limit
        )

    def remind(self, reminder: Document) -> bool:
        """Insert a reminder with its event; return False if it was already sent."""
        try:
            self._reminders.insert_one(reminder)
        except DuplicateKeyError:
            return False
        return True

    def sent_reminder_ids(self, keys: Sequence[str]) -> set[str]:
        """Return those of the reminder ids that were already sent."""
        rows = self._reminders.find({"_id": {"$in": list(keys)}}, {"_id": 1})
        return {row["_id"] for row in rows}

    def _list_oldest(self, name: str, query: Document, order: str, limit: int) -> list[Document]:
        rows = self._database[name].find(query, {"outbox": 0}, limit=limit)
        return list(rows.sort([(order, ASCENDING), ("_id", ASCENDING)]))
