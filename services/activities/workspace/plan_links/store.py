"""The query for a year's activities by whether they are linked to its plan."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import NamedTuple, cast

from services.activities.core.programme.domain.records import Activity
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_FIELDS = (
    *("title", "kind", "nature", "organisation_id", "organisation_path", "duty_id", "belongs_to"),
    *("outside_plan", "starts_at", "ends_at", "shifts.start", "held_in", "day_part"),
)


class LinkQuery(NamedTuple):
    """The activities that are under ``paths`` and under ``plan_paths``, and begin in a period.

    If ``is_decided`` is None, they match whether or not they are linked.
    """

    paths: Sequence[str]
    plan_paths: Collection[str]
    item_ids: Sequence[str]
    start: datetime
    end: datetime  # exclusive
    is_decided: bool | None


class LinkQueries:
    """Read-only queries of activities."""

    def __init__(self, database: Db) -> None:
        self._activities = database["activities"]

    def list_activities(self, query: LinkQuery, skip: int, limit: int) -> list[Activity]:
        """List the matches: those hosted at exactly ``paths`` first, and then the latest first."""
        decided = [{"belongs_to": {"$in": query.item_ids}}, {"outside_plan": True}]
        conditions = [
            in_subtrees("organisation_path", query.paths),
            in_subtrees("organisation_path", query.plan_paths),
            {"status": {"$in": ["published", "ended", "closed"]}, "starts_at": {"$lt": query.end}},
            {"$or": [{name: {"$gte": query.start}} for name in ("starts_at", "shifts.start")]},
        ]
        if query.is_decided is not None:
            conditions.append({"$or" if query.is_decided else "$nor": decided})
        latest = {"$top": {"sortBy": {"starts_at": -1}, "output": "$$ROOT"}}
        pipeline: list[Document] = [
            {"$match": {"$and": conditions}},
            {"$project": dict.fromkeys(_FIELDS, 1)},
            {"$group": {"_id": {"$ifNull": ["$duty_id", "$_id"]}, "activity": latest}},
            {"$replaceWith": "$activity"},
            {"$set": {"is_own": {"$in": ["$organisation_path", query.paths]}}},
            {"$sort": {"is_own": -1, "starts_at": -1, "_id": 1}},
            {"$skip": skip},
            {"$limit": limit},
        ]
        return cast(list[Activity], aggregate_in_memory(self._activities, pipeline))
