"""An append-only audit log: who read or changed personal data, and when.

Each service stores its log in its own database. An entry has ``_id``, which increases with time,
``by``, the actor's volunteer id, ``at``, and the details that the service adds.
"""

from collections.abc import Mapping
from datetime import datetime

from pymongo.client_session import ClientSession

from shared.ids import new_id
from shared.storage import paging
from shared.storage.mongo import Db, Document

RETENTION_SECONDS = 1100 * 24 * 3600  # just over three years: 个人信息保护法, article 56


class AuditLog:
    """The log in one collection, whose expiry index removes old entries."""

    def __init__(self, database: Db, collection: str) -> None:
        self.collection = database[collection]

    def append(
        self,
        by: str,
        at: datetime,
        details: Mapping[str, object],
        session: ClientSession | None = None,
    ) -> None:
        entry = {"_id": new_id(), "by": by, "at": at, **details}
        self.collection.insert_one(entry, session=session)

    def append_once(self, key: str, by: str, at: datetime, details: Mapping[str, object]) -> None:
        """Append an entry with the id ``key``, unless it is stored already."""
        entry = {"by": by, "at": at, **details}
        self.collection.update_one({"_id": key}, {"$setOnInsert": entry}, upsert=True)

    def newest(
        self, query: Document, cursor: str | None, limit: int, hint: str | None = None
    ) -> paging.Page[Document]:
        """Return a page of matching entries and the next cursor. Raises CursorInvalid."""
        return paging.DESCENDING_IDS.find(self.collection, query, cursor, limit, hint=hint)
