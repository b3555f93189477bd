"""Queries for the public activity listing and calendar. Long text fields are not loaded."""

from datetime import datetime
from typing import cast

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.activities import BY_SHIFT_START, COLLECTION
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_or_above

_PUBLIC_STATUSES = ("published", "ended", "closed")
_SUMMARY_PROJECTION = dict.fromkeys(
    (
        "status",
        "title",
        "kind",
        "address",
        "place_id",
        "picture_id",
        "organisation_id",
        "organisation_path",
        "person_in_charge_id",
        "mode",
        "opens_at",
        "closes_at",
        "minimum_age",
        "maximum_age",
        "qualifications",
        "team_ids",
        "shifts",
        "series",
    ),
    1,
)


class Programme:
    """Read access to public activities, excluding drafts and cancelled ones."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def list_starting_between(
        self, begin: datetime, end: datetime, limit: int, *, include_ended: bool, path: str = ""
    ) -> list[Activity]:
        """Return the first ``limit`` activities with an uncancelled shift starting in [begin, end).

        With ``include_ended``, include ended and closed activities. With ``path``, only those of
        that subtree and of the organisations above it.
        """
        match: Document = {
            "status": {"$in": list(_PUBLIC_STATUSES)} if include_ended else "published",
            "shifts": {"$elemMatch": {"cancelled": None, "start": {"$gte": begin, "$lt": end}}},
        }
        match |= in_or_above("organisation_path", path) if path else {}
        rows = self._rows.find(match, _SUMMARY_PROJECTION, limit=limit, batch_size=limit)
        return cast(list[Activity], list(rows.hint(BY_SHIFT_START)))

    def kinds(self, now: datetime) -> list[str]:
        """Return the kinds of upcoming activities, sorted."""
        return sorted(self._distinct_values("kind", now))

    def organisation_ids(self, now: datetime) -> set[str]:
        """Return the ids of organisations with upcoming activities."""
        return set(self._distinct_values("organisation_id", now))

    def _distinct_values(self, field: str, now: datetime) -> list[str]:
        """Return a field's distinct values among upcoming activities, using only the index."""
        upcoming = {"status": "published", "ends_at": {"$gt": now}}
        pipeline: list[Document] = [{"$match": upcoming}, {"$group": {"_id": f"${field}"}}]
        return [row["_id"] for row in aggregate_in_memory(self._rows, pipeline)]
