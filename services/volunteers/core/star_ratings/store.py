"""The ``star_awards`` collection: the highest star that the hours service announced, by profile.

It matters only where stars are awarded on application. Elsewhere the hours alone decide.
"""

from collections.abc import Iterable, Mapping

from pymongo import UpdateOne

from shared.storage.mongo import Db

COLLECTION = "star_awards"


class StarAwards:
    """Repository of {_id: volunteer id, star}."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def save(self, awards: Iterable[tuple[str, int]]) -> None:
        """Store (volunteer id, star) pairs. The highest star wins, whatever their order."""
        writes = [
            UpdateOne({"_id": key}, {"$max": {"star": star}}, upsert=True) for key, star in awards
        ]
        if writes:
            self._rows.bulk_write(writes, ordered=False)

    def get_many(self, volunteer_ids: Iterable[str]) -> Mapping[str, int]:
        rows = self._rows.find({"_id": {"$in": list(volunteer_ids)}})
        return {row["_id"]: row["star"] for row in rows}

    def list_ids(self, min_star: int) -> list[str]:
        return [row["_id"] for row in self._rows.find({"star": {"$gte": min_star}}, ["_id"])]
