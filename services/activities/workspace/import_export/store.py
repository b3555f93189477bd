"""Read activities in bulk, for the import and the full data export."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from typing import cast

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store import activities
from services.activities.core.sign_ups.store import sign_ups
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.scans import scan
from shared.storage.subtrees import in_subtrees

Attendees = Counter[tuple[str, str]]
"""By shift id and role id."""


def iter_activities(database: Db, path: str) -> Iterator[Activity]:
    """Yield the dated activities that are not void, earliest first."""
    query = {
        **in_subtrees("organisation_path", [path]),
        "voided": None,
        "starts_at": {"$ne": None},
    }
    rows = scan(database[activities.COLLECTION], query, {"outbox": 0}, order_by="starts_at")
    return cast(Iterator[Activity], rows)


def count_activities(database: Db, paths: Sequence[str]) -> int:
    """Count the dated activities that are not void, from the index alone."""
    query = in_subtrees("organisation_path", paths)
    query |= {"starts_at": {"$ne": None}, "voided.status": None}
    return database[activities.COLLECTION].count_documents(query, hint=activities.BY_ORGANISATION)


def index_imported(database: Db) -> dict[str, list[str]]:
    """Return the ids of all imported activities by the key in their list."""
    ids = defaultdict(list)
    query = {"imported": {"$ne": None}, "import_undone": {"$ne": True}}
    for row in database[activities.COLLECTION].find(query, ["imported.key"]):
        ids[row["imported"].get("key", row["_id"])].append(row["_id"])
    return ids


def find_registered(database: Db, row: Activity, job: Document) -> str | None:
    """Return the id of the stored activity that a row of our own activity register stands for.

    The register has neither ids nor times, so its row is matched by title, host and day.
    """
    # Releases up to 0.6 ignored the register's host, and used the selected organisation.
    hosts = [
        {"organisation_path": row["organisation_path"]},
        {"organisation_path": job["organisation_path"], "imported.key": row["imported"]["key"]},
    ]
    query = {
        "$or": hosts,
        "title": row["title"],
        "starts_at": {"$lt": row["ends_at"]},
        "ends_at": {"$gt": row["starts_at"]},
        "held_in": row["held_in"][0] if "held_in" in row else None,
        "status": {"$ne": "draft"},
        "voided": None,
        "imported.job_id": {"$ne": job["_id"]},
    }
    stored = database[activities.COLLECTION].find_one(query, ["_id"])
    return stored["_id"] if stored else None


def list_undone_ids(database: Db) -> set[str]:
    """Return the ids that the voided activities of undone imports still hold."""
    return set(database[activities.COLLECTION].distinct("_id", {"import_undone": True}))


def count_attendees(database: Db, activity_ids: list[str]) -> Attendees:
    """Count the people with a valid attendance."""
    query = {"activity_id": {"$in": activity_ids}, "intervals.void": False}
    by_role = {"_id": ["$shift_id", "$role_id"], "count": {"$sum": 1}}
    groups = aggregate_in_memory(
        database[sign_ups.COLLECTION], [{"$match": query}, {"$group": by_role}]
    )
    return Counter({tuple(group["_id"]): group["count"] for group in groups})
