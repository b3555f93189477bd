"""Read activities in bulk, for the import and the full data export."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import cast

from services.activities.programme.domain.records import Activity
from services.activities.programme.store import activities
from services.activities.sign_ups.store import sign_ups
from shared.storage.mongo import Db
from shared.storage.scans import scan
from shared.storage.subtrees import in_subtrees


def iter_activities(database: Db, path: str) -> Iterator[Activity]:
    """Yield the dated activities that are not void, earliest first."""
    query = {
        **in_subtrees("organisation_path", [path]),
        "voided": None,
        "starts_at": {"$ne": None},
    }
    rows = scan(database[activities.COLLECTION], query, {"outbox": 0}, order_by="starts_at")
    return cast(Iterator[Activity], rows)


def index_imported(database: Db) -> dict[str, list[str]]:
    """Return the ids of all imported activities by the key in their list."""
    ids = defaultdict(list)
    for row in database[activities.COLLECTION].find({"imported": {"$ne": None}}, ["imported.key"]):
        ids[row["imported"].get("key", row["_id"])].append(row["_id"])
    return ids


def count_attendees(database: Db, activity_id: str) -> Counter[tuple[str, str]]:
    """Count the people with a valid attendance, by shift id and role id."""
    query = {"activity_id": activity_id, "intervals.void": False}
    rows = database[sign_ups.COLLECTION].find(query, ["shift_id", "role_id"])
    return Counter((row["shift_id"], row["role_id"]) for row in rows)
