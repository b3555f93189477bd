"""Delete documents when they expire.

A worker's job does this, because MongoDB's TTL indexes would also follow a wrong clock.
"""

from datetime import datetime, timedelta

from pymongo import IndexModel

from shared.storage.indexes import Indexes
from shared.storage.mongo import Db
from shared.storage.writes import delete_in_batches

_LONGEST_SECONDS = 1000 * 365 * 24 * 3600  # keeps the cut-off within Python's dates


class ExpiryIndex(IndexModel):
    """An index on a time field. A document is deleted ``seconds`` after that time."""

    __slots__ = ("field", "lifetime")

    def __init__(self, field: str, seconds: int = 0, *, name: str = "") -> None:
        super().__init__(field, name=name or f"{field}_1")
        self.field = field
        self.lifetime = timedelta(seconds=min(seconds, _LONGEST_SECONDS))


def delete_expired(database: Db, indexes: Indexes, now: datetime) -> None:
    """Delete the documents that have expired according to a declared ``ExpiryIndex``."""
    for collection, models in indexes.items():
        for index in (model for model in models if isinstance(model, ExpiryIndex)):
            delete_in_batches(database[collection], {index.field: {"$lte": now - index.lifetime}})
