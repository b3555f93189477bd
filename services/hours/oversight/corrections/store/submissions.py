"""The ``back_entries`` and ``corrections`` collections, whose documents are submissions."""

from collections.abc import Sequence
from typing import cast

from bson import ObjectId
from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.collection import Collection
from pymongo.errors import DuplicateKeyError

from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import NoSuchBackEntry, NoSuchCorrection
from shared.storage import paging
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry, outbox_index
from shared.storage.repeats import push_command_id
from shared.storage.subtrees import in_subtrees

BACK_ENTRIES = "back_entries"
CORRECTIONS = "corrections"
_ORDER = paging.by_time("filed_at", DESCENDING)
_COMMON = [
    IndexModel(
        [("standing", ASCENDING)],
        name="standing",
        unique=True,
        partialFilterExpression={"standing": {"$exists": True}},
    ),
    IndexModel([("organisation_path", ASCENDING), *_ORDER.sort], name="organisation"),
    IndexModel([("volunteer_id", ASCENDING), *_ORDER.sort], name="volunteer"),
]
_DECIDED = IndexModel(
    ["decision.at", "organisation_path", "organisation_id", "volunteer_id"], name="decided"
)
SUBMISSION_INDEXES = {
    BACK_ENTRIES: [
        *_COMMON,
        _DECIDED,
        IndexModel("batch_id", name="batch", sparse=True),
        IndexModel("activity_id", name="activity"),
        outbox_index(),
    ],
    CORRECTIONS: [*_COMMON, outbox_index()],
}
WAS_CREDITED = {"status": "approved", "corrects.action": {"$in": [None, "replace"]}}
SKIP_VOIDED_ACTIVITIES: list[Document] = [
    {
        "$lookup": {
            "from": "activities",
            "localField": "activity_id",
            "foreignField": "_id",
            "pipeline": [{"$project": {"void_reason": 1}}],
            "as": "activity",
        }
    },
    {"$match": {"activity.void_reason": {"$not": {"$type": "string"}}}},
]
"""Stages that drop the lines of voided activities, which cannot be approved until a restore."""
_PROJECTION = {FIELD: 0}
_RELEASE_UNIQUE_KEY = {"$unset": {"standing": ""}}


class Submissions:
    """Repository of either back-entries or correction requests."""

    def __init__(self, database: Db, name: str) -> None:
        self.name = name
        self._rows = cast("Collection[Submission]", database[name])

    def find(self, key: str, session: ClientSession | None = None) -> Submission | None:
        return self._rows.find_one({"_id": key}, _PROJECTION, session=session)

    def get(self, key: str, session: ClientSession | None = None) -> Submission:
        """Return the record. Raises NoSuchBackEntry, NoSuchCorrection."""
        if row := self.find(key, session):
            return row
        raise NoSuchBackEntry if self.name == BACK_ENTRIES else NoSuchCorrection

    def find_by_unique_key(
        self, standing: str, session: ClientSession | None = None
    ) -> Submission | None:
        """Return the record with this uniqueness key, if any."""
        return self._rows.find_one({"standing": standing}, _PROJECTION, session=session)

    def add(
        self,
        row: Submission,
        session: ClientSession | None = None,
        *,
        events: Sequence[OutboxEntry] = (),
    ) -> Submission:
        """Insert and return the record, or return an existing duplicate.

        In a transaction, a duplicate raises DuplicateKeyError instead.
        """
        document = cast(Submission, {**row, FIELD: [*events]}) if events else row
        try:
            self._rows.insert_one(document, session=session)
        except DuplicateKeyError:
            if session is not None:
                raise
            duplicate_query = {"$or": [{"_id": row["_id"]}, {"standing": row["standing"]}]}
            return self._rows.find_one(duplicate_query, _PROJECTION) or row
        return row

    def add_many(self, rows: Sequence[Submission], session: ClientSession) -> None:
        """Insert a batch's lines. One whose uniqueness key is taken is stored without a key.

        The ledger counts no minute twice, so such a twin can be approved or rejected safely.
        """
        if not rows:
            return
        query = {"standing": {"$in": [row["standing"] for row in rows]}}
        taken = {*self._rows.distinct("standing", query, session=session)}
        documents = [row.copy() for row in rows]
        for document in documents:
            if document["standing"] in taken:
                del document["standing"]
        self._rows.insert_many(documents, session=session)

    def update_many(
        self,
        keys: Sequence[str],
        changes: Submission,
        session: ClientSession,
        *,
        allow_resubmission: bool = False,
    ) -> None:
        """Store the same ``changes`` in those of these records that exist."""
        if keys:
            release = _RELEASE_UNIQUE_KEY if allow_resubmission else {}
            query = {"_id": {"$in": keys}}
            self._rows.update_many(query, {"$set": changes, **release}, session=session)

    def list_for_batch(
        self, batch_id: str, session: ClientSession | None = None
    ) -> list[Submission]:
        """Return a batch's lines in the order in which they were submitted."""
        lines = self._rows.find({"batch_id": batch_id}, _PROJECTION, session=session)
        return sorted(lines, key=lambda line: line["position"])

    def find_volunteers_by_batch(self, batch_ids: Sequence[str]) -> dict[str, str]:
        """Return the volunteer's id for each of these batches of one line."""
        lines = self._rows.find({"batch_id": {"$in": batch_ids}}, ["batch_id", "volunteer_id"])
        return {line["batch_id"]: line["volunteer_id"] for line in lines}

    def list_at_same_shifts(
        self, lines: Sequence[Submission], session: ClientSession | None
    ) -> list[Submission]:
        """Return the records that any of the lines' volunteers has at any of their shifts."""
        query = {
            "volunteer_id": {"$in": [*{line["volunteer_id"] for line in lines}]},
            "shift_id": {"$in": [*{line["shift_id"] for line in lines}]},
        }
        return list(self._rows.find(query, _PROJECTION, session=session))

    def find_pending_in_other_batches(
        self, lines: Sequence[Submission], session: ClientSession | None
    ) -> set[tuple[str, str]]:
        """Return (shift id, volunteer id) of what waits outside the batch of these lines.

        Only the shifts and volunteers that occur in ``lines`` are searched.
        """
        query = {
            "volunteer_id": {"$in": [*{line["volunteer_id"] for line in lines}]},
            "shift_id": {"$in": [*{line["shift_id"] for line in lines}]},
            "status": "filed",
            "batch_id": {"$ne": lines[0]["batch_id"]},
        }
        rows = self._rows.find(query, ["shift_id", "volunteer_id"], session=session)
        return {(row["shift_id"], row["volunteer_id"]) for row in rows}

    def save(
        self,
        key: str,
        changes: Submission,
        session: ClientSession,
        *,
        events: Sequence[OutboxEntry] = (),
        allow_resubmission: bool = False,
    ) -> Submission:
        """Store ``changes`` with their events and the current command id; return the record."""
        writes: Document = {"$set": changes}
        if allow_resubmission:
            writes |= _RELEASE_UNIQUE_KEY
        outbox = {FIELD: {"$each": events}} if events else {}
        if appended := {**outbox, **push_command_id()}:
            writes["$push"] = appended
        return self._update(key, writes, session)

    def withdraw(self, key: str, session: ClientSession) -> Submission:
        """Withdraw the record, allow its resubmission and return it."""
        return self._update(key, {"$set": {"status": "withdrawn"}, **_RELEASE_UNIQUE_KEY}, session)

    def withdraw_overtime(self, attendance_ids: Sequence[str], session: ClientSession) -> None:
        """Withdraw the pending requests for overtime that would extend these attendances."""
        query = {
            "standing": {"$in": [f"line:{key}" for key in attendance_ids]},
            "status": {"$in": ["filed", "checked"]},
            "has_overtime": True,
        }
        writes = {"$set": {"status": "withdrawn"}, **_RELEASE_UNIQUE_KEY}
        self._rows.update_many(query, writes, session=session)

    def allow_resubmission(self, key: str, session: ClientSession) -> None:
        self._update(key, _RELEASE_UNIQUE_KEY, session)

    def _update(self, key: str, writes: Document, session: ClientSession) -> Submission:
        row = self._rows.find_one_and_update(
            {"_id": key}, writes, _PROJECTION, return_document=True, session=session
        )
        if row is None:
            raise LookupError(key)
        return row

    def relink_proof(
        self, file_id: ObjectId, old_file_id: ObjectId, session: ClientSession
    ) -> None:
        """Point the records that use ``old_file_id`` to another file with the same content."""
        self._rows.update_many(
            {"proof.file_id": old_file_id}, {"$set": {"proof.file_id": file_id}}, session=session
        )

    def approved_ids(self, activity_id: str) -> Sequence[str]:
        """Return the ids of an activity's back-entries that were credited."""
        return self._rows.distinct("_id", {"activity_id": activity_id, **WAS_CREDITED})

    def list_voided(self, keys: Sequence[str], session: ClientSession) -> list[Submission]:
        """Return those of these back-entries that the voiding of their activity has reversed."""
        query = {"_id": {"$in": keys}, "voided": True}
        return list(self._rows.find(query, _PROJECTION, session=session))

    def list_for_attendance(self, volunteer_id: str, attendance_id: str) -> Sequence[Submission]:
        """Return a volunteer's requests about one attendance, newest first."""
        query = {"volunteer_id": volunteer_id, "attendance_id": attendance_id}
        return list(self._rows.find(query, _PROJECTION).sort(_ORDER.sort))

    def list_for_volunteer(
        self, volunteer_id: str, cursor: str | None, limit: int
    ) -> paging.Page[Submission]:
        """Return a page of a volunteer's records, newest first."""
        return _ORDER.find(self._rows, {"volunteer_id": volunteer_id}, cursor, limit, _PROJECTION)

    def list_for_review(
        self,
        paths: Sequence[str],
        status: str | None,
        reviewer_id: str | None,
        cursor: str | None,
        limit: int,
    ) -> paging.Page[Submission]:
        """Return a page of the records that ``review_query`` matches, newest first."""
        query = review_query(paths, status, reviewer_id)
        return _ORDER.find(self._rows, query, cursor, limit, _PROJECTION)


def review_query(paths: Sequence[str], status: str | None, reviewer_id: str | None) -> Document:
    """Match records under ``paths``, leaving out those that involve the reviewer, if given."""
    clauses = [in_subtrees("organisation_path", paths)]
    if reviewer_id:
        clauses += [
            {name: {"$ne": reviewer_id}} for name in ("filed_by", "volunteer_id", "check.by")
        ]
    if status:
        clauses.append({"status": status})
    return {"$and": clauses}
