"""Read the shifts of a period with their place counters and absences, in three queries."""

from datetime import datetime
from typing import cast

from services.activities.programme.domain.records import Activity
from services.activities.programme.store import activities, places
from services.activities.sign_ups.store import sign_ups
from shared.storage.mongo import Db, Document, estimate_count

_ACTIVITY_FIELDS = (
    "status",
    "organisation_id",
    "opens_at",
    "published_at",
    "cancelled_at",
    *(f"shifts.{name}" for name in ("shift_id", "start", "end", "cancelled")),
    *(f"shifts.roles.{name}" for name in ("role_id", "places", "minimum", "gives")),
)


class Turnout:
    """Read-only queries on how well shifts were staffed."""

    def __init__(self, database: Db) -> None:
        self._activities = database[activities.COLLECTION]
        self._places = database[places.COLLECTION]
        self._sign_ups = database[sign_ups.COLLECTION]

    def count_sign_ups(self) -> int:
        """Estimate the number of sign-ups, without reading any."""
        return estimate_count(self._sign_ups)

    def list_activities(self, paths: list[str], since: datetime, until: datetime) -> list[Activity]:
        """Return the published, unvoided activities at these paths with a shift in the period."""
        query = {
            "organisation_path": {"$in": paths},
            "shifts": {"$elemMatch": {"start": {"$gte": since, "$lt": until}}},
            "published_at": {"$ne": None},
            "voided": None,
        }
        return cast(list[Activity], list(self._activities.find(query, _ACTIVITY_FIELDS)))

    def count_taken(self, activity_ids: list[str]) -> dict[str, int]:
        """Return the number of accepted people by counter id."""
        rows = self._places.find({"activity_id": {"$in": activity_ids}}, ["taken"])
        return {row["_id"]: row["taken"] for row in rows}

    def count_absent(self, activity_ids: list[str]) -> dict[str, int]:
        """Return the number of accepted people without a check-in, by shift id."""
        absent = {"first_in_at": None, "status": {"$in": ["accepted", "no_show"]}}
        pipeline: list[Document] = [
            {"$match": {"activity_id": {"$in": activity_ids}, **absent}},
            {"$group": {"_id": "$shift_id", "count": {"$sum": 1}}},
        ]
        rows = self._sign_ups.aggregate(pipeline, hint="roster_activity_id_check_in")
        return {row["_id"]: row["count"] for row in rows}
