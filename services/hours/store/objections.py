"""The ``objections`` collection: one objection per objector and journal.

Fields: journal_id, volunteer_id (the entry's owner), activity_id, activity_title, reason, by (the
objector), decision.

Each also has a case's fields: _id, organisation_id, organisation_path, volunteer_id, by, at,
status, outbox and commands. Each transition stores its actor, time and input in its own field.
"""

from collections.abc import Sequence

from pymongo import ASCENDING, IndexModel

from shared.storage.mongo import Db, Document
from shared.storage.rows import indexes_by

COLLECTION = "objections"
INDEXES = [
    *indexes_by("by", organisation="organisation_id", outbox=True),
    IndexModel([("journal_id", ASCENDING)], name="journal"),
]


class Objections:
    """Read-only queries on objections."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def objections_to(self, journal_ids: Sequence[str]) -> list[Document]:
        """Return the objections to these credits, oldest first."""
        rows = self._rows.find({"journal_id": {"$in": list(journal_ids)}})
        return list(rows.sort("at", ASCENDING))
