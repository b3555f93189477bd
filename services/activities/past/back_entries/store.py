"""The ``attendance_batches`` and ``attendance_marks`` collections; see domain/records.py."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime
from itertools import groupby
from typing import cast

from pymongo import DESCENDING, IndexModel, UpdateMany, UpdateOne
from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store import activities
from services.activities.core.replicas.store import people
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store import sign_ups
from services.activities.past.back_entries.domain.records import (
    Statement,
    StatementChanges,
    SubmittedBatch,
)
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry, outbox_index
from shared.storage.subtrees import in_subtrees

BATCHES = "attendance_batches"
MARKS = "attendance_marks"
INDEXES = {
    BATCHES: [IndexModel("shift_ids", name="shifts"), outbox_index()],
    MARKS: [
        IndexModel("shift_id", name="shift"),
        IndexModel("batch_id", name="batch"),
        IndexModel(["volunteer_id", "check_in_at"], name="volunteer"),
    ],
}
_NO_EVENTS = {FIELD: 0}


class BackEntries:
    """Repository of submitted batches and their statements."""

    def __init__(self, database: Db) -> None:
        self._batches = database[BATCHES]
        self._statements = database[MARKS]
        self._activities = database[activities.COLLECTION]
        self._sign_ups = database[sign_ups.COLLECTION]
        self._people = database[people.COLLECTION]

    def get_batch(self, key: str, session: ClientSession | None = None) -> SubmittedBatch | None:
        batch = self._batches.find_one({"_id": key}, _NO_EVENTS, session=session)
        return cast(SubmittedBatch | None, batch)

    def list_batches(self, shift_ids: Collection[str]) -> list[SubmittedBatch]:
        """Return the batches that name any of these shifts, the latest first."""
        rows = self._batches.find({"shift_ids": {"$in": [*shift_ids]}}, _NO_EVENTS)
        return cast(list[SubmittedBatch], list(rows.sort("at", DESCENDING)))

    def add_batch(
        self, batch: SubmittedBatch, events: Sequence[OutboxEntry], session: ClientSession
    ) -> None:
        self._batches.insert_one({**batch, FIELD: [*events]}, session=session)

    def advance_batch(self, key: str, status: str, revision: int, session: ClientSession) -> bool:
        """Store the hours service's state. Return False if it is not newer than the stored one."""
        result = self._batches.update_one(
            {"_id": key, "revision": {"$lt": revision}},
            {"$set": {"status": status, "revision": revision}},
            session=session,
        )
        return result.matched_count == 1

    def list_statements(
        self, shift_ids: Collection[str], session: ClientSession | None = None
    ) -> list[Statement]:
        return self._find_statements({"shift_id": {"$in": [*shift_ids]}}, session)

    def list_statements_of_batch(
        self, batch_id: str, session: ClientSession | None = None
    ) -> list[Statement]:
        return self._find_statements({"batch_id": batch_id}, session)

    def list_statements_around(
        self,
        volunteer_ids: Collection[str],
        shift_ids: Collection[str],
        since: datetime,
        until: datetime,
    ) -> list[Statement]:
        """Return the statements of these shifts, and these people's presence in the period."""
        in_period = {
            "volunteer_id": {"$in": [*volunteer_ids]},
            "check_in_at": {"$gt": since - sign_ups.LONGEST_SHIFT, "$lt": until},
        }
        return self._find_statements({"$or": [{"shift_id": {"$in": [*shift_ids]}}, in_period]})

    def _find_statements(
        self, query: Document, session: ClientSession | None = None
    ) -> list[Statement]:
        return cast(list[Statement], list(self._statements.find(query, session=session)))

    def add_statements(self, statements: Sequence[Statement], session: ClientSession) -> None:
        if statements:
            self._statements.insert_many([{**row} for row in statements], session=session)

    def update_statements(
        self, changes: Mapping[str, StatementChanges], session: ClientSession
    ) -> None:
        """Apply changes by statement id. Neighbours with equal changes share an update."""
        writes: list[UpdateOne | UpdateMany] = []
        for fields, group in groupby(changes, changes.__getitem__):
            first, *others = group
            if others:
                writes.append(UpdateMany({"_id": {"$in": [first, *others]}}, {"$set": fields}))
            else:  # this skips the query planner
                writes.append(UpdateOne({"_id": first}, {"$set": fields}))
        if writes:
            self._statements.bulk_write(writes, session=session)

    def delete_statements(self, keys: Sequence[str], session: ClientSession) -> None:
        if keys:
            self._statements.delete_many({"_id": {"$in": keys}}, session=session)

    def lock_people(self, volunteer_ids: Iterable[str], session: ClientSession) -> None:
        """Make two submissions that name one person run one after the other."""
        query = {"_id": {"$in": [*volunteer_ids]}}
        # The write is the lock: another transaction that writes the same person will conflict.
        self._people.update_many(query, {"$inc": {"turn": 1}}, session=session)

    def list_activities(self, shift_ids: Collection[str]) -> list[Activity]:
        rows = self._activities.find({"shifts.shift_id": {"$in": [*shift_ids]}}, _NO_EVENTS)
        return cast(list[Activity], list(rows))

    def list_sign_ups(
        self, shift_ids: Collection[str], limit: int, session: ClientSession | None = None
    ) -> list[SignUp]:
        query = {"shift_id": {"$in": [*shift_ids]}}
        rows = self._sign_ups.find(query, _NO_EVENTS, limit=limit, session=session)
        return cast(list[SignUp], list(rows))

    def list_recent_activities(
        self, paths: Iterable[str], since: datetime, now: datetime, limit: int
    ) -> list[Activity]:
        """Return the activities that took place and reach into the period, the latest first."""
        query = {
            "starts_at": {"$lte": now},
            "ends_at": {"$gte": since},
            "status": {"$in": ["published", "ended", "closed"]},
            **in_subtrees("organisation_path", paths),
        }
        rows = self._activities.find(query, ["title", "shifts"], limit=limit)
        return cast(list[Activity], list(rows.sort("starts_at", DESCENDING)))
