"""Batch queries for the full data export."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple, cast

from services.volunteers.core.organisations.store import tree
from services.volunteers.core.organisations.store.queries import WITHOUT_OUTBOX, within
from services.volunteers.core.people.store.indexes import SCOPED_INDEXES, UNLISTED
from services.volunteers.core.people.store.people import COLLECTION
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.teams import store as teams_store
from shared.storage import joint_reads
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.scans import scan
from shared.storage.subtrees import in_subtrees

_LISTED: Document = {"merged_into": None, "erased_at": None}


def iter_people(database: Db, organisation_id: str) -> Iterator[Volunteer]:
    """Yield everyone, including former volunteers, except merged and erased records."""
    query = {"ancestors": organisation_id, **_LISTED}
    return cast(Iterator[Volunteer], scan(database[COLLECTION], query, WITHOUT_OUTBOX))


class RecordCounts(NamedTuple):
    """The records of some organisations and of those below them."""

    organisations: int
    teams: int
    volunteers: int
    minutes: int


def count_records(database: Db, paths: Sequence[str]) -> RecordCounts:
    """Count active organisations and teams, and the people whom ``iter_people`` yields.

    Everyone is summed from an index, and then the few merged and erased records are subtracted.
    """

    def sum_people(query: Document, index: str) -> Document:
        sums = {"_id": None, "people": {"$sum": 1}, "minutes": {"$sum": "$service.minutes"}}
        stages: list[Document] = [{"$match": query}, {"$group": sums}]
        rows = aggregate_in_memory(database[COLLECTION], stages, hint=index)
        return rows[0] if rows else {"people": 0, "minutes": 0}

    scope = in_subtrees("organisation_path", paths)
    everyone = sum_people(within(paths), "hours")
    unlisted = sum_people(scope | UNLISTED, "unlisted")
    organisations, teams = joint_reads.read_together(
        database,
        [
            _count_active(tree.COLLECTION, in_subtrees("path", paths)),
            _count_active(teams_store.COLLECTION, scope),
        ],
    )
    return RecordCounts(
        organisations=sum(row["count"] for row in organisations),
        teams=sum(row["count"] for row in teams),
        volunteers=everyone["people"] - unlisted["people"],
        minutes=everyone["minutes"] - unlisted["minutes"],
    )


def _count_active(collection: str, scope: Document) -> joint_reads.Read:
    stages: list[Document] = [{"$match": scope | {"status": "active"}}, {"$count": "count"}]
    return joint_reads.Read(collection, stages)


def count_qualified(database: Db, paths: Sequence[str]) -> int:
    """Count the people with an attested or an earned qualification, reading nobody else."""
    people = database[COLLECTION]
    listed = in_subtrees("organisation_path", paths) | _LISTED
    attested = listed | {"qualifications": {"$gte": ""}}
    only_earned = listed | {
        "earned.name": {"$exists": True},
        "qualifications.0": {"$exists": False},
    }
    count = people.count_documents(attested, hint=SCOPED_INDEXES["qualifications"])
    return count + people.count_documents(only_earned, hint=SCOPED_INDEXES["earned.name"])


def has_volunteer_without_role(database: Db, paths: Sequence[str]) -> bool:
    query = in_subtrees("organisation_path", paths) | _LISTED | {"grants.0": {"$exists": False}}
    return database[COLLECTION].find_one(query, ["_id"]) is not None
