"""The plan items and parents' schools whose activities count towards a figure."""

from collections.abc import Sequence

from services.registers.core.case_forms.store.collections import TASKS, VENUES
from shared.storage.mongo import Db, Document
from shared.storage.read_cache import cacheable


class PlanLinks:
    """Read-only queries for the ids of related plan items, and of parents' schools."""

    def __init__(self, database: Db) -> None:
        self._tasks = database[TASKS]
        self._venues = database[VENUES]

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

    @cacheable
    def list_years_items(self, year: int) -> list[Document]:
        """Return every organisation's plan items of a year, except cancelled ones."""
        query = {"year": year, "status": {"$ne": "void"}}
        return list(self._tasks.find(query, ["organisation_id", "above", "end_year"]))

    @cacheable
    def school_ids(self) -> list[str]:
        """List the ids of all parents' schools."""
        return self._venues.distinct("_id", {"type": "school"})
