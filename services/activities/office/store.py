"""Queries for the office overview: activities in its subtrees and those that need attention.

A subtree is an organisation with all those below it, identified by its path.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import cast

from pymongo import ASCENDING, DESCENDING

from services.activities.programme.domain.records import Activity
from services.activities.programme.store.activities import COLLECTION
from shared.storage.mongo import Db, Document


class Overview:
    """Activity queries by organisation path. An empty list of paths matches nothing."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def list_around_now(
        self, paths: Iterable[str], now: datetime, back: timedelta, ahead: timedelta, limit: int
    ) -> list[Activity]:
        """Return activities of any status starting from ``now - back`` to ``now + ahead``.

        The latest comes first. Beyond ``limit``, those furthest from now are left out.
        """
        if not (inside := _subtree_conditions(paths)):
            return []

        def fetch(span: Document, order: int, count: int) -> list[Activity]:
            projection = {"title": 1, "starts_at": 1, "shifts": 1, "organisation_path": 1}
            rows = self._rows.find({"starts_at": span, "$or": inside}, projection, limit=count)
            return cast(list[Activity], list(rows.sort("starts_at", order)))

        upcoming = fetch({"$gte": now, "$lt": now + ahead}, ASCENDING, limit // 2)
        started = fetch({"$gte": now - back, "$lt": now}, DESCENDING, limit - len(upcoming))
        return [*reversed(upcoming), *started]

    def ids_requiring_approval(self, paths: Iterable[str]) -> list[str]:
        """Return the ids of published activities whose organiser selects the applicants."""
        query = {
            "status": "published",
            "mode": "organiser_chooses",
            "$or": _subtree_conditions(paths),
        }
        return [row["_id"] for row in self._rows.find(query, {"_id": 1})] if query["$or"] else []

    def count_without_person_in_charge(self, paths: Iterable[str]) -> int:
        """Count published activities whose person in charge has left or is suspended."""
        query = {"in_charge_gone": True, "status": "published", "$or": _subtree_conditions(paths)}
        return self._rows.count_documents(query) if query["$or"] else 0

    def count_ended(self, paths: Iterable[str]) -> int:
        """Count activities that have ended but are not closed."""
        inside = _subtree_conditions(paths)
        return self._rows.count_documents({"status": "ended", "$or": inside}) if inside else 0


def _subtree_conditions(paths: Iterable[str]) -> list[Document]:
    """Build the conditions for activities in any of these subtrees."""
    return [{"organisation_path": {"$gte": path, "$lt": path + "\uffff"}} for path in paths]
