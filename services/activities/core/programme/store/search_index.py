"""The ``search_entries`` collection: the index by which the office's search finds activities.

An entry has the activity's ``_id`` and ``COPIED`` fields, the ``pieces`` of its texts, its ``week``
and its ``scope``. It is kept apart from the activity, which every sign-up and check-in reads.
A duty has one entry, for the day that stands for it in lists.

*Pieces* are short substrings, such as 义诊 of 春季义诊; see search_pieces.py. ``week`` numbers the
week of the start. ``scope`` is the organisation's path with each id hashed to three characters.
"""

from base64 import urlsafe_b64encode
from collections.abc import Sequence
from functools import lru_cache
from hashlib import sha256
from itertools import islice

from pymongo import DeleteOne, IndexModel, ReplaceOne
from pymongo.client_session import ClientSession

from services.activities.core.programme.store.search_pieces import text_pieces
from shared.replicas.moves import outdated_paths
from shared.storage.format import Progress
from shared.storage.inventory import Located
from shared.storage.mongo import Db, Document
from shared.storage.scans import list_ids

COLLECTION = "search_entries"
COPIED = ("title", "address", "search", "status", "starts_at", "ends_at", "organisation_path")
SOURCE_FIELDS = frozenset((*COPIED, "is_folded"))
"""The fields of an activity on which its entry depends."""
LISTED: Document = {"is_folded": {"$ne": True}}
LOCATED = Located(COLLECTION, "custom")
INDEXES = {
    COLLECTION: [
        # Delivers the latest weeks first, and skips all other subtrees in one step for each week.
        IndexModel(["pieces", "week", "scope"], name="weeks"),
        IndexModel(
            ["pieces", "starts_at"],
            name="published",
            partialFilterExpression={"status": "published"},
        ),
        IndexModel("organisation_path", name="moves"),
    ],
    "activities": [IndexModel(["person_in_charge_id", "organisation_path"], name="in_charge")],
}
_BATCH_SIZE = 200
_cached_pieces = lru_cache(maxsize=32)(text_pieces)  # the dates of a series share their texts


def scope_of(path: str) -> str:
    """Shorten a path, which the index repeats for each piece. Two paths may share the result."""
    return "/".join(
        key and urlsafe_b64encode(sha256(key.encode()).digest())[:3].decode()
        for key in path.split("/")
    )


def build_entry(activity: Document) -> Document:
    texts = (activity["title"], activity.get("address") or "", *activity.get("search", ()))
    start = activity.get("starts_at")
    return {
        **{name: activity.get(name) for name in ("_id", *COPIED)},
        "week": start.toordinal() // 7 if start else 0,
        "scope": scope_of(activity["organisation_path"]),
        "pieces": _cached_pieces(texts),
    }


def reindex(database: Db, ids: Sequence[str], session: ClientSession | None = None) -> None:
    """Make the entries of these activities equal to what is stored."""
    if not ids:
        return
    rows = database["activities"].find({"_id": {"$in": ids}, **LISTED}, COPIED, session=session)
    entries = {row["_id"]: build_entry(row) for row in rows}
    writes: list[ReplaceOne[Document] | DeleteOne] = [
        *(ReplaceOne({"_id": key}, entry, upsert=True) for key, entry in entries.items()),
        *(DeleteOne({"_id": key}) for key in ids if key not in entries),
    ]
    database[COLLECTION].bulk_write(writes, session=session)


def index_missing(database: Db, progress: Progress = lambda _done, _total: None) -> None:
    """Add the entries that are missing, while nobody edits. A rerun resumes."""
    indexed = set(list_ids(database[COLLECTION], {}))
    ids = [key for key in list_ids(database["activities"], LISTED) if key not in indexed]
    for start in range(0, len(ids), _BATCH_SIZE):
        reindex(database, ids[start : start + _BATCH_SIZE])
        progress(min(start + _BATCH_SIZE, len(ids)), len(ids))


def move_entries(database: Db) -> int:
    """Follow organisations that moved or merged, and return the number of changed entries."""
    entries = database[COLLECTION]
    changed = 0
    for _, stored, current in outdated_paths(database, [LOCATED]):
        outdated = {"organisation_path": stored}
        update = {"$set": {"organisation_path": current, "scope": scope_of(current)}}
        remaining = iter(list_ids(entries, outdated))
        while ids := list(islice(remaining, _BATCH_SIZE)):
            changed += entries.update_many({"_id": {"$in": ids}, **outdated}, update).modified_count
    return changed
