"""Find the activities that match a search word."""

import re
from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple, cast

from services.activities.programme.domain.records import Activity
from services.activities.programme.store.search import text_conditions
from shared.storage.mongo import Db, Document

_FIELDS = ("title", "status", "address", "starts_at", "organisation_path", "person_in_charge_id")
_STATUSES = ["draft", "published", "cancelled", "ended", "closed"]


class FoundActivities(NamedTuple):
    activities: list[Activity]
    is_partial: bool  # older activities were not searched


def find_activities(
    database: Db,
    words: Sequence[str],
    *,
    volunteer_id: str,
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
    matching = {"$or": [condition for word in words for condition in text_conditions(word)]}
    upcoming: Document = {"status": "published", "ends_at": {"$gt": now}}
    activities = list(rows.find(upcoming | matching, _FIELDS).sort("starts_at").limit(limit))
    oldest = None
    if len(activities) < limit:
        managed: list[Document] = [
            {"person_in_charge_id": volunteer_id},
            *({"organisation_path": {"$regex": f"^{re.escape(path)}"}} for path in paths),
        ]
        # Naming every status lets the index on status and start deliver the order.
        others: Document = {"status": {"$in": _STATUSES}, "$nor": [upcoming], "$or": managed}
        if depth:
            row = rows.find_one(others, ["starts_at"], sort=[("starts_at", -1)], skip=depth)
            if oldest := row and row.get("starts_at"):
                others["starts_at"] = {"$not": {"$lte": oldest}}  # a draft may have no start
        latest = rows.find({"$and": [others, matching]}, _FIELDS)
        activities += latest.sort("starts_at", -1).limit(limit - len(activities))
    return FoundActivities(cast(list[Activity], activities), bool(oldest))
