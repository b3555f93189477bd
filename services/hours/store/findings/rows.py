"""The ``findings`` (anomalies) and ``looks`` (scan state) collections.

findings
_id              derived from the subject and, if raised again, the previous finding
base             derived from the subject; ``again_after``: the previous finding, or None
kind, facts      see domain/findings/explanations.py
organisation_id, organisation_path   the lowest organisation that contains all the evidence
people, recorders                    the volunteers, and staff who recorded or approved the hours
evidence, size   the first journal ids, and their total number
latest, found_at the latest check-in, and the time of detection
status           open | dismissed | frozen
decision         None | {by, number, reason, at, frozen: [volunteer ids]}
commands         idempotency keys

looks            _id "findings": day (local date of the last scan), at, asked_at, commands

A finding is a stored anomaly: a suspicious pattern of hours that a coordinator must review.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import NamedTuple

from pymongo import ASCENDING, DESCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.hours.domain.findings.refusals import NoSuchFinding
from shared.storage.mongo import Db, Document
from shared.storage.repeats import push_command_id

COLLECTION = "findings"
_NEWEST_FIRST = [("found_at", DESCENDING), ("_id", DESCENDING)]
INDEXES = [
    IndexModel([("base", ASCENDING), ("found_at", ASCENDING)], name="base"),
    IndexModel([("organisation_path", ASCENDING), *_NEWEST_FIRST], name="organisation"),
]
_SCAN_STATE_KEY = {"_id": COLLECTION}


class FindingFilter(NamedTuple):
    """A filter on organisation subtrees (``paths``), kind and status."""

    paths: Sequence[str]
    kind: str | None = None
    status: str | None = None


class Findings:
    """Repository of anomalies. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._scan_state = database["looks"]

    def latest_by_base(self, bases: Iterable[str]) -> dict[str, Document]:
        """Return the latest finding for each base id."""
        rows = self._rows.find({"base": {"$in": list(bases)}}).sort("found_at", ASCENDING)
        return {row["base"]: row for row in rows}

    def save(self, new: Sequence[Document], grown: Sequence[Document]) -> None:
        """Insert new findings and update open ones that have more evidence."""
        writes = [UpdateOne({"_id": row["_id"]}, {"$setOnInsert": row}, upsert=True) for row in new]
        fields = (
            "organisation_id",
            "organisation_path",
            "people",
            "recorders",
            "evidence",
            "size",
            "latest",
            "facts",
        )
        writes += [
            UpdateOne(
                {"_id": row["_id"], "status": "open"},
                {"$set": {name: row[name] for name in fields}},
            )
            for row in grown
        ]
        if writes:
            self._rows.bulk_write(writes, ordered=False)

    def get(self, key: str, session: ClientSession | None = None) -> Document:
        """Return the finding. Raises NoSuchFinding."""
        if row := self._rows.find_one({"_id": key}, session=session):
            return row
        raise NoSuchFinding

    def list(
        self, filters: FindingFilter, after: tuple[datetime, str] | None, limit: int
    ) -> list[Document]:
        """List matching findings, newest first, after the cursor ``after``."""
        # "0" sorts right after "/", so the range is a prefix match on the path.
        ranges = [{"organisation_path": {"$gte": p, "$lt": p[:-1] + "0"}} for p in filters.paths]
        if not ranges:
            return []
        clauses: list[Document] = [{"$or": ranges}]
        clauses += [
            {name: value}
            for name, value in (("kind", filters.kind), ("status", filters.status))
            if value
        ]
        if after:
            moment, key = after
            earlier = [{"found_at": {"$lt": moment}}, {"found_at": moment, "_id": {"$lt": key}}]
            clauses.append({"$or": earlier})
        return list(self._rows.find({"$and": clauses}, limit=limit).sort(_NEWEST_FIRST))

    def scan_state(self) -> Document:
        """Return the times of the last scan and the last scan request."""
        return self._scan_state.find_one(_SCAN_STATE_KEY) or {}

    def record_scan(self, day: str, at: datetime) -> None:
        """Record a scan that began at ``at``."""
        self._scan_state.update_one(_SCAN_STATE_KEY, {"$set": {"day": day, "at": at}}, upsert=True)

    def request_scan(self, at: datetime) -> None:
        """Request a scan from the worker."""
        writes: Document = {"$max": {"asked_at": at}}
        if command_update := push_command_id():
            writes["$push"] = command_update
        self._scan_state.update_one(_SCAN_STATE_KEY, writes, upsert=True)
