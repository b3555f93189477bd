"""Idempotent bulk insert and batched delete."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from pymongo.collection import Collection
from pymongo.errors import BulkWriteError

from shared.storage.faults import DUPLICATE
from shared.storage.mongo import Document


def insert_new(collection: Collection[Document], documents: Sequence[Document]) -> None:
    """Insert the documents whose ``_id`` does not exist yet, in one round trip."""
    if not documents:
        return
    with ignoring_duplicates():
        collection.insert_many(documents, ordered=False)


@contextmanager
def ignoring_duplicates() -> Iterator[None]:
    """Suppress the error of an unordered bulk write whose only faults are duplicate keys."""
    try:
        yield
    except BulkWriteError as error:
        faults = error.details["writeErrors"] + error.details["writeConcernErrors"]
        if any(fault["code"] != DUPLICATE for fault in faults):
            raise


def delete_in_batches(
    collection: Collection[Document], query: Document, batch_size: int = 1000
) -> int:
    """Delete matching documents in batches, so as not to block other operations."""
    deleted = 0
    while ids := [row["_id"] for row in collection.find(query, {"_id": 1}, limit=batch_size)]:
        deleted += collection.delete_many({"$and": [{"_id": {"$in": ids}}, query]}).deleted_count
    return deleted
