"""The ``honours`` collection: text for the honours register, which fact rows do not hold.

_id = honour_id, title, unit (the awarding body)
"""

from collections.abc import Iterable, Mapping

from pymongo import ReplaceOne

from shared.storage.mongo import Db, Document


class Honours:
    """Honour titles and awarding bodies. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database["honours"]

    def save_many(self, awarded: Iterable[Mapping[str, str]]) -> None:
        """Store the honours from event data. These fields never change."""
        writes = [
            ReplaceOne(
                {"_id": honour["honour_id"]},
                {"title": honour["title"], "unit": honour["unit"]},
                upsert=True,
            )
            for honour in awarded
        ]
        if writes:
            self._rows.bulk_write(writes, ordered=False)

    def get_many(self, keys: Iterable[str]) -> dict[str, Document]:
        return {row["_id"]: row for row in self._rows.find({"_id": {"$in": [*keys]}})}
