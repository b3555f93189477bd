"""Load active credits, with device and location data, for the anomaly detectors.

A journal is one hours ledger entry: a credit of minutes or its reversal. A line is one credited
attendance (a CreditRow). A back-entry is attendance that staff entered after the activity.
"""

from collections.abc import Iterable, Iterator
from datetime import datetime

from services.hours.domain.findings.credit_rows import BACK_ENTRY, CreditRow, Location
from services.hours.domain.journal_types import Journal
from services.hours.domain.times import to_epoch_minute, volume_of
from services.hours.store.amendments.submissions import BACK_ENTRIES
from services.hours.store.journals import journal_collection
from shared.storage.mongo import Db, Document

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
        "checked_in_by",
        "checked_out_by",
        "recorded_by",
        "evidence.approved_by",
        "at",
    ),
    1,
)
_BATCH_SIZE = 500


class DetectorQueries:
    """Read-only queries that feed the anomaly detectors."""

    def __init__(self, database: Db) -> None:
        self._journals = journal_collection(database)
        self._back_entries = database[BACK_ENTRIES]
        self._activities = database["activities"]
        self._objections = database["objections"]

    def since(self, at: datetime, traces: dict[str, Document]) -> list[CreditRow]:
        """Return active credits checked in since ``at``, and back-entries approved since then.

        ``traces`` holds each check-in's device and distance, by attendance id.
        """
        journals = {row["_id"]: row for row in self._recent_journals(at)}
        journals |= {row["_id"]: row for row in self._back_entry_journals(at)}
        reversed_ids = {row.get("reverses") for row in journals.values()}
        rows = [
            row
            for key, row in journals.items()
            if row["kind"] == "credit" and key not in reversed_ids and row["lines"][0]["minutes"]
        ]
        places = self._locations({row["activity_id"] for row in rows})
        return [
            _to_credit_row(row, traces.get(row["_id"].rpartition("-")[0], {}), places)
            for row in rows
        ]

    def attended(self, lines: Iterable[CreditRow]) -> set[str]:
        """Return the ids of back-entered activities that also had an on-site check-in."""
        back_entries = [line for line in lines if line.checked_in_by == BACK_ENTRY]
        if not back_entries:
            return set()
        query = {
            "volume": {
                "$in": list({volume_of(to_epoch_minute(line.check_in_at)) for line in back_entries})
            },
            "activity_id": {"$in": list({line.activity_id for line in back_entries})},
            "checked_in_by": {"$ne": BACK_ENTRY},
        }
        return set(self._journals.distinct("activity_id", query))

    def objected(self, lines: Iterable[CreditRow]) -> set[str]:
        """Return the ids of back-entered activities whose hours someone has disputed."""
        activity_ids = list(
            {line.activity_id for line in lines if line.checked_in_by == BACK_ENTRY}
        )
        return set(self._objections.distinct("activity_id", {"activity_id": {"$in": activity_ids}}))

    def _recent_journals(self, at: datetime) -> Iterator[Journal]:
        query = {"volume": {"$gte": volume_of(to_epoch_minute(at))}, "check_in_at": {"$gte": at}}
        return iter(self._journals.find(query, _PROJECTION, hint="volumes"))

    def _back_entry_journals(self, at: datetime) -> Iterator[Journal]:
        approved = {"decision.at": {"$gte": at}, "status": {"$in": ["approved", "accepted"]}}
        keys = [row["_id"] for row in self._back_entries.find(approved, {"_id": 1})]
        for first in range(0, len(keys), _BATCH_SIZE):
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


def _to_credit_row(row: Journal, trace: Document, places: dict[str, Location]) -> CreditRow:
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
        place=places.get(row["activity_id"]),
    )
