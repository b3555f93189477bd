"""Queries for the volunteers, teams and sub-organisations that a merger hands over."""

from typing import Any

from pymongo.client_session import ClientSession

from services.volunteers.core.organisations.store.queries import WITHOUT_OUTBOX
from shared.storage.mongo import Db

_OWNER_FIELDS = {
    "people": "organisation_id",
    "teams": "organisation_id",
    "organisations": "parent_id",
}


class MergerQueries:
    """Unindexed queries, which run only when a merger is recorded or revoked."""

    def __init__(self, database: Db) -> None:
        self._database = database

    def candidates(
        self, collection: str, organisation_id: str, session: ClientSession | None = None
    ) -> list[Any]:
        """List the organisation's own records and all that earlier mergers handed over."""
        query = {"$or": [{_OWNER_FIELDS[collection]: organisation_id}, {"handover": {"$ne": None}}]}
        return list(self._database[collection].find(query, WITHOUT_OUTBOX, session=session))

    def names_in(
        self, collection: str, owner_id: str | None, session: ClientSession | None = None
    ) -> list[str]:
        """List the names of an organisation's active teams or sub-organisations."""
        query = {_OWNER_FIELDS[collection]: owner_id, "status": "active"}
        return self._database[collection].distinct("name", query, session=session)

    def is_code_taken(self, code: str, session: ClientSession) -> bool:
        query = {"code": code, "status": "active"}
        return self._database["organisations"].find_one(query, session=session) is not None
