"""The indexes of care records, and the links from pauses to the cases that they derive from.

Their contents are read only through CaseRepository.

pairings      ``regrants``: the merges after which a coordinator confirmed the pairing;
              ``confirmed_ids``, ``declined_ids``: the decisions on a whole team's members
visit_pauses  ``person_ids``: the volunteer's accounts when the pause was ordered;
              ``_sources``: the cases whose exclusions also apply to the pause;
              ``_returns``: the returns of the volunteer that the desk was notified of
"""

from collections.abc import Collection, Sequence
from typing import TypedDict

from pymongo import IndexModel
from pymongo.client_session import ClientSession

from services.registers.core.case_forms.store.collections import HELP_REQUESTS, INCIDENTS, PAUSES
from shared.cases.context import Filter
from shared.cases.indexes import LONGEST_WAITING_FIRST, NEWEST_FIRST, case_indexes
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document

SOURCES = "_sources"
RETURNS = "_returns"
REGRANTS = "regrants"
CONFIRMED = "confirmed_ids"
DECLINED = "declined_ids"
WHOLE_TEAM: Filter = {
    "status": "open",
    "family_id": {"$ne": None},
    "team_id": {"$ne": None},
    "visitors.0": {"$exists": False},
}
"""The current pairings of a family with a team that name no visitors."""
SOURCE_COLLECTIONS = (HELP_REQUESTS, INCIDENTS)
HAS_EXCLUSIONS: Filter = {
    "$or": [
        {"excluded_people.person_id": {"$exists": True}},
        {"excluded_organisations.organisation_id": {"$exists": True}},
        {"has_keep_from": True},
    ]
}
_EXCLUSION_FIELDS = ("at", "excluded_people", "excluded_organisations")
_LINK_FIELDS = (
    *("person_ids", "organisation_id", "organisation_path", "status", SOURCES, RETURNS),
    *_EXCLUSION_FIELDS,
)


class Regrant(TypedDict):
    """A named visitor, and the kept profile that may use the pairing while the two are merged."""

    from_id: str
    to_id: str


def _indexes(*link_fields: str) -> list[IndexModel]:
    links = (IndexModel([(field, 1), *NEWEST_FIRST], name=field) for field in link_fields)
    return [*case_indexes("organisation_id"), *links]


INDEXES: Indexes = {
    "families": [
        *_indexes(),
        IndexModel([("organisation_id", 1), ("status", 1), *LONGEST_WAITING_FIRST], name="waiting"),
    ],
    "pairings": _indexes("family_id", "volunteer_id", "team_id", CONFIRMED, DECLINED),
    "visits": [
        *_indexes("family_id", "pairing_id", "volunteer_id"),
        IndexModel("day", name="unconfirmed", partialFilterExpression={"status": "ended"}),
    ],
    "gifts": [*_indexes("family_id"), IndexModel("_grant", name="grant", sparse=True)],
    "screenings": _indexes("volunteer_id"),
    "visit_pauses": _indexes("volunteer_id", "person_ids"),
}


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


def kept_by(organisation_ids: Sequence[str]) -> Document:
    """Return the filter for the records of exactly these organisations."""
    return {"organisation_id": {"$in": list(organisation_ids)}}


def given_since(family_id: str, day: str) -> Document:
    """Return the filter for the visits or gifts that a family has received since ``day``."""
    return {
        "family_id": family_id,
        "day": {"$gte": day},
        "status": {"$nin": ["void", "planned", "running"]},
    }
