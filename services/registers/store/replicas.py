"""Replicas of the volunteers service's people, organisations and teams.

people         _id = volunteer_id, number, name, organisation_id, organisation_path, status,
               roles, birth_date, team_ids, revision
organisations  _id = organisation_id, name, level, code, parent_id, path, status, revision
teams          _id = team_id, name, organisation_id, organisation_path, leader_ids, status, revision
"""

from collections.abc import Sequence

from pymongo import ASCENDING, IndexModel

from services.registers.domain.refusals import NoOrganisation
from shared import copies
from shared.storage.mongo import Db, Document

_PERSON_FIELDS = (
    *("number", "name", "organisation_id", "organisation_path", "status", "roles"),
    *("birth_date", "team_ids"),
)
INDEXES = {
    "organisations": [*copies.INDEXES["organisations"], IndexModel("successor_id", name="merged")],
    "people": [IndexModel([(field, ASCENDING)], name=field) for field in ("number", "name")],
}


class Replicas(copies.Replicas):
    """The shared replicas, with the volunteer fields that this service needs."""

    missing = NoOrganisation

    def __init__(self, database: Db) -> None:
        super().__init__(database, people=_PERSON_FIELDS)

    def with_predecessors(self, organisation_ids: Sequence[str]) -> list[str]:
        """Add the organisations that were merged into these, directly or not."""
        ids, rows = [*organisation_ids], self.kept["organisations"].rows
        while merged := rows.distinct("_id", {"successor_id": {"$in": ids}, "_id": {"$nin": ids}}):
            ids += merged
        return ids

    def county_paths(self, limit: int) -> list[str]:
        query = {"level": "county", "status": "active"}
        return [row["path"] for row in self.kept["organisations"].rows.find(query, limit=limit)]

    def active_teams(self, paths: Sequence[str]) -> list[Document]:
        """Return the active teams of these subtrees, by name."""
        ids = [row["_id"] for row in self.within(paths)]
        query = {"organisation_id": {"$in": ids}, "status": "active"}
        return list(self.kept["teams"].rows.find(query).sort("name"))
