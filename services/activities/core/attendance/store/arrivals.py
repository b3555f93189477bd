"""Find the shifts that can be joined at the door, and the sign-ups that were made there."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import cast

from pymongo import IndexModel
from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store import activities
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.terminations import ACTIVITY
from services.activities.core.sign_ups.store import sign_ups
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_HAS_ARRIVAL: Document = {"arrival.at": {"$exists": True}}
_HAS_UNCOUNTED: Document = {"arrival.uncounted": {"$exists": True}}
_UNDECIDED: Document = {**_HAS_UNCOUNTED, "arrival.is_turned_away": None}
SIGN_UP_INDEXES = [
    IndexModel(["shift_id", "arrival.at"], name="arrivals", partialFilterExpression=_HAS_ARRIVAL),
    IndexModel(["status", "end"], name="uncounted", partialFilterExpression=_HAS_UNCOUNTED),
]
_NO_EVENTS = {"outbox": 0, "commands": 0}
_SHIFT_FIELDS = ("status", "address", "is_joining_off", "shifts")


class DoorArrivals:
    """Queries for joining at the door."""

    def __init__(self, database: Db) -> None:
        self._sign_ups = database[sign_ups.COLLECTION]
        self._activities = database[activities.COLLECTION]

    def list_for_shifts(self, shift_ids: Sequence[str]) -> list[SignUp]:
        """Return the shifts' sign-ups that have an arrival, the earliest arrival first."""
        query = {"shift_id": {"$in": list(shift_ids)}, **_HAS_ARRIVAL}
        rows = self._sign_ups.find(query, _NO_EVENTS, hint="arrivals")
        return cast(list[SignUp], list(rows.sort("arrival.at")))

    def list_uncounted(self, shift_ids: Sequence[str], session: ClientSession) -> list[SignUp]:
        """Return the shifts' sign-ups with uncounted attendance, including those turned away."""
        query = {"shift_id": {"$in": list(shift_ids)}, **_HAS_ARRIVAL, **_HAS_UNCOUNTED}
        rows = self._sign_ups.find(query, _NO_EVENTS, hint="arrivals", session=session)
        return cast(list[SignUp], list(rows))

    def list_clashing_waits(self, row: SignUp, before: datetime) -> list[SignUp]:
        """Return her clashing sign-ups with an open, uncounted check-in from before this time."""
        query = {
            "volunteer_id": row["volunteer_id"],
            "start": {"$gt": row["start"] - sign_ups.LONGEST_SHIFT, "$lt": row["end"]},
            "end": {"$gt": row["start"]},
            "shift_id": {"$ne": row["shift_id"]},
            "arrival.uncounted.open.at": {"$lt": before},
        }
        rows = self._sign_ups.find(query, _NO_EVENTS, hint=[("volunteer_id", 1), ("start", 1)])
        return cast(list[SignUp], list(rows))

    def list_undecided(self, now: datetime, activity_id: str | None = None) -> list[SignUp]:
        """Return the ids, activities and ends of those who still wait after their shift.

        That includes a shift that was cancelled while they waited.
        """
        query = {
            "status": {"$in": ["applied", "waitlisted", "cancelled"]},
            "ended.by": {"$in": [None, ACTIVITY]},
            "voided": None,
            "end": {"$lte": now},
            **_UNDECIDED,
        }
        if activity_id:
            query["activity_id"] = activity_id
        rows = self._sign_ups.find(query, ["activity_id", "end"], hint="uncounted")
        return cast(list[SignUp], list(rows))

    def list_running(self, path: str, now: datetime, early: timedelta) -> list[Activity]:
        """Return a subtree's activities with a shift that runs now or starts within ``early``."""
        start = {"$gt": now - sign_ups.LONGEST_SHIFT, "$lte": now + early}
        query = {
            "shifts": {"$elemMatch": {"start": start, "end": {"$gt": now}}},
            "status": "published",
            **in_subtrees("organisation_path", [path]),
        }
        rows = self._activities.find(query, _SHIFT_FIELDS, hint=activities.BY_SHIFT_START)
        return cast(list[Activity], list(rows))
