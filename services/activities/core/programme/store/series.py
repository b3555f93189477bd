"""Queries for recurring series: an original activity and its weekly occurrences.

An occurrence stores the original's id in ``series``.
"""

from datetime import datetime
from typing import cast

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.charge import led_by
from services.activities.core.programme.domain.records import Activity, ActivityBase, SignUpForm
from services.activities.core.programme.store.writer import ActivityWriter
from shared.storage.mongo import Db, Document
from shared.storage.repeats import push_command_id

INDEXES = {
    "activities": [
        IndexModel([("series", ASCENDING), ("starts_at", ASCENDING)], sparse=True),
        IndexModel([("copied_from", ASCENDING)]),
    ]
}


def series_of(activity: ActivityBase) -> str:
    """Return the id of the activity's series, or its own id if it is not an occurrence."""
    return str(activity.get("series") or activity["_id"])


class SeriesQueries:
    """Access to activity series."""

    def __init__(self, database: Db) -> None:
        self._writer = ActivityWriter(database)
        self._rows = database["activities"]

    def next_activity_id(self, series: str, since: datetime) -> str | None:
        """Return the id of the series' next published activity that ends after ``since``."""
        match = {
            "$and": [
                self._members_filter(series),
                {"status": "published", "ends_at": {"$gt": since}},
            ]
        }
        activity = self._rows.find_one(match, {"_id": 1}, sort=[("starts_at", ASCENDING)])
        return activity["_id"] if activity else None

    def list_activities(self, series: str, since: datetime | None = None) -> list[Activity]:
        """Return the series' activities, including cancelled ones, by start time from ``since``."""
        match = self._members_filter(series)
        if since is not None:
            match["starts_at"] = {"$gte": since}
        activities = self._rows.find(match, {"outbox": 0})
        return cast(
            list[Activity], list(activities.sort([("starts_at", ASCENDING), ("_id", ASCENDING)]))
        )

    def list_between(self, series: str, since: datetime, until: datetime) -> list[Activity]:
        """Return the series' activities, in any status, that overlap the period."""
        period = {"starts_at": {"$lt": until}, "ends_at": {"$gt": since}}
        rows = self._rows.find(self._members_filter(series) | period, {"outbox": 0})
        return cast(list[Activity], list(rows))

    def has_in_charge(self, series: str, holder_id: str | None) -> bool:
        """Return whether this person is in charge of any of the series' activities."""
        match = self._members_filter(series) | led_by(holder_id)
        return self._rows.find_one(match, {"_id": 1}) is not None

    def set_sign_up_form(
        self, activity_ids: list[str], form: SignUpForm, session: ClientSession
    ) -> None:
        """Replace the activities' form. No event carries it, so their revisions stay."""
        update: Document = {"$set": {"sign_up_form": form}}
        if command := push_command_id():
            update["$push"] = command
        self._writer.annotate({"_id": {"$in": activity_ids}}, update, session=session)

    def _members_filter(self, series: str) -> Document:
        return {"$or": [{"_id": series}, {"series": series}]}
