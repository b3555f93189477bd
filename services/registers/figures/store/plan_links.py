"""The plan items whose activities count towards a figure, and the activities that have none."""

from collections.abc import Sequence
from typing import NamedTuple

from services.registers.case_forms.store.collections import TASKS
from services.registers.figures.domain.figures import DUTIES
from services.registers.figures.store import rows, subjects
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document
from shared.storage.read_cache import cacheable

_MAX_LINKS = 100


class UnlinkedRows(NamedTuple):
    """An organisation's rows of one sort that belong to no plan item."""

    path: str
    sort: str  # session | course | duty


class PlanLinks:
    """Read-only queries for the ids of related plan items."""

    def __init__(self, database: Db) -> None:
        self._tasks = database[TASKS]

    @cacheable
    def childrens_item_ids(self) -> list[str]:
        """Return the plan items that are marked as being for children, except cancelled ones."""
        rows = self._tasks.find({"for_children": True, "status": {"$ne": "void"}}, ["_id"])
        return [row["_id"] for row in rows]

    @cacheable
    def assigned_ids(self, keys: Sequence[str]) -> dict[str, list[str]]:
        """Map each item id to its assignments at every level, and its annual parts with theirs."""
        assigned: dict[str, list[str]] = {}
        parts: dict[str, list[str]] = {}
        query = {"$or": [{"above": {"$in": keys}}, {"part_of": {"$in": keys}}]}
        for row in self._tasks.find(query, {"above": 1, "part_of": 1, "end_year": 1}):
            for key in filter(None, (*row.get("above", ()), row.get("part_of"))):
                assigned.setdefault(key, []).append(row["_id"])
            if row.get("part_of") in keys:
                parts.setdefault(row["_id"], []).append(row["part_of"])
            if row.get("end_year"):  # an assigned long-term item has parts of its own
                parts.setdefault(row["_id"], []).extend({*row.get("above", ())} & {*keys})
        for part, below in (self.assigned_ids([*parts]) if parts else {}).items():
            for key in parts.get(part, ()):
                assigned[key] = [*dict.fromkeys([*assigned[key], *below])]
        return assigned

    def find_unlinked(
        self, match: Document, year: int, *, with_duties: bool
    ) -> tuple[set[UnlinkedRows], list[Document]]:
        """Return where the matching rows lack a plan item, and all of the year's annual items.

        Activities that are outside the plan are left out, and so are cancelled ones, which nobody
        can link any more.
        """
        of_year = {"year": year, "status": {"$ne": "void"}}
        awaits_item = {"outside_plan": {"$ne": True}, "status": {"$ne": "cancelled"}}
        # A row's ``ids`` has its activity's id, and then the links.
        group = {"path": "$path", "what": "$what", "links": {"$slice": ["$ids", 1, _MAX_LINKS]}}
        pipeline: list[Document] = [
            {"$match": match if with_duties else match | {"ids": {"$ne": DUTIES}}},
            {"$group": {"_id": group, "activity_ids": {"$addToSet": {"$first": "$ids"}}}},
            _look_up_one(TASKS, "_id.links", of_year, into="item"),
            {"$match": {"item": []}},
            _look_up_one(subjects.COLLECTION, "activity_ids", awaits_item, into="waiting"),
            {"$match": {"waiting": {"$ne": []}}},
            {"$replaceWith": "$_id"},
        ]
        reads = [
            joint_reads.Read(rows.COLLECTION, pipeline),
            joint_reads.find(
                TASKS, of_year | {"end_year": None}, {"organisation_id": 1, "above": 1}
            ),
        ]
        groups, items = joint_reads.read_together(self._tasks.database, reads)
        unlinked = {
            UnlinkedRows(row["path"], "duty" if DUTIES in row["links"] else row["what"])
            for row in groups
        }
        return unlinked, items


def _look_up_one(collection: str, ids_field: str, query: Document, *, into: str) -> Document:
    """Build the stage that finds one matching document among the ids in a field."""
    join = {"from": collection, "localField": ids_field, "foreignField": "_id", "as": into}
    pipeline = [{"$match": query}, {"$limit": 1}, {"$project": {"_id": 1}}]
    return {"$lookup": join | {"pipeline": pipeline}}
