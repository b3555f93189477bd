"""The links from visit pauses to the cases that they derive from.

The families feature declares the pauses and their indexes. Their contents are read only through
CaseRepository.

visit_pauses  ``person_ids``: the volunteer's accounts when the pause was ordered;
              ``_sources``: the cases whose exclusions also apply to the pause;
              ``_returns``: the returns of the volunteer that the desk was notified of
"""

from collections.abc import Collection, Sequence

from pymongo.client_session import ClientSession

from services.registers.core.case_forms.store.collections import HELP_REQUESTS, INCIDENTS, PAUSES
from shared.cases.context import Filter
from shared.storage.mongo import Db, Document

SOURCES = "_sources"
RETURNS = "_returns"
SOURCE_COLLECTIONS = (HELP_REQUESTS, INCIDENTS)
_EXCLUSION_FIELDS = ("at", "excluded_people", "excluded_organisations")
_LINK_FIELDS = (
    *("person_ids", "organisation_id", "organisation_path", "status", SOURCES, RETURNS),
    *_EXCLUSION_FIELDS,
)


class Pauses:
    """The unencrypted links of pauses."""

    def __init__(self, database: Db) -> None:
        self._database = database

    def list_unlocked(self, session: ClientSession | None = None) -> list[Document]:
        pauses = self._database[PAUSES]
        return pauses.find({"locked_at": None}, _LINK_FIELDS, session=session).to_list()

    def add_source(self, pause_ids: Sequence[str], case_id: str, session: ClientSession) -> None:
        self._database[PAUSES].update_many(
            {"_id": {"$in": pause_ids}}, {"$addToSet": {SOURCES: case_id}}, session=session
        )

    def source_ids(self, filters: Sequence[Filter]) -> list[str]:
        """Return the requests and incidents that match any of these filters."""
        return [
            key
            for name in SOURCE_COLLECTIONS
            for key in self._database[name].distinct("_id", {"$or": [*filters]})
        ]

    def source_exclusions(self, case_ids: Collection[str]) -> list[Document]:
        """Return the exclusions of these requests and incidents, also of destroyed ones."""
        query = {"_id": {"$in": [*case_ids]}}
        return [
            row
            for name in SOURCE_COLLECTIONS
            for row in self._database[name].find(query, _EXCLUSION_FIELDS)
        ]
