"""The query for the shifts of a period."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import cast

from services.activities.programme.domain.records import Activity
from services.activities.programme.store.activities import COLLECTION
from services.activities.sign_ups.store.sign_ups import LONGEST_SHIFT
from shared.replicas.volunteers import subtree_conditions
from shared.storage.mongo import Db, Document

_FIELDS = (
    "status",
    "title",
    "kind",
    "address",
    "organisation_id",
    "organisation_path",
    "person_in_charge_id",
    "team_ids",
    "opens_at",
    "shifts",
)


@dataclass(frozen=True, slots=True)
class ShiftQuery:
    """The shifts that overlap a period, in the subtrees at ``paths`` or led by ``in_charge_id``."""

    since: datetime
    until: datetime
    paths: Sequence[str]
    in_charge_id: str | None = None
    team_id: str | None = None
    is_published: bool = False


class Schedule:
    """Read access to shifts across activities. Voided activities are left out."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def list_shifts(self, query: ShiftQuery, limit: int) -> list[Activity]:
        """Return the earliest shifts, each as its activity with that one shift."""
        scope = subtree_conditions("organisation_path", query.paths)
        scope += [{"person_in_charge_id": query.in_charge_id}] if query.in_charge_id else []
        if not scope:
            return []
        start = {"$gt": query.since - LONGEST_SHIFT, "$lt": query.until}
        end = {"$gt": query.since}
        match: Document = {
            "shifts": {"$elemMatch": {"start": start, "end": end}},
            "$or": scope,
            "voided": None,
        }
        match |= {"team_ids": query.team_id} if query.team_id else {}
        match |= {"status": "published"} if query.is_published else {}
        pipeline: list[Document] = [
            {"$match": match},
            {"$project": dict.fromkeys(_FIELDS, 1)},
            {"$unwind": "$shifts"},
            {"$match": {"shifts.start": start, "shifts.end": end}},
            {"$sort": {"shifts.start": 1, "title": 1, "shifts.shift_id": 1}},
            {"$limit": limit},
            {"$set": {"shifts": ["$shifts"]}},
        ]
        rows = self._rows.aggregate(pipeline, hint={"shifts.start": 1}, batchSize=limit + 1)
        return cast(list[Activity], list(rows))
