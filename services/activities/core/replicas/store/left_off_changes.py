"""Find the people whose digests a change to other records may affect."""

from collections import defaultdict
from collections.abc import Sequence

from shared.replicas.left_off_names import COLLECTION
from shared.storage.change_stream import RecordChange
from shared.storage.mongo import Db

# Records that name one volunteer. An attendance ends her being unconfirmed.
_LINKS = {
    "attendance_marks": ["volunteer_id", "kind"],
    "duty_entries": ["volunteer_id", "duty_id"],
    "invitations": ["volunteer_id", "activity_id"],
    "remembered_names": ["volunteer_id", "name"],
    "sign_ups": ["volunteer_id", "activity_id", "intervals"],
}
SOURCES = {
    COLLECTION: ["choice"],
    "people": [
        *("name", "known_names", "phone", "known_phones", "organisation_path"),
        *("merged_ids", "merge_chain", "listed", "unclaimed", "stated_age", "roles"),
    ],
    "activities": ["duty_id"],  # a new day of a duty concerns everybody who is planned for it
    **_LINKS,
}


def list_affected_ids(database: Db, changes: Sequence[RecordChange]) -> set[str]:
    """Return the volunteers whom these changes of the ``SOURCES`` concern, left off or not."""
    changed = defaultdict(list)
    for change in changes:
        changed[change.collection].append(change.record_id)
    ids = {*changed[COLLECTION], *changed["people"]}
    for name in filter(changed.get, _LINKS):
        ids.update(database[name].distinct("volunteer_id", {"_id": {"$in": changed[name]}}))
    if changed["activities"]:
        duty_ids = database["activities"].distinct(
            "duty_id", {"_id": {"$in": changed["activities"]}}
        )
        ids.update(
            database["duty_entries"].distinct("volunteer_id", {"duty_id": {"$in": duty_ids}})
        )
    if any(map(_may_end_link, changes)):
        ids.update(database[COLLECTION].distinct("_id", {"has_links": True}))
    return ids


def _may_end_link(change: RecordChange) -> bool:
    """Return whether a record was deleted or given to another, and no longer says whose it was."""
    if change.collection in (COLLECTION, "people") or change.operation == "insert":
        return False
    return change.touches(["volunteer_id", "duty_id"])
