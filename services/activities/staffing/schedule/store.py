"""Queries for the shifts of a period and the people in them."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple, cast

from services.activities.core.programme.domain.charge import led_by
from services.activities.core.programme.domain.records import Activity, PlaceCounter
from services.activities.core.programme.store import places
from services.activities.core.programme.store.activities import BY_SHIFT_START, COLLECTION
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.sign_ups import LONGEST_SHIFT
from shared.storage.mongo import Db, Document
from shared.storage.read_cache import cacheable
from shared.storage.subtrees import in_subtrees

_BY_SHIFT = "roster_shift_id_status"
_FIELDS = (
    "status",
    "title",
    "kind",
    "address",
    "organisation_id",
    "organisation_path",
    "person_in_charge_id",
    "charge_ended",
    "team_ids",
    "opens_at",
    *(f"shifts.{name}" for name in ("shift_id", "start", "end", "cancelled")),
    *(f"shifts.roles.{name}" for name in ("role_id", "places", "minimum", "gives")),
)


class CountedActivities(NamedTuple):
    """Activities, with their place counters and their organisations' names by id."""

    activities: list[Activity]
    counters: dict[str, PlaceCounter]
    organisation_names: dict[str, str]


@dataclass(frozen=True, slots=True)
class ShiftQuery:
    """The shifts that overlap a period, in the subtrees at ``paths`` or led by ``in_charge_id``."""

    since: datetime
    until: datetime
    paths: Sequence[str]
    in_charge_id: str | None = None
    is_published: bool = False

    def match_shift(self) -> Document:
        start = {"$gt": self.since - LONGEST_SHIFT, "$lt": self.until}
        return {"start": start, "end": {"$gt": self.since}}


class Schedule:
    """Read access to shifts across activities. Voided activities are left out."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._sign_ups = database["sign_ups"]
        self._places = database[places.COLLECTION]

    def _match(self, query: ShiftQuery) -> Document | None:
        """Return the filter of the shifts' activities, or None if the scope is empty.

        It names every path, so that the index skips those of other counties.
        """
        match: Document = {"shifts": {"$elemMatch": query.match_shift()}, "voided": None}
        match |= {"status": "published"} if query.is_published else {}
        if elsewhere := self.paths_led_elsewhere(query.in_charge_id or "", query.paths):
            led = led_by(query.in_charge_id)
            match["$or"] = [in_subtrees("organisation_path", query.paths), led]
        paths = [*query.paths, *elsewhere]
        return match | in_subtrees("organisation_path", paths) if paths else None

    @cacheable
    def paths_led_elsewhere(self, person_id: str, paths: Sequence[str]) -> list[str]:
        """List the paths outside these subtrees at which the person is in charge of something."""
        query = {"person_in_charge_id": person_id}
        led = self._rows.distinct("organisation_path", query) if person_id else []
        return [path for path in led if not path.startswith(tuple(paths))]

    def get_with_counts(self, ids: Sequence[str]) -> CountedActivities:
        """Load a few activities in one round trip."""
        host = {"from": "organisations", "localField": "organisation_id", "foreignField": "_id"}
        join = {"from": places.COLLECTION, "localField": "_id", "foreignField": "activity_id"}
        pipeline: list[Document] = [
            {"$match": {"_id": {"$in": ids}, "voided": None}},
            {"$project": dict.fromkeys(_FIELDS, 1)},
            {"$lookup": join | {"as": "counters"}},
            {"$lookup": host | {"as": "hosts"}},
        ]
        rows = list(self._rows.aggregate(pipeline))
        counters = {counter["_id"]: counter for row in rows for counter in row.pop("counters")}
        names = {office["_id"]: office["name"] for row in rows for office in row.pop("hosts")}
        return CountedActivities(cast(list[Activity], rows), counters, names)

    def list_shifts(self, query: ShiftQuery, limit: int) -> list[Activity]:
        """Return the earliest shifts, each as its activity with that one shift."""
        if not (match := self._match(query)):
            return []
        pipeline: list[Document] = [
            {"$match": match},
            {"$project": dict.fromkeys(_FIELDS, 1)},
            {"$unwind": "$shifts"},
            {"$match": {f"shifts.{name}": span for name, span in query.match_shift().items()}},
            {"$sort": {"shifts.start": 1, "title": 1, "shifts.shift_id": 1}},
            {"$limit": limit},
            {"$set": {"shifts": ["$shifts"]}},
        ]
        rows = self._rows.aggregate(pipeline, hint=BY_SHIFT_START, batchSize=limit + 1)
        return cast(list[Activity], list(rows))

    def list_activities(self, query: ShiftQuery, limit: int) -> list[Activity]:
        """Return the activities of the earliest shifts, each with its shifts of the period.

        The index gives the order, which costs MongoDB a third of what ``list_shifts`` does.
        """
        if not (match := self._match(query)):
            return []
        rows = self._rows.find(match, _FIELDS, limit=limit, batch_size=limit)
        activities = cast(list[Activity], list(rows.hint(BY_SHIFT_START)))
        for activity in activities:
            activity["shifts"] = [
                shift
                for shift in activity["shifts"]
                if query.since < shift["end"] and shift["start"] < query.until
            ]
        return activities

    def get_counts(self, counter_ids: list[str]) -> dict[str, PlaceCounter]:
        """Return only the counts of these counters, by id."""
        query = {"_id": {"$in": counter_ids}}
        fields = ("taken", "waiting", "applied")
        rows = self._places.find(query, fields, batch_size=len(counter_ids) + 1)
        return {row["_id"]: cast(PlaceCounter, row) for row in rows} if counter_ids else {}

    def list_people(
        self, shift_id: str, statuses: Sequence[str], order: str, limit: int
    ) -> list[SignUp]:
        """Return a shift's first sign-ups by the field ``order``."""
        query = {"shift_id": shift_id, "status": {"$in": list(statuses)}}
        rows = self._sign_ups.find(query, {"outbox": 0}, limit=limit, hint=_BY_SHIFT)
        return cast(list[SignUp], list(rows.sort([(order, 1), ("_id", 1)])))

    def list_names(
        self, shift_ids: Sequence[str], statuses: Sequence[str], limit: int
    ) -> list[SignUp]:
        """Return the shifts' sign-ups, with only the fields that a list of names shows."""
        query = {"shift_id": {"$in": list(shift_ids)}, "status": {"$in": list(statuses)}}
        fields = ["shift_id", "role", "volunteer_id", "name", "name_key"]
        rows = self._sign_ups.find(query, fields, limit=limit, batch_size=limit, hint=_BY_SHIFT)
        return cast(list[SignUp], list(rows))
