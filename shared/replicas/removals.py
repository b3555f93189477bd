"""The organisations and teams that the undo of their import has deleted.

removals  _id "<replica>/<record id>", record_id, revision, path

The replica loses its row. The revision stays here, so that no late or replayed event brings the
row back; only a higher one does, when the record itself was brought back.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from pymongo import DeleteOne, UpdateOne
from pymongo.client_session import ClientSession

from shared.storage.mongo import Db, Document

COLLECTION = "removals"


def record_removal(
    database: Db, collection: str, ids: Sequence[str], session: ClientSession
) -> None:
    """Note the removal in the records' own service, which must give no new record their ids."""
    writes = [
        UpdateOne({"_id": f"{collection}/{key}"}, {"$set": {"record_id": key}}, upsert=True)
        for key in ids
    ]
    database[COLLECTION].bulk_write(writes, session=session)


def follow_removals(
    database: Db, replica: str, key: str, states: Sequence[Mapping[str, Any]]
) -> None:
    """Delete the rows of removed records, after ``states`` have been stored. Safe to rerun."""
    writes = [
        UpdateOne(
            {"_id": f"{replica}/{state[key]}"},
            {
                "$set": {"record_id": state[key], "path": state.get("path")},
                "$max": {"revision": state["revision"]},
            },
            upsert=True,
        )
        for state in states
        if state.get("undone")
    ]
    if writes:
        database[COLLECTION].bulk_write(writes)
    removed = _find_removals(database, replica, (state[key] for state in states))
    deletions = [
        DeleteOne({"_id": record_id, "revision": {"$lte": removal["revision"]}})
        for record_id, removal in removed.items()
    ]
    if deletions:
        database[replica].bulk_write(deletions)


def find_known(database: Db, replica: str, ids: Sequence[str]) -> dict[str, Document]:
    """Return the revision and any path of each record that is replicated or was removed."""
    rows = database[replica].find({"_id": {"$in": [*ids]}}, ["revision", "path"])
    return _find_removals(database, replica, ids) | {row["_id"]: row for row in rows}


def list_removed(database: Db, replica: str, ids: Iterable[str]) -> set[str]:
    removed = set(_find_removals(database, replica, ids))
    if not removed:
        return removed
    return removed - set(database[replica].distinct("_id", {"_id": {"$in": [*removed]}}))


def _find_removals(database: Db, replica: str, ids: Iterable[str]) -> dict[str, Document]:
    rows = database[COLLECTION].find({"_id": {"$in": [f"{replica}/{key}" for key in ids]}})
    return {row["record_id"]: row for row in rows}
