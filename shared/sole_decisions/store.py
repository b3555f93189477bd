"""The ``sole_decisions`` collection: a service's log of decisions taken alone. It never expires."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import TypedDict

from pymongo import IndexModel

from shared.storage.audit import AuditLog
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.paging import CursorPage
from shared.storage.subtrees import in_subtrees

COLLECTION = "sole_decisions"
INDEXES: Indexes = {
    COLLECTION: [IndexModel("record_id", name="record"), IndexModel("organisation_id")]
}


class SoleDecision(TypedDict):
    kind: str
    record_id: str
    organisation_id: str
    reason: str  # may be empty, unless the decision benefited the decider
    by: str
    name: str  # of the decider
    at: datetime


class SoleDecisions(AuditLog):
    """The log, which coordinators read for their part of the current tree."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION)
        self._database = database

    def list_page(
        self, paths: Sequence[str], cursor: str | None, limit: int, record_ids: Collection[str] = ()
    ) -> CursorPage[SoleDecision]:
        """List the decisions within ``paths``, newest first; optionally only of some records."""
        query: Document = {"record_id": {"$in": [*record_ids]}} if record_ids else {}
        if not paths or not (ids := self.collection.distinct("organisation_id", query)):
            return {"items": [], "next_cursor": None}
        in_scope = {"_id": {"$in": ids}, **in_subtrees("path", paths)}
        ids = self._database["organisations"].distinct("_id", in_scope)
        rows, next_cursor = self.newest(query | {"organisation_id": {"$in": ids}}, cursor, limit)
        people = self._database["people"].find(
            {"_id": {"$in": [row["by"] for row in rows]}}, ["name"]
        )
        names = {person["_id"]: person.get("name", "") for person in people}
        items = [
            SoleDecision(
                kind=row["kind"],
                record_id=row["record_id"],
                organisation_id=row["organisation_id"],
                reason=row["reason"],
                by=row["by"],
                name=names.get(row["by"], ""),
                at=row["at"],
            )
            for row in rows
        ]
        return {"items": items, "next_cursor": next_cursor}
