"""Open the databases, and stream their records in key order for the consistency checks."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import groupby
from typing import Any, TypeVar

from pymongo import ASCENDING
from pymongo.client_session import ClientSession
from pymongo.database import Database

from deploy.verify.scope import EVERYTHING, Scope
from shared.contracts.catalogue import SERVICES
from shared.contracts.envelope import Event
from shared.storage import outbox
from shared.storage.cached_collections import ServiceDatabase
from shared.storage.client import PrimaryClient

Document = dict[str, Any]
Db = Database[Document]
Chains = dict[str, list[Document]]
"""A volunteer's journals by attendance ID, in posting order."""
Left = TypeVar("Left")
Right = TypeVar("Right")

BACK_ENTRY = "back_entry"
"""The check-in method of a back-entered attendance."""
JOURNALS_ONLY = {"kind": {"$ne": "page"}}
"""A filter that excludes the hash-chain blocks stored among the journals."""
ORIGIN = {"$ifNull": ["$merged_from", "$volunteer_id"]}
"""An expression for the volunteer that a row was written for, before any merge."""
IMPORTED_KINDS = ("import", "import_reversal")
IMPORTED = {"kind": {"$in": list(IMPORTED_KINDS)}}
"""A filter for the journals of imported hours, which have no attendance."""
_BATCH = 2_000
# The only fields that ``journals`` reads. Add a field here before using it in a check.
_JOURNAL_FIELDS = (
    "attendance_id",
    "attendance_revision",
    "volunteer_id",
    "shift_id",
    "day",
    "kind",
    "reverses",
    "void",
    "check_in_at",
    "check_out_at",
    "window",
    "overlap",
    "short",
    "held",
    "travel",
    "rules",
    "lines",
    "checked_in_by",
    "evidence",
    "merged_from",
    "merged_ids",
    "at",
)


@dataclass(frozen=True, slots=True)
class Databases:
    """All services' databases, opened as the operator, an optional snapshot session and a scope."""

    volunteers: Db
    activities: Db
    hours: Db
    notifications: Db
    registers: Db
    session: ClientSession | None = None
    scope: Scope = EVERYTHING

    def of(self, service: str) -> Db:
        database: Db = getattr(self, service)
        return database


def open_databases(mongo_uri: str, names: Mapping[str, str] | None = None) -> Databases:
    """Connect with an operator's URI. ``names`` overrides the default ``kindhours_<service>``."""
    client = PrimaryClient(mongo_uri, tz_aware=True, readConcernLevel="majority", appname="verify")
    defaults = {service: f"kindhours_{service}" for service in SERVICES}
    by_service = {
        service: ServiceDatabase(client, name, service)
        for service, name in {**defaults, **(names or {})}.items()
    }
    return Databases(
        by_service["volunteers"],
        by_service["activities"],
        by_service["hours"],
        by_service["notifications"],
        by_service["registers"],
    )


@contextmanager
def snapshot_of(databases: Databases) -> Iterator[Databases]:
    """Yield the databases with a snapshot session, pinned at the first read.

    A check fails if it outlasts MongoDB's snapshot history (minSnapshotHistoryWindowInSeconds,
    300).
    """
    with databases.hours.client.start_session(snapshot=True) as session:
        yield replace(databases, session=session)


def published_events(databases: Databases, types: Iterable[str]) -> Iterator[Event]:
    """Yield the events of these types from the histories, from the scope's checkpoint on."""
    checkpoint = databases.scope.checkpoint
    wanted = list(types)
    for service in SERVICES:
        own = [kind for kind in wanted if kind.startswith(f"{service}.")]
        # An event's id starts with its time, except for UNDATED types, which are read in full.
        if undated := [kind for kind in own if checkpoint is None or kind in outbox.UNDATED]:
            yield from outbox.history(databases.of(service), undated)
        if checkpoint and (dated := [kind for kind in own if kind not in undated]):
            yield from outbox.history(databases.of(service), dated, checkpoint.at)


def journals(
    databases: Databases, *, by_origin: bool = False, match: Document | None = None
) -> Iterator[tuple[str, Chains]]:
    """Yield (volunteer_id, journals by attendance), ordered by volunteer.

    Merging duplicate profiles leaves one attendance's journals under several volunteer ids.
    ``by_origin`` yields them together, under the volunteer for whom they were first written.
    ``match`` replaces the scope's filter.
    """
    match = databases.scope.journals if match is None else match
    owner = ORIGIN if by_origin else "$volunteer_id"
    ordered = databases.hours["journals"].aggregate(
        [
            {"$match": {"kind": {"$nin": ["page", *IMPORTED_KINDS]}, **match}},
            {"$project": {**dict.fromkeys(_JOURNAL_FIELDS, 1), "owner": owner}},
            {"$sort": {"owner": ASCENDING}},
        ],
        batchSize=_BATCH,
        allowDiskUse=True,
        session=databases.session,
    )
    for volunteer_id, group in groupby(ordered, lambda row: row["owner"]):
        chains: Chains = {}
        for row in sorted(group, key=lambda journal: journal["_id"]):
            chains.setdefault(row["attendance_id"], []).append(row)
        yield volunteer_id, chains


def unidentified_attendances(databases: Databases) -> dict[str, int]:
    """Return the revision of each attendance that awaits the volunteer's identification."""
    rows = databases.hours["unidentified"].find(
        {}, {"event.data.revision": 1}, batch_size=_BATCH, session=databases.session
    )
    return {row["_id"]: row["event"]["data"]["revision"] for row in rows}


def active_credit(chain: list[Document]) -> Document | None:
    """Return an attendance's last journal if it is a credit, otherwise None."""
    return chain[-1] if chain[-1]["kind"] == "credit" else None


def minutes_of(journal: Document) -> int:
    """Return the minutes that a journal adds to the volunteer's hours."""
    return int(journal["lines"][0]["minutes"])


EARNS_HOURS: Document = {"gives": {"$in": [None, "service"]}}
"""A filter for sign-ups whose role earns hours. A missing ``gives`` means "service"."""


def attendances(databases: Databases) -> Iterator[tuple[str, dict[str, Document]]]:
    """Yield (volunteer_id, closed intervals by attendance_id), ordered by the original volunteer.

    Each interval gains its shift_id. Excludes back-entries, which the roster only mirrors from the
    hours service, and learners, who earn no hours.
    """
    # After a merge of profiles, ``attendance_origins`` maps attendance ids to original volunteers.
    origins = {"$objectToArray": "$attendance_origins"}
    own = {"$filter": {"input": origins, "cond": {"$eq": ["$$this.k", "$intervals.attendance_id"]}}}
    ordered = databases.activities["sign_ups"].aggregate(
        [
            {"$match": databases.scope.of_volunteers()},
            {"$match": {"intervals.attendance_id": {"$exists": True}, **EARNS_HOURS}},
            {"$unwind": "$intervals"},
            {"$match": {"intervals.checked_in_by": {"$ne": BACK_ENTRY}}},
            {
                "$project": {
                    "volunteer_id": 1,
                    "shift_id": 1,
                    "intervals": 1,
                    "own": {"$first": own},
                }
            },
            {"$set": {"volunteer_id": {"$ifNull": ["$own.v", "$volunteer_id"]}}},
            {"$sort": {"volunteer_id": ASCENDING}},
        ],
        batchSize=_BATCH,
        allowDiskUse=True,
        session=databases.session,
    )
    for volunteer_id, group in groupby(ordered, lambda row: row["volunteer_id"]):
        intervals = ({**row["intervals"], "shift_id": row["shift_id"]} for row in group)
        yield volunteer_id, {interval["attendance_id"]: interval for interval in intervals}


def oldest_message(notifications: Db) -> datetime | None:
    """Return the time of the oldest message. Messages expire, so earlier events need none."""
    message = notifications["messages"].find_one({}, {"at": 1}, sort=[("at", 1)])
    return message["at"] if message else None


def merge_join(
    left: Iterator[tuple[str, Left]], right: Iterator[tuple[str, Right]]
) -> Iterator[tuple[str, Left | None, Right | None]]:
    """Outer-join two streams sorted by key, with None for a missing side."""
    left_row = next(left, None)
    right_row = next(right, None)
    while left_row is not None or right_row is not None:
        if right_row is None or (left_row is not None and left_row[0] < right_row[0]):
            assert left_row is not None  # noqa: S101 (else both were at their end)
            yield left_row[0], left_row[1], None
            left_row = next(left, None)
        elif left_row is None or right_row[0] < left_row[0]:
            yield right_row[0], None, right_row[1]
            right_row = next(right, None)
        else:
            yield left_row[0], left_row[1], right_row[1]
            left_row = next(left, None)
            right_row = next(right, None)
