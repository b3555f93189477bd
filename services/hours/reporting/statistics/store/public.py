"""Aggregate queries for public statistics, containing no personal data."""

from collections.abc import Sequence

from pymongo import ASCENDING

from services.hours.benefits.recognition.store import HONOURS, valid_query
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document


class Figures:
    """Counts of volunteers, teams and honours. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._people = database["people"]
        self._teams = database["teams"]
        self._honours = database[HONOURS]

    def count_volunteers(self) -> int:
        """Count active volunteers."""
        return self._people.count_documents({"status": "active"})

    def count_teams(self) -> int:
        return self._teams.count_documents({"status": "active"})

    def first_teams(self, limit: int) -> list[Document]:
        """Return the name and organisation of the first active teams, sorted by name."""
        rows = self._teams.find({"status": "active"}, {"name": 1, "organisation_id": 1})
        return list(rows.sort([("name", ASCENDING), ("_id", ASCENDING)]).limit(limit))

    def honours(self, organisation_ids: Sequence[str], first: str, last: str) -> list[Document]:
        """Count the recipients of each unrevoked honour between two local dates.

        Returns {_id: {title, unit}, people}, most frequent first.
        """
        group: Document = {
            "_id": {"title": "$title", "unit": "$unit"},
            "people": {"$addToSet": "$volunteer_id"},
        }
        pipeline: list[Document] = [
            {"$match": valid_query(organisation_ids, first, last)},
            {"$group": group},
            {"$project": {"people": {"$size": "$people"}}},
            {"$sort": {"people": -1, "_id": 1}},
        ]
        return aggregate_in_memory(self._honours, pipeline)
