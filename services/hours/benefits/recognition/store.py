"""The ``honours``, ``trainings`` and ``evaluations`` collections.

Records are revoked, never deleted. Common fields: _id, volunteer_id, organisation_id and
organisation_path (the recorder), date ("2026-11-21"; if imported, also "2026-11" or "2026"), by,
at, revoked: None | {by, at, reason}, commands. After a merge, a record that both profiles had
``repeats`` the one that counts.

honours      title, unit (the awarding body), outbox; optionally for_year (2026: the year in which
             it counts), year_correction (counts its round's corrections of that year) and
             commendation_id (shared by those recorded together)
trainings    title, content, minutes, unit (the provider), outbox, reinstated (as revoked),
             decision (counts revocations and reinstatements); from a course also revision and
             lapsed: None | {by: "", at, reason}, set while the attendance is too low to pass
evaluations  activity_id, activity_title, kind ("organiser", "served"), said_by (the beneficiary),
             score (1 to 5), text, due ("2026-12-04": ten working days after the activity),
             late (recorded after that), standing (uniqueness key, until revoked),
             voided (revoked with its activity)

Each also has a case's fields: _id, organisation_id, organisation_path, volunteer_id, by, at,
status, outbox and commands. Each transition stores its actor, time and input in its own field.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, time

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.hours.core.replicas.store.replicas import TRAININGS
from shared.contracts.hours_rewards import TrainingRevoked
from shared.replicas.merges import UNREPEATED
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_entry
from shared.storage.rows import days_within, indexes_by, unique_active_index

HONOURS = "honours"
EVALUATIONS = "evaluations"
_BY_DAY = IndexModel([("organisation_id", ASCENDING), ("date", ASCENDING)], name="days")
RECORD_INDEXES = {
    HONOURS: [
        *indexes_by("volunteer_id", outbox=True),
        _BY_DAY,
        IndexModel("commendation_id", name="commendation", sparse=True),
    ],
    TRAININGS: [*indexes_by("volunteer_id", outbox=True), _BY_DAY],
    EVALUATIONS: [*indexes_by("volunteer_id"), _BY_DAY, unique_active_index()],
}
_COUNTED: Document = {"revoked": None, **UNREPEATED}


class Records:
    """Bulk queries on honours, training records or evaluations, for certificates and totals."""

    def __init__(self, database: Db, name: str) -> None:
        self._rows = database[name]
        self.name = name

    def count_valid(self, volunteer_id: str) -> int:
        """Count a volunteer's unrevoked records."""
        return self._rows.count_documents({"volunteer_id": volunteer_id, **_COUNTED})

    def of_volunteers(self, volunteer_ids: Iterable[str]) -> list[Document]:
        """Return all records of these volunteers, including revoked ones, by date."""
        query = {"volunteer_id": {"$in": list(volunteer_ids)}}
        return list(self._rows.find(query, {"outbox": 0}).sort("date"))

    def list_repeat_ids(self, record: Document, session: ClientSession) -> list[str]:
        """Return the ids of the unrevoked records that a merge has shown to repeat this one."""
        query = {"volunteer_id": record["volunteer_id"], "repeats": record["_id"], "revoked": None}
        return self._rows.distinct("_id", query, session=session)

    def apply_voiding(
        self, activity_id: str, reason: str | None, at: datetime, session: ClientSession
    ) -> None:
        """Revoke a voided activity's records or, without a reason, reinstate those revoked so."""
        query: Document = {"activity_id": activity_id, "voided": True}
        fields: Document = {"status": "stands", "revoked": None, "voided": False}
        if reason is not None:
            query = {"activity_id": activity_id, "revoked": None}
            revoked = {"by": "", "at": at, "reason": reason}
            fields = {"status": "revoked", "revoked": revoked, "voided": True}
        self._rows.update_many(query, {"$set": fields}, session=session)

    def between(self, organisation_ids: Sequence[str], first: str, last: str) -> Iterator[Document]:
        """Yield the organisations' unrevoked records dated ``first`` to ``last``."""
        rows = self._rows.find(valid_query(organisation_ids, first, last), batch_size=2_000)
        yield from rows.sort([("date", ASCENDING), ("_id", ASCENDING)])

    def count_for_year(self, organisation_ids: Sequence[str], year: int) -> int:
        """Count the unrevoked records that are for the year or, if they name none, dated in it."""
        dated = {"for_year": None, "date": days_within(f"{year}-01-01", f"{year}-12-31")}
        query = {
            "organisation_id": {"$in": list(organisation_ids)},
            **_COUNTED,
            "$or": [{"for_year": year}, dated],
        }
        return self._rows.count_documents(query)

    def of_commendation(self, commendation_id: str) -> list[Document]:
        """Return the honours that were recorded together, including revoked ones."""
        return list(self._rows.find({"commendation_id": commendation_id}, {"outbox": 0}))

    def count_recorded_by(self, organisation_ids: Sequence[str]) -> int:
        """Count the unrevoked records of all years that these organisations recorded."""
        query = {"organisation_id": {"$in": list(organisation_ids)}, **_COUNTED}
        return self._rows.count_documents(query)

    def score_summary(self, organisation_ids: Sequence[str], first: str, last: str) -> Document:
        """Return the evaluations' {count, average}; the average is None if there are none."""
        rows = self._group(
            valid_query(organisation_ids, first, last),
            {"_id": None, "count": {"$sum": 1}, "sum": {"$sum": "$score"}},
        )
        for row in rows:
            return {"count": row["count"], "average": round(row["sum"] / row["count"], 2)}
        return {"count": 0, "average": None}

    def training_summary(self, organisation_ids: Sequence[str], first: str, last: str) -> Document:
        """Return the {count, participants, minutes} of training sessions."""
        rows = self._group(
            valid_query(organisation_ids, first, last),
            {
                "_id": {name: f"${name}" for name in ("organisation_id", "title", "date", "unit")},
                "participants": {"$sum": 1},
                "minutes": {"$sum": "$minutes"},
            },
        )
        return {
            "count": len(rows),
            "participants": sum(row["participants"] for row in rows),
            "minutes": sum(row["minutes"] for row in rows),
        }

    def _group(self, query: Document, by: Document) -> list[Document]:
        return aggregate_in_memory(self._rows, [{"$match": query}, {"$group": by}])


def publish_revocations(database: Db, progress: Progress) -> None:
    """Migration: publish events for course passes revoked before that event type existed."""

    def with_event(row: Document) -> Document:
        data = {"training_id": row["_id"], "decision": 1, "reason": row["revoked"]["reason"]}
        data |= {name: row[name] for name in ("volunteer_id", "title")}
        event = outbox_entry(TrainingRevoked, row["_id"], data, at=row["revoked"]["at"])
        return {"$set": {"decision": 1}, "$push": {"outbox": event}}

    # A course's record has ``by`` "". A non-empty ``revoked.by`` means that staff revoked it.
    unpublished = {"by": "", "revoked.by": {"$gt": ""}, "decision": None}
    rewrite(database[TRAININGS], unpublished, with_event, progress)


def valid_query(organisation_ids: Sequence[str], first: str, last: str) -> Document:
    """Match the unrevoked records that certainly date from ``first`` to ``last``.

    A record of a month or year that goes on after ``last`` counts if it was entered by then.
    """
    days = days_within(first, last)
    entered_by = datetime.combine(date.fromisoformat(last), time.max, UTC)
    return {
        "organisation_id": {"$in": list(organisation_ids)},
        # ``$nin`` lists the month and year that go on after ``last``. Take it out of ``days``, and
        # exclude those only if the record was entered later.
        "$nor": [{"date": {"$in": days.pop("$nin", [])}, "at": {"$gt": entered_by}}],
        "date": days,
        **_COUNTED,
    }
