"""Batch queries for the full data export."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple, cast

from services.volunteers.organisations.store import tree
from services.volunteers.organisations.store.queries import WITHOUT_OUTBOX
from services.volunteers.people.store.people import COLLECTION
from services.volunteers.records.domain.types import Volunteer
from services.volunteers.teams import store as teams_store
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.scans import scan
from shared.storage.subtrees import in_subtrees


def iter_people(database: Db, organisation_id: str) -> Iterator[Volunteer]:
    """Yield everyone, including former volunteers, except merged and erased records."""
    query = {"ancestors": organisation_id, "merged_into": None, "erased_at": None}
    return cast(Iterator[Volunteer], scan(database[COLLECTION], query, WITHOUT_OUTBOX))


class RecordCounts(NamedTuple):
    """The records of some organisations and of those below them."""

    organisations: int
    teams: int
    volunteers: int = 0
    staff: int = 0
    """The volunteers who hold a role."""
    qualified: int = 0
    minutes: int = 0


def count_records(database: Db, paths: Sequence[str]) -> RecordCounts:
    """Count active organisations and teams, and the people whom ``iter_people`` yields."""

    def count_filled(*fields: str) -> Document:
        sizes = [{"$size": {"$ifNull": [f"${field}", []]}} for field in fields]
        return {"$sum": {"$min": [1, {"$add": sizes}]}}

    scope = in_subtrees("organisation_path", paths)
    group = {
        "_id": None,
        "volunteers": {"$sum": 1},
        "staff": count_filled("grants"),
        "qualified": count_filled("qualifications", "earned"),
        "minutes": {"$sum": "$service.minutes"},
    }
    stages: list[Document] = [
        {"$match": scope | {"merged_into": None, "erased_at": None}},
        {"$group": group},
        {"$project": {"_id": 0}},
    ]
    people: Document = next(iter(aggregate_in_memory(database[COLLECTION], stages)), {})
    active: Document = {"status": "active"}
    return RecordCounts(
        database[tree.COLLECTION].count_documents(in_subtrees("path", paths) | active),
        database[teams_store.COLLECTION].count_documents(scope | active),
        **people,
    )
