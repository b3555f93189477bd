"""Batch look-ups of the activity, volunteer and organisation details printed on certificates.

A replica is this service's local copy of another service's record.
"""

from collections.abc import Iterable

from shared.storage.mongo import Db, Document

_ACTIVITY = {"address": 1, "person_in_charge_id": 1}
_ORGANISATION = {"name": 1, "path": 1, "status": 1}


class Names:
    """Replica look-ups, one round trip each. Unknown ids are omitted."""

    def __init__(self, database: Db) -> None:
        self._database = database

    def activities(self, ids: Iterable[str]) -> dict[str, Document]:
        """Return {_id, address, person_in_charge_id} by id."""
        return self._find_by_ids("activities", ids, _ACTIVITY)

    def people(self, ids: Iterable[str]) -> dict[str, Document]:
        """Return {_id, name} by id."""
        return self._find_by_ids("people", ids, {"name": 1})

    def organisations(self, ids: Iterable[str]) -> dict[str, Document]:
        """Return {_id, name, path, status} by id."""
        return self._find_by_ids("organisations", ids, _ORGANISATION)

    def _find_by_ids(
        self, collection: str, ids: Iterable[str], fields: Document
    ) -> dict[str, Document]:
        rows = self._database[collection].find({"_id": {"$in": list(set(ids))}}, fields)
        return {row["_id"]: row for row in rows}
