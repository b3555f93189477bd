"""Visit each matching record once, however long that takes and whatever changes meanwhile."""

from collections.abc import Iterator, Mapping
from typing import Any, TypeVar

from pymongo.collection import Collection

from shared.storage.mongo import Document

Row = TypeVar("Row", bound=Mapping[str, Any])
_BATCH_SIZE = 500


def list_ids(
    rows: Collection[Row], query: Document, order_by: str | None = None, hint: str | None = None
) -> list[str]:
    """Return the ids of the records that match at one moment."""
    sort = [(order_by, 1)] if order_by else None
    return [row["_id"] for row in rows.find(query, {"_id": 1}, sort=sort, hint=hint)]


def scan(
    rows: Collection[Row],
    query: Document,
    projection: Mapping[str, Any] | None = None,
    *,
    order_by: str | None = None,
    hint: str | None = None,
) -> Iterator[Row]:
    """Yield the records that match at the start, in the order that they have then.

    No cursor stays open. Records are loaded in batches, without those that no longer match.
    """
    ids = list_ids(rows, query, order_by, hint)
    for start in range(0, len(ids), _BATCH_SIZE):
        batch = ids[start : start + _BATCH_SIZE]
        matching = {"$and": [{"_id": {"$in": batch}}, query]}
        cursor = rows.find(matching, projection, hint="_id_", batch_size=len(batch) + 1)
        by_id = {row["_id"]: row for row in cursor}
        yield from (by_id[key] for key in batch if key in by_id)
