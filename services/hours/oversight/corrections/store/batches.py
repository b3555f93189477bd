"""The ``back_entry_batches`` collection. A batch's lines are back-entries with its ``batch_id``."""

from collections.abc import Iterable, Sequence
from typing import cast

from bson import ObjectId
from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.hours.oversight.corrections.domain.records import Batch
from services.hours.oversight.corrections.domain.refusals import NoSuchBackEntry
from shared.storage import paging
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, OutboxEntry, outbox_index
from shared.storage.repeats import push_command_id
from shared.storage.subtrees import in_subtrees

BATCHES = "back_entry_batches"
IS_WAITING = {"waiting.count": {"$gte": 0}}  # a correction of only a shift's times has no lines
_ORDER = paging.by_time("filed_at", DESCENDING)
INDEXES = [
    IndexModel([("organisation_path", ASCENDING), *_ORDER.sort], name="organisation"),
    IndexModel([("photos.file_id", ASCENDING)], name="photos"),
    outbox_index(),
]
_PROJECTION = {FIELD: 0}


class Batches:
    """Repository of batches."""

    def __init__(self, database: Db) -> None:
        self._rows = cast("Collection[Batch]", database[BATCHES])

    def find(self, key: str, session: ClientSession | None = None) -> Batch | None:
        return self._rows.find_one({"_id": key}, _PROJECTION, session=session)

    def get(self, key: str, session: ClientSession | None = None) -> Batch:
        """Return the batch. Raises NoSuchBackEntry."""
        batch = self.find(key, session)
        if batch is None:
            raise NoSuchBackEntry
        return batch

    def list_with_photo(
        self, file_id: ObjectId, session: ClientSession | None = None
    ) -> list[Batch]:
        """Return the batches that have this file among their photos."""
        rows = self._rows.find({"photos.file_id": file_id}, _PROJECTION, session=session)
        return list(rows)

    def add(self, batch: Batch, session: ClientSession) -> None:
        self._rows.insert_one(batch.copy(), session=session)

    def list_correction_ids(
        self, batch_ids: Iterable[str], session: ClientSession | None
    ) -> set[str]:
        """Return those of the batches that correct past shifts."""
        query = {"_id": {"$in": list(batch_ids)}, "moved_shifts": {"$exists": True}}
        return set(self._rows.distinct("_id", query, session=session))

    def save(self, key: str, changes: Batch, event: OutboxEntry, session: ClientSession) -> None:
        """Store ``changes`` with their event and the current command id."""
        update = {"$set": changes, "$push": {FIELD: event, **push_command_id()}}
        self._rows.update_one({"_id": key}, update, session=session)

    def relink_proof(
        self, file_id: ObjectId, old_file_id: ObjectId, session: ClientSession
    ) -> None:
        """Point the batches that use ``old_file_id`` to another file with the same content."""
        self._rows.update_many(
            {"photos.file_id": old_file_id},
            {"$set": {"photos.$.file_id": file_id}},
            session=session,
        )

    def list_page(
        self, paths: Sequence[str], status: str | None, cursor: str | None, limit: int
    ) -> paging.Page[Batch]:
        """Return a page of batches, newest first. A batch is "filed" while any line waits."""
        query = in_subtrees("organisation_path", paths)
        if status == "filed":
            query |= IS_WAITING
        elif status:
            query |= {"status": status}
        return _ORDER.find(self._rows, query, cursor, limit, _PROJECTION)
