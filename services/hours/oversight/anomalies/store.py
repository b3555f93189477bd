"""Findings, the state of the scan, and the credits that the detectors read.

findings
_id              derived from the subject and, if raised again, the previous finding
base             derived from the subject; ``again_after``: the previous finding, or None
kind, facts      see anomalies/domain/explanations.py
organisation_id, organisation_path   the lowest organisation that contains all the evidence
people, recorders                    the volunteers, and staff who recorded or approved the hours
api_keys         {recorder id: the names of the API keys that acted for them}; may be absent
evidence, size   the first journal ids, and their total number
latest, found_at the latest check-in, and the time of detection
status           open | dismissed | frozen | declined
decision         None | {by, number, reason, at, frozen: [volunteer ids]}
commands         idempotency keys

looks            _id "findings": day (local date of the last scan), at, asked_at, commands

A finding's ``base`` is its kind with what it is about, such as one device on one day, so every scan
arrives at the same one. ``asked_at`` is when somebody last requested a scan. The findings of the
kind ``own_approval`` are written by held_hours/store.py.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from typing import NamedTuple

from pymongo import ASCENDING, DESCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.times import to_epoch_minute, volume_of
from services.hours.core.ledger.store.journals import journal_collection
from services.hours.oversight.anomalies.domain.evidence import CreditRow, Location
from services.hours.oversight.anomalies.domain.explanations import KINDS_THAT_DECIDE_HOURS
from services.hours.oversight.anomalies.domain.refusals import NoSuchFinding
from services.hours.oversight.anomalies.domain.subjects import KINDS_ABOUT_RECORDERS
from services.hours.oversight.corrections.store.submissions import BACK_ENTRIES
from shared.storage import joint_reads, paging
from shared.storage.mongo import Db, Document
from shared.storage.repeats import push_command_id
from shared.storage.subtrees import in_subtrees

FINDINGS = "findings"
_ORDER = paging.by_time("found_at", DESCENDING)
FINDING_INDEXES = [
    IndexModel([("base", ASCENDING), ("found_at", ASCENDING)], name="base"),
    IndexModel([("organisation_path", ASCENDING), *_ORDER.sort], name="organisation"),
]
_SCAN_STATE_KEY = {"_id": FINDINGS}

_BATCH_SIZE = 500


def read_open_findings(paths: Sequence[str], limit: int) -> joint_reads.Read:
    """Describe the query for the open findings in these subtrees, newest first."""
    query = {**in_subtrees("organisation_path", paths), "status": "open"}
    return joint_reads.find(FINDINGS, query, sort=_ORDER.sort, limit=limit)


class FindingFilter(NamedTuple):
    """A filter on organisation subtrees (``paths``), kind and status.

    ``reader_ids`` are the reader's profiles. Findings whose subject she is are left out.
    """

    paths: Sequence[str]
    kind: str | None = None
    status: str | None = None
    reader_ids: Sequence[str] = ()


class Findings:
    """Repository of anomalies. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[FINDINGS]
        self._scan_state = database["looks"]

    def latest_by_base(self, bases: Iterable[str]) -> dict[str, Document]:
        """Return the latest finding for each base id."""
        rows = self._rows.find({"base": {"$in": list(bases)}}).sort("found_at", ASCENDING)
        # The rows come oldest first, so the latest overwrites the others.
        return {row["base"]: row for row in rows}

    def save(self, new: Sequence[Document], grown: Sequence[Document]) -> None:
        """Insert new findings and update open ones that have more evidence."""
        writes = [UpdateOne({"_id": row["_id"]}, {"$setOnInsert": row}, upsert=True) for row in new]
        fields = (
            "organisation_id",
            "organisation_path",
            "people",
            "recorders",
            "api_keys",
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

    def delete_open_except(self, kind: str, bases: Iterable[str]) -> None:
        self._rows.delete_many({"kind": kind, "status": "open", "base": {"$nin": list(bases)}})

    def get(self, key: str, session: ClientSession | None = None) -> Document:
        """Return the finding. Raises NoSuchFinding."""
        if row := self._rows.find_one({"_id": key}, session=session):
            return row
        raise NoSuchFinding

    def list(self, filters: FindingFilter, cursor: str | None, limit: int) -> paging.Page[Document]:
        """Return a page of matching findings, newest first."""
        query = in_subtrees("organisation_path", filters.paths)
        query |= {"kind": filters.kind} if filters.kind else {}
        query |= {"status": filters.status} if filters.status else {}
        is_reader = {"$in": [*filters.reader_ids]}
        query["$nor"] = [
            {"kind": {"$nin": KINDS_THAT_DECIDE_HOURS}, "people": is_reader},
            {"kind": {"$in": KINDS_ABOUT_RECORDERS}, "recorders": is_reader},
        ]
        return _ORDER.find(self._rows, query, cursor, limit)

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


_PROJECTION = dict.fromkeys(
    (
        "kind",
        "reverses",
        "volunteer_id",
        "activity_id",
        "activity_title",
        "organisation_path",
        "check_in_at",
        "check_out_at",
        "lines.minutes",
        "overlap",
        "checked_in_by",
        "checked_out_by",
        "recorded_by",
        "api_key",
        "evidence.approved_by",
        "at",
    ),
    1,
)


class DetectorQueries:
    """Read-only queries that feed the anomaly detectors.

    They read the ledger's journals. A journal's id is "<attendance id>-<number>", its first line
    has the volunteer's minutes, and its ``volume`` is the UTC month of the check-in (202605).
    """

    def __init__(self, database: Db) -> None:
        self._journals = journal_collection(database)
        self._back_entries = database[BACK_ENTRIES]
        self._activities = database["activities"]

    def since(self, at: datetime, traces: dict[str, Document]) -> list[CreditRow]:
        """Return active credits checked in since ``at``, and back-entries approved since then.

        ``traces`` holds each check-in's device and distance, by attendance id.
        """
        journals = {row["_id"]: row for row in self._recent_journals(at)}
        # A back-entry can be approved long after its check-in time, which the first query misses.
        journals |= {row["_id"]: row for row in self._back_entry_journals(at)}
        reversed_ids = {row.get("reverses") for row in journals.values()}
        active = (
            row
            for key, row in journals.items()
            if row["kind"] == "credit" and key not in reversed_ids
        )
        # An attendance that lies wholly within another earns nothing, but puts her in two places.
        rows = [row for row in active if row["lines"][0]["minutes"] or row["overlap"]]
        locations = self._locations({row["activity_id"] for row in rows})
        return [
            _to_credit_row(row, traces.get(row["_id"].rpartition("-")[0], {}), locations)
            for row in rows
        ]

    def _recent_journals(self, at: datetime) -> Iterator[Journal]:
        query = {"volume": {"$gte": volume_of(to_epoch_minute(at))}, "check_in_at": {"$gte": at}}
        return iter(self._journals.find(query, _PROJECTION, hint="volumes"))

    def _back_entry_journals(self, at: datetime) -> Iterator[Journal]:
        approved = {"decision.at": {"$gte": at}, "status": {"$in": ["approved", "accepted"]}}
        keys = [row["_id"] for row in self._back_entries.find(approved, {"_id": 1})]
        for first in range(0, len(keys), _BATCH_SIZE):
            # A back-entry's journals have the ids "<its id>-000", "-001" and so on. "." follows "-"
            # in ASCII, so the range matches that prefix.
            chains = [
                {"_id": {"$gte": f"{key}-", "$lt": f"{key}."}}
                for key in keys[first : first + _BATCH_SIZE]
            ]
            yield from self._journals.find({"$or": chains}, _PROJECTION)

    def _locations(self, activity_ids: Iterable[str]) -> dict[str, Location]:
        query = {"_id": {"$in": list(activity_ids)}, "place": {"$type": "object"}}
        rows = self._activities.find(query, {"place": 1})
        return {
            row["_id"]: Location(
                row["place"]["latitude"], row["place"]["longitude"], row["place"]["radius"]
            )
            for row in rows
        }


def _to_credit_row(row: Journal, trace: Document, locations: dict[str, Location]) -> CreditRow:
    evidence = row.get("evidence")
    return CreditRow(
        journal_id=row["_id"],
        volunteer_id=row["volunteer_id"],
        activity_id=row["activity_id"],
        activity_title=row["activity_title"],
        organisation_path=row["organisation_path"],
        check_in_at=row["check_in_at"],
        check_out_at=row["check_out_at"],
        minutes=row["lines"][0]["minutes"],
        checked_in_by=row["checked_in_by"],
        checked_out_by=row["checked_out_by"],
        recorded_by=row["recorded_by"],
        approved_by=evidence["approved_by"] if evidence else None,
        at=row["at"],
        device=trace.get("device"),
        distance=trace.get("distance"),
        location=locations.get(row["activity_id"]),
        api_key=row.get("api_key"),
    )
