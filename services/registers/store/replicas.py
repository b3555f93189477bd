"""Replicas of the volunteers service's people, organisations and teams.

people         _id = volunteer_id, number, name, organisation_id, organisation_path, status,
               roles, revision
organisations  _id = organisation_id, name, level, code, parent_id, path, status, revision
teams          _id = team_id, name, organisation_id, organisation_path, leader_ids, status, revision
"""

from pymongo import ASCENDING, IndexModel

from services.registers.domain.refusals import NoOrganisation
from shared import copies
from shared.storage.mongo import Db

_PERSON_FIELDS = ("number", "name", "organisation_id", "organisation_path", "status", "roles")
INDEXES = {
    **copies.INDEXES,
    "people": [IndexModel([(field, ASCENDING)], name=field) for field in ("number", "name")],
}


class Replicas(copies.Replicas):
    """The shared replicas, with the volunteer fields that this service needs."""

    missing = NoOrganisation

    def __init__(self, database: Db) -> None:
        super().__init__(database, people=_PERSON_FIELDS)
