"""Batch queries on the ``people`` collection, used by the volunteer import."""

from collections.abc import Iterable, Sequence
from typing import cast

from services.volunteers.domain.records import Volunteer
from services.volunteers.domain.unverified import UNVERIFIED
from services.volunteers.store.people import COLLECTION
from shared.storage.mongo import Db

_MATCHED_FIELDS = ("name", "number", "sex", "birth_date", "phone", "by_name_only")


class ImportLookups:
    """Batch lookups for detecting duplicates in an import. Only the compared fields are loaded."""

    def __init__(self, database: Db) -> None:
        self._people = database[COLLECTION]

    def imported(self, keys: Sequence[str]) -> set[str]:
        """Return the external keys that have already been imported."""
        query = {"imported.key": {"$in": list(keys)}}
        return {row["imported"]["key"] for row in self._people.find(query, {"imported": 1})}

    def holders(self, keys: Sequence[str]) -> dict[str, Volunteer]:
        """Map document indexes and other systems' ids to the people who hold them."""
        fields = ("identity.indexes", "imported.key")
        query = {"$or": [{field: {"$in": list(keys)}} for field in fields]}
        return {
            key: cast(Volunteer, row)
            for row in self._people.find(query, [*fields, *_MATCHED_FIELDS])
            for key in (*row["identity"]["indexes"], *row.get("imported", {}).values())
        }

    def entered_by_name(self, organisation_id: str) -> list[Volunteer]:
        """List the people of a subtree who were entered on site and still lack a document."""
        query = {"identity.kind": UNVERIFIED, "status": "active", "ancestors": organisation_id}
        rows = self._people.find({**query, "by_name_only": True}, _MATCHED_FIELDS)
        return cast(list[Volunteer], list(rows))

    def phone_counts(self, phones: Iterable[str]) -> dict[str, int]:
        """Count the accounts per phone number, excluding volunteers who have left."""
        query = {"phone": {"$in": list(phones)}, "status": {"$ne": "left"}}
        count = {"_id": "$phone", "count": {"$sum": 1}}
        rows = self._people.aggregate([{"$match": query}, {"$group": count}])
        return {row["_id"]: row["count"] for row in rows}

    def numbers_taken(self, numbers: Sequence[str]) -> set[str]:
        """Return the volunteer numbers that are already in use."""
        rows = self._people.find({"number": {"$in": list(numbers)}}, {"number": 1})
        return {row["number"] for row in rows}
