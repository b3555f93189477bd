"""Queries for tasks pending staff action, and the ``reminders`` collection.

A reminder has the _id "<kind>:<about>:<stage>", so it is sent only once, and an ``outbox``.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from pymongo import ASCENDING
from pymongo.errors import DuplicateKeyError

from services.hours.oversight.corrections.store.batches import BATCHES, IS_WAITING
from services.hours.oversight.corrections.store.submissions import CORRECTIONS
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_index
from shared.storage.subtrees import in_subtrees

COLLECTION = "reminders"
INDEXES = [outbox_index()]
OPEN_ACTIVITIES = ("published", "ended")


class PendingDecisions(NamedTuple):
    """The records that wait for a decision. ``long_days`` have extra hours to approve."""

    batches: list[Document]
    filed_corrections: list[Document]
    checked_corrections: list[Document]
    objections: list[Document]
    long_days: list[Document]


class PendingTasks:
    """Pending tasks, listed oldest first. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._reminders = database[COLLECTION]

    def activities(self, paths: Sequence[str], now: datetime, limit: int = 0) -> list[Document]:
        """Return the activities that have ended but are not closed: all, or the first ``limit``.

        A duty's days close themselves.
        """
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

    def decisions(self, paths: Sequence[str], limit: int) -> PendingDecisions:
        """Return the first ``limit`` of each kind of decision."""

        def oldest(name: str, query: Document, order: str) -> joint_reads.Read:
            sort = [(order, ASCENDING), ("_id", ASCENDING)]
            return joint_reads.find(name, query, {"outbox": 0}, sort=sort, limit=limit)

        within = in_subtrees("organisation_path", paths)
        reads = [
            oldest(BATCHES, {**IS_WAITING, **within}, "filed_at"),
            oldest(CORRECTIONS, {"status": "filed", **within}, "filed_at"),
            oldest(CORRECTIONS, {"status": "checked", **within}, "filed_at"),
            oldest("objections", {"status": "open", **within}, "at"),
            oldest("approvals", {"waiting": True, **in_subtrees("path", paths)}, "date"),
        ]
        return PendingDecisions(*joint_reads.read_together(self._database, reads))

    def read_rare_queues(
        self, queries: Mapping[str, Document], findings: joint_reads.Read
    ) -> tuple[set[str], list[Document]]:
        """Return the collections in which their query finds a document, and the findings."""
        reads = [joint_reads.exists(name, query) for name, query in queries.items()]
        *results, found = joint_reads.read_together(self._database, [*reads, findings])
        return {name for name, rows in zip(queries, results, strict=True) if rows}, found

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
