"""Queries for voiding and restoring activities."""

from collections.abc import Collection
from datetime import datetime
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store import activities
from services.activities.core.programme.store.search import normalise_title
from services.activities.core.sign_ups.domain.records import BACK_ENTRY, SignUp
from services.activities.core.sign_ups.store import sign_ups
from shared.storage.mongo import Db, Document

_CHECKED_IN = {"open": {"$ne": None}}
_HAS_RECORD = {"$or": [{"intervals": {"$ne": []}}, _CHECKED_IN]}
_HAS_ATTENDANCE = {"$or": [{"intervals.void": False}, _CHECKED_IN]}


class Voiding:
    """Repository for voiding and restoring an activity together with its sign-ups."""

    def __init__(self, database: Db) -> None:
        self._activities = database[activities.COLLECTION]
        self._sign_ups = database[sign_ups.COLLECTION]

    def duplicates_of(
        self, organisation_id: str, title: str, start: datetime, end: datetime
    ) -> list[Activity]:
        """Return the counted activities of this organisation and title that overlap the times."""
        overlaps = {"cancelled": None, "start": {"$lt": end}, "end": {"$gt": start}}
        query = {
            "status": {"$in": ["published", "ended", "closed"]},
            "ends_at": {"$gt": start},
            "organisation_id": organisation_id,
            "search": normalise_title(title),
            "shifts": {"$elemMatch": overlaps},
        }
        return cast(
            list[Activity], list(self._activities.find(query, ["organisation_path", "results"]))
        )

    def has_records(self, activity_id: str) -> bool:
        """Return whether an activity has any attendance record, even a void one."""
        query = {"activity_id": activity_id, **_HAS_RECORD}
        return self._sign_ups.find_one(query, ["_id"]) is not None

    def count_attendees(self, activity_id: str) -> int:
        """Count the people whose attendance at an activity stands."""
        query = {"activity_id": activity_id, **_HAS_ATTENDANCE}
        return len(self._sign_ups.distinct("volunteer_id", query))

    def list_attended(self, activity_id: str) -> list[SignUp]:
        """Return the sign-ups whose attendance stands, with their shift and intervals."""
        query = {"activity_id": activity_id, **_HAS_ATTENDANCE}
        fields = ["volunteer_id", "shift_id", "start", "intervals"]
        return cast(list[SignUp], list(self._sign_ups.find(query, fields)))

    def ever_voided(self, activity_ids: Collection[str]) -> list[str]:
        """Return the ids of the activities that are voided or were restored."""
        query = {"_id": {"$in": list(activity_ids)}, "void_log": {"$exists": True}}
        return [row["_id"] for row in self._activities.find(query, {"_id": 1})]

    def list_outdated(self, activity: Activity, limit: int, session: ClientSession) -> list[SignUp]:
        """Return sign-ups that still have to be voided or restored to match their activity."""
        query: Document = {"voided": {"$ne": None}}
        if activity["voided"]:
            counted = {"$elemMatch": {"void": False, "checked_in_by": {"$ne": BACK_ENTRY}}}
            query = {"$or": [{"voided": None}, {"intervals": counted}, _CHECKED_IN]}
        query["activity_id"] = activity["_id"]
        return cast(
            list[SignUp],
            list(self._sign_ups.find(query, {"outbox": 0}, limit=limit, session=session)),
        )
