"""Find the organisations that use this service's optional features: kiosks and annual archives.

The office menu lists such a feature (an *area*) once an organisation has a record of it. A job
passes the result of ``find_users`` to shared/replicas/usage.py, which publishes it, because every
service renders the menu. The result affects only where a link appears, never access.

Two further areas choose the main button of Today, by how an office adds most of its activities.
"""

from collections import Counter, defaultdict
from datetime import datetime, timedelta

from shared.replicas.usage import TREE_SOURCES, Users
from shared.storage.mongo import Db, Document

SOURCES = {
    **TREE_SOURCES,
    "kiosks": ["place_id"],
    "cases": ["organisation_id"],
    "archives": ["organisation_id"],
    "activities": ["status", "starts_at", "ends_at", "created_at", "series", "organisation_path"],
}
_RECENT = timedelta(days=60)
_AT_THE_START = timedelta(hours=1)


def find_users(database: Db, now: datetime) -> Users:
    """Return the ids of the organisations that use each area.

    For example: ``{"kiosks": [town_id], "archives": [county_id, town_id]}``.
    """
    # A kiosk counts for the organisation that runs its venue. The ``cases`` collection holds this
    # service's replicas of the venues.
    venue_ids = database["kiosks"].distinct("place_id")
    with_kiosks = database["cases"].distinct("organisation_id", {"_id": {"$in": venue_ids}})
    with_archives = database["archives"].distinct("organisation_id")
    habits = _find_habits(database, now)
    return {
        "kiosks": with_kiosks,
        "archives": with_archives,
        "mostly_publishes": [key for key, way in habits.items() if way == "publishes"],
        "mostly_starts_now": [key for key, way in habits.items() if way == "starts_now"],
    }


def _find_habits(database: Db, now: datetime) -> dict[str, str]:
    """Return how most recent activities in each organisation's subtree were added.

    An activity was logged if it was added after its end, and published if well before its start.
    """
    lead_time = {"$subtract": ["$starts_at", "$created_at"]}
    branches = [
        {"case": {"$gte": ["$created_at", "$ends_at"]}, "then": "logs"},
        {"case": {"$lte": [lead_time, _AT_THE_START.total_seconds() * 1000]}, "then": "starts_now"},
    ]
    way = {"$switch": {"branches": branches, "default": "publishes"}}
    recent = {
        "status": {"$in": ["published", "ended", "closed"]},
        "starts_at": {"$gt": now - _RECENT, "$lt": now + _RECENT},
        "series": None,  # the repeats of a duty or a series are not added one by one
    }
    pipeline: list[Document] = [
        {"$match": recent},
        {"$group": {"_id": {"path": "$organisation_path", "way": way}, "count": {"$sum": 1}}},
        {"$sort": {"_id.way": 1}},
    ]
    counts: dict[str, Counter[str]] = defaultdict(Counter)
    for row in database["activities"].aggregate(pipeline):
        for key in row["_id"]["path"].strip("/").split("/"):
            counts[key][row["_id"]["way"]] += row["count"]
    return {key: ways.most_common(1)[0][0] for key, ways in counts.items()}
