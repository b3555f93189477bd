"""Volunteer queries for exports, and the export audit log.

exports         _id, by, at, organisation_id, from, to, format; if the file is a hand-over, rows,
                template (its name) and template_id, if that is known
"""

from collections.abc import Iterator, Sequence

from pymongo import ASCENDING, DESCENDING, IndexModel

from services.hours.core.replicas.store.memberships import REGISTRATIONS
from shared.storage import paging
from shared.storage.mongo import Db, Document
from shared.storage.scans import scan
from shared.storage.subtrees import in_subtrees

EXPORTS = "exports"
INDEXES = {
    REGISTRATIONS: [IndexModel([("at", ASCENDING)], name="at")],
    EXPORTS: [IndexModel(["organisation_id", "at"], name="at"), IndexModel("by", name="by")],
}
_NEWEST_FIRST = paging.by_time("at", DESCENDING)


class People:
    """Queries on volunteers and exports, each one round trip or a stream."""

    def __init__(self, database: Db) -> None:
        self._people = database["people"]
        self._exports = database[EXPORTS]

    def within(self, path: str) -> Iterator[Document]:
        """Yield the volunteers of an organisation and its descendants, sorted by number."""
        query = in_subtrees("organisation_path", [path])
        return scan(self._people, query, order_by="number", hint="subtree")

    def log_export(self, row: Document) -> None:
        self._exports.insert_one(row)

    def page_exports(
        self, organisation_ids: Sequence[str], cursor: str | None, limit: int
    ) -> paging.Page[Document]:
        """Return a page of the exports of these organisations' records, newest first."""
        query = {"organisation_id": {"$in": list(organisation_ids)}}
        return _NEWEST_FIRST.find(self._exports, query, cursor, limit)
