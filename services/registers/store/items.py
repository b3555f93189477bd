"""Read the titles of projects for the work report."""

from collections.abc import Iterable

from pymongo import ASCENDING

from services.registers.domain.figures import Period
from shared.storage.mongo import Db, Document


class Items:
    """Queries for the _id and title of an organisation's own projects."""

    def __init__(self, database: Db) -> None:
        self._projects = database["projects"]

    def projects(self, organisation_id: str, period: Period) -> Iterable[Document]:
        """List the projects that overlap the period."""
        query = {
            "organisation_id": organisation_id,
            "status": {"$ne": "void"},
            "starts": {"$lte": period.last},
            "ends": {"$gte": period.first},
        }
        return self._projects.find(query, {"title": 1}).sort("starts", ASCENDING)
