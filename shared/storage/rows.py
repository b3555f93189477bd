"""Indexes and paging for timestamped records that are listed newest first.

Each record has ``_id``, ``at`` (its creation time) and optionally ``outbox`` and ``commands``.
Reads omit the outbox.
"""

from calendar import monthrange
from typing import Any

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.collection import Collection

from shared.storage import paging
from shared.storage.mongo import Document
from shared.storage.outbox import FIELD, outbox_index

_ORDER = paging.by_time("at", DESCENDING)
NEWEST_FIRST = _ORDER.sort
_WITHOUT_OUTBOX = {FIELD: 0}


def indexes_by(*fields: str, outbox: bool = False, **named: str) -> list[IndexModel]:
    """Return a newest-first index for each field, and optionally the outbox index.

    ``named`` maps index names to fields where the two differ.
    """
    names = {**dict(zip(fields, fields, strict=True)), **named}
    indexes = [
        IndexModel([(field, ASCENDING), *NEWEST_FIRST], name=name) for name, field in names.items()
    ]
    return [*indexes, outbox_index()] if outbox else indexes


def titled_index() -> IndexModel:
    """Return the newest-first index by organisation, in which a search can also compare titles."""
    return IndexModel(["organisation_id", *NEWEST_FIRST, "title"], name="organisation_id")


def unique_active_index() -> IndexModel:
    """Return the unique index on ``standing``, the uniqueness key of active records."""
    return IndexModel(
        [("standing", ASCENDING)],
        name="standing",
        unique=True,
        partialFilterExpression={"standing": {"$exists": True}},
    )


def page_newest(
    rows: Collection[Document], query: Document, cursor: str | None, limit: int
) -> dict[str, Any]:
    """Return {items, next_cursor}, newest first. Raises CursorInvalid."""
    items, next_cursor = _ORDER.find(rows, query, cursor, limit, _WITHOUT_OUTBOX)
    return {"items": items, "next_cursor": next_cursor}


def days_within(first: str, last: str) -> Document:
    """Match the days, and the bare months and years, that lie wholly within the two days.

    "2026" sorts just before "2026-01", and that just before "2026-01-01".
    """
    days: Document = {"$gte": first, "$lte": last}
    if first.endswith("-01"):
        days["$gte"] = first.removesuffix("-01").removesuffix("-01")
    # The year and month of ``last`` sort before it, so exclude those that it does not complete.
    if not last.endswith("-12-31"):
        year, month, day = map(int, last.split("-"))
        days["$nin"] = [last[:4], last[:7]] if day < monthrange(year, month)[1] else [last[:4]]
    return days
