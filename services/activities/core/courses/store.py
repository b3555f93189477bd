"""Course results, stored on the learner's replica in the ``people`` collection.

earned   [{activity_id, title, qualification: str | None, date, until: str | None, lessons,
           attended, minutes, void, revision, reminded?}], one entry per course

Dates are local ("2026-11-21"). ``void``: the pass no longer counts. ``reminded``: the expiry
reminder has been handled. ``revoked`` and ``decision``, where present, replicate the office's last
decision on the training record.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, cast

from pymongo import ASCENDING, IndexModel

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.domain.role_credits import TRAINING
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.records import SignUp
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry, outbox_index

INDEXES = {
    "people": [
        outbox_index(),
        IndexModel(
            [("earned.until", ASCENDING)],
            name="earned",
            partialFilterExpression={"earned.until": {"$exists": True}},
        ),
    ]
}


class Learners:
    """Repository of lesson sign-ups and course results."""

    def __init__(self, database: Db) -> None:
        self._rows = database["sign_ups"]
        self._people = database["people"]
        self._activities = database["activities"]

    def list_for_person(self, volunteer_id: str, since: datetime) -> list[SignUp]:
        """Return a learner's sign-ups for lessons starting after ``since``."""
        query = {"volunteer_id": volunteer_id, "start": {"$gt": since}, "gives": TRAINING}
        return cast(
            list[SignUp],
            list(self._rows.find(query, {"outbox": 0}).sort("start", ASCENDING)),
        )

    def list_activities_requiring(
        self, qualifications: Sequence[str], now: datetime
    ) -> list[Activity]:
        """Return upcoming activities that require any of these qualifications, soonest first."""
        query = {"status": "published", "qualifications": {"$in": [*qualifications]}}
        upcoming = {**query, "starts_at": {"$gt": now}}
        activities = self._activities.find(upcoming, {"outbox": 0}, limit=50)
        return cast(list[Activity], list(activities.sort("starts_at", ASCENDING)))

    def list_expiring(self, first: str, last: str, limit: int) -> list[VolunteerReplica]:
        """Return people not yet reminded of a qualification expiring between these dates."""
        expiring = {"until": {"$gte": first, "$lte": last}, "void": False, "reminded": None}
        expiring["revoked"] = {"$ne": True}
        expiring["qualification"] = {
            "$ne": None
        }  # older entries may expire without a qualification
        query = {"earned.until": {"$gte": first}, "earned": {"$elemMatch": expiring}}
        fields = ["earned", "qualifications", "qualification_expiry"]
        return cast(list[VolunteerReplica], list(self._people.find(query, fields, limit=limit)))

    def next_course(self, qualification: str, now: datetime) -> Activity | None:
        """Return the next course that awards the qualification."""
        query = {"status": "published", "course.qualification": qualification}
        upcoming = {**query, "starts_at": {"$gt": now}}
        return cast(
            Activity | None,
            self._activities.find_one(upcoming, {"outbox": 0}, sort=[("starts_at", ASCENDING)]),
        )

    def set_reminded(
        self, volunteer_id: str, entry: Document, events: Sequence[OutboxEntry]
    ) -> None:
        """Mark an expiry reminder as handled and queue its events."""
        entry_key = {"activity_id": entry["activity_id"], "revision": entry["revision"]}
        self._people.update_one(
            {"_id": volunteer_id, "earned": {"$elemMatch": {**entry_key, "reminded": None}}},
            {"$set": {"earned.$.reminded": True}, "$push": {"outbox": {"$each": list(events)}}},
        )

    def save_result(
        self,
        volunteer_id: str,
        entry: Mapping[str, Any],
        before: Mapping[str, Any],
        event: OutboxEntry,
    ) -> bool:
        """Store a course result and its event. Return False if ``before`` is out of date."""
        entry_key = {"activity_id": entry["activity_id"]}
        if before:
            version = {"revision": before["revision"], "decision": before.get("decision")}
            expected = {"$elemMatch": {**entry_key, **version}}
            change = {"$set": {"earned.$": dict(entry)}, "$push": {"outbox": event}}
        else:
            expected = {"$not": {"$elemMatch": entry_key}}
            change = {"$push": {"earned": dict(entry), "outbox": event}}
        result = self._people.update_one({"_id": volunteer_id, "earned": expected}, change)
        return result.modified_count == 1

    def set_revoked(
        self, volunteer_id: str, activity_id: str, decision: int, *, revoked: bool
    ) -> None:
        """Store the office's decision on a pass, unless a later one is stored."""
        entry = {"activity_id": activity_id, "decision": {"$not": {"$gte": decision}}}
        self._people.update_one(
            {"_id": volunteer_id, "earned": {"$elemMatch": entry}},
            {"$set": {"earned.$.revoked": revoked, "earned.$.decision": decision}},
        )
