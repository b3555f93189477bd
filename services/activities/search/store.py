"""Find the activities that match a search word."""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple, cast

from services.activities.programme.domain.records import Activity
from services.activities.programme.store.search import text_conditions
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_FIELDS = (
    *("title", "status", "address", "organisation_path", "person_in_charge_id"),
    *("starts_at", "ends_at", "shifts.shift_id", "held_in", "day_part"),
)
_UNPUBLISHED = ["draft", "cancelled", "ended", "closed"]
_BY_STATUS = [("status", 1), ("starts_at", 1), ("_id", 1)]


class FoundActivities(NamedTuple):
    activities: list[Activity]
    is_partial: bool  # older activities were not searched


def find_activities(
    database: Db,
    words: Sequence[str],
    *,
    holder_id: str | None,
    paths: Sequence[str],
    now: datetime,
    limit: int,
    depth: int | None,
) -> FoundActivities:
    """Return upcoming activities, soonest first, and then the others, latest first.

    Anyone may open an upcoming activity. The others must be the volunteer's or within ``paths``.
    No index finds a part of a text, so ``depth`` limits the search to that many of the latest.
    """
    rows = database["activities"]
    conditions = [condition for word in words for condition in text_conditions(word)]
    matching = {"$or": conditions, "is_folded": {"$ne": True}}
    upcoming: Document = {"status": "published", "ends_at": {"$gt": now}}
    activities = list(rows.find(upcoming | matching, _FIELDS).sort("starts_at").limit(limit))
    if len(activities) == limit:
        return FoundActivities(cast(list[Activity], activities), False)
    managed: Document = {
        "$or": [{"person_in_charge_id": holder_id or ""}, in_subtrees("organisation_path", paths)]
    }
    # Splitting at ``now`` avoids reading the upcoming activities again.
    # Naming every status lets the index on status and start deliver the order.
    later = managed | {"status": {"$in": _UNPUBLISHED}, "starts_at": {"$gt": now}}
    earlier = managed | {
        "status": {"$in": [*_UNPUBLISHED, "published"]},
        "starts_at": {"$not": {"$gt": now}},  # a draft may have no start
        "$nor": [upcoming],
    }
    is_partial = bool(depth and rows.count_documents(managed, limit=depth + 1) > depth)
    latest = rows.find({"$and": [later, matching]}, _FIELDS, hint=_BY_STATUS)
    activities += latest.sort("starts_at", -1).limit(limit - len(activities))
    stages: list[Document] = [{"$match": earlier}, {"$sort": {"starts_at": -1}}]
    missing = limit - len(activities)
    if depth and is_partial:
        remaining = max(0, depth - rows.count_documents(later, hint=_BY_STATUS))
        stages.append({"$limit": remaining})
        missing = min(missing, remaining)
    if missing:
        stages += [{"$match": matching}, {"$limit": missing}]
        activities += rows.aggregate([*stages, {"$project": dict.fromkeys(_FIELDS, 1)}])
    return FoundActivities(cast(list[Activity], activities), is_partial)
