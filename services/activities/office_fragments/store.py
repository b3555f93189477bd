"""Queries for the office overview: the activities in its subtrees, and what awaits an organiser.

A subtree is an organisation with all those below it, identified by its path.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import cast

from pymongo import ASCENDING, DESCENDING

from services.activities.programme.domain.records import Activity
from services.activities.programme.store.activities import COLLECTION
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.store import sign_ups
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_APPLICATION_FIELDS = (
    *("activity_id", "activity_title", "shift_id", "role", "start", "gives"),
    *("volunteer_id", "name", "number", "guardian_id", "unmet"),
)


class Overview:
    """Activity queries by organisation path. An empty list of paths matches nothing."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._sign_ups = database[sign_ups.COLLECTION]

    def list_around_now(
        self, paths: Iterable[str], now: datetime, back: timedelta, ahead: timedelta, limit: int
    ) -> list[Activity]:
        """Return activities of any status starting from ``now - back`` to ``now + ahead``.

        The latest comes first. Beyond ``limit``, those furthest from now are left out.
        """
        inside = in_subtrees("organisation_path", paths)

        def fetch(span: Document, order: int, count: int) -> list[Activity]:
            projection = {"title": 1, "starts_at": 1, "shifts": 1, "organisation_path": 1}
            rows = self._rows.find({"starts_at": span, **inside}, projection, limit=count)
            return cast(list[Activity], list(rows.sort("starts_at", order)))

        upcoming = fetch({"$gte": now, "$lt": now + ahead}, ASCENDING, limit // 2)
        started = fetch({"$gte": now - back, "$lt": now}, DESCENDING, limit - len(upcoming))
        return [*reversed(upcoming), *started]

    def list_applications(self, paths: Iterable[str], now: datetime, limit: int) -> list[SignUp]:
        """Return the applications that can still be accepted, the earliest shift first."""
        inside = in_subtrees("organisation_path", paths)
        query = {"status": "applied", "start": {"$gt": now}, **inside}
        rows = self._sign_ups.find(query, _APPLICATION_FIELDS, limit=limit, batch_size=limit)
        return cast(list[SignUp], list(rows.sort("start")))

    def list_without_person_in_charge(self, paths: Iterable[str], limit: int) -> list[Activity]:
        """Return published activities whose person in charge has left or is suspended."""
        inside = in_subtrees("organisation_path", paths)
        query = {"in_charge_gone": True, "status": "published", **inside}
        rows = self._rows.find(query, ["title", "shifts", "person_in_charge_id"], limit=limit)
        return cast(list[Activity], list(rows.sort("starts_at")))
