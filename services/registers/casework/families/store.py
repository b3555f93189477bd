"""The indexes and filters of care records.

Their contents are read only through CaseRepository.

pairings      ``regrants``: the merges after which a coordinator confirmed the pairing;
              ``confirmed_ids``, ``declined_ids``: the decisions on a whole team's members;
              ``suspended_ids``: the named visitors who have lost a staff role since
visit_pauses  see rights_desk/store/pauses.py
"""

from collections.abc import Sequence
from typing import TypedDict

from pymongo import IndexModel
from pymongo.client_session import ClientSession

from shared.cases.context import Filter
from shared.cases.indexes import LONGEST_WAITING_FIRST, NEWEST_FIRST, case_indexes
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document

REGRANTS = "regrants"
CONFIRMED = "confirmed_ids"
DECLINED = "declined_ids"
SUSPENDED = "suspended_ids"
WHOLE_TEAM: Filter = {
    "status": "open",
    "family_id": {"$ne": None},
    "team_id": {"$ne": None},
    "visitors.0": {"$exists": False},
}
"""The current pairings of a family with a team that name no visitors."""
HAS_EXCLUSIONS: Filter = {
    "$or": [
        {"excluded_people.person_id": {"$exists": True}},
        {"excluded_organisations.organisation_id": {"$exists": True}},
        {"has_keep_from": True},
    ]
}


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
    "pairings": [
        *_indexes("family_id", "volunteer_id", "team_id", CONFIRMED, DECLINED),
        IndexModel(SUSPENDED, name="suspended", sparse=True),
    ],
    "visits": [
        *_indexes("family_id", "pairing_id", "volunteer_id"),
        IndexModel("day", name="unconfirmed", partialFilterExpression={"status": "ended"}),
    ],
    "gifts": [*_indexes("family_id"), IndexModel("_grant", name="grant", sparse=True)],
    "screenings": _indexes("volunteer_id"),
    "visit_pauses": _indexes("volunteer_id", "person_ids"),
}


def held_by(volunteer_id: str) -> Filter:
    """Return the filter for the current pairings that were granted to this profile in person."""
    fields = ("volunteer_id", "visitors.volunteer_id", f"{REGRANTS}.to_id", CONFIRMED)
    return {"status": "open", "$or": [{name: volunteer_id} for name in fields]}


def suspension_changes(pairing: Document, volunteer_id: str) -> Document:
    """Return the values that suspend a visitor. A whole team's member waits like a newcomer."""
    if volunteer_id in pairing.get(CONFIRMED, ()):
        return {CONFIRMED: [key for key in pairing[CONFIRMED] if key != volunteer_id]}
    return {SUSPENDED: sorted({*pairing.get(SUSPENDED, ()), volunteer_id})}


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


def list_visit_days(database: Db, pairing_id: str, session: ClientSession | None) -> list[Document]:
    """Return only the number and day of a pairing's visits, which are not confidential."""
    query = {"pairing_id": pairing_id, "status": {"$ne": "void"}, "day": {"$type": "string"}}
    return database["visits"].find(query, ["number", "day"], session=session).to_list()
