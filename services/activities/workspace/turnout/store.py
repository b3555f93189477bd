"""The ``shift_turnout`` collection: one ``CountedShift`` per shift, written with the series.

Each document records what its shift last added to the series. When a shift goes from 3 people to 4,
``refresh`` subtracts the stored counts and adds the new ones.

The field ``place`` is a year and an organisation's path, such as "2026/county/town/". The
``places`` collection is unrelated: it counts the places taken in each role.
"""

from collections.abc import Iterable, Iterator
from datetime import date, datetime, tzinfo
from itertools import islice
from typing import NamedTuple, cast

from pymongo import IndexModel
from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store import activities, places
from services.activities.core.sign_ups.store import sign_ups
from services.activities.workspace.turnout.domain import (
    HOLDING_STATUSES,
    CountedShift,
    DayOf,
    Holders,
    add_shifts,
    count_shifts,
)
from shared.office.overview.series import Tally
from shared.office.overview.store import COLLECTION as SERIES
from shared.office.overview.store import StoredSeries, find_outdated, locator
from shared.replicas.moves import with_current_paths
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.format import Progress
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

COLLECTION = "shift_turnout"
INDEXES = {
    COLLECTION: [
        IndexModel("activity_id", name="activity"),
        IndexModel("place", name="place"),
        IndexModel(["series", "end", "day"], name="unfinished"),
        IndexModel(
            ["start", "place", "short_from", "activity_id", "_id"],
            name="short",
            partialFilterExpression={"short_from": {"$type": "date"}},
        ),
    ]
}
_BATCH_SIZE = 500
_BY_STATUS = "roster_activity_id_status"
_ACTIVITY_FIELDS = (
    "status",
    "organisation_path",
    "opens_at",
    "published_at",
    "cancelled_at",
    *(f"shifts.{name}" for name in ("shift_id", "start", "end", "cancelled")),
    *(f"shifts.roles.{name}" for name in ("role_id", "places", "minimum", "gives")),
)


class ShortShift(NamedTuple):
    shift_id: str
    activity_id: str
    start: datetime


def in_batches(activity_ids: Iterable[str]) -> Iterator[list[str]]:
    remaining = iter(activity_ids)
    while batch := list(islice(remaining, _BATCH_SIZE)):
        yield batch


def _local_day(zone: tzinfo) -> DayOf:
    return lambda shift: shift["start"].astimezone(zone).date().isoformat()


class Turnout:
    """How well shifts were staffed."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._shifts = database[COLLECTION]
        self._activities = database[activities.COLLECTION]
        self._sign_ups = database[sign_ups.COLLECTION]
        self.series = StoredSeries(database)

    def count(
        self,
        activity_ids: list[str],
        holders: Holders,
        day_of: DayOf,
        session: ClientSession | None = None,
    ) -> dict[str, CountedShift]:
        """Count these activities' shifts."""
        query = {"_id": {"$in": activity_ids}, "published_at": {"$ne": None}, "voided": None}
        found = self._activities.find(query, _ACTIVITY_FIELDS, session=session)
        rows = cast(list[Activity], with_current_paths(self._database, found))
        locate = locator(self._database)
        shifts = (shift for row in rows for shift in count_shifts(row, holders, day_of, locate))
        return {shift["_id"]: shift for shift in shifts}

    def recount_holders(
        self, activity_ids: list[str], session: ClientSession | None = None
    ) -> Holders:
        """Count the holders of places from all the activities' sign-ups."""
        return self._group_sign_ups({"activity_id": {"$in": activity_ids}}, session=session)

    def _read_holders(self, activity_ids: list[str], session: ClientSession) -> Holders:
        """Count the holders from the place counters, to avoid reading every sign-up in a rush.

        A back-entry's sign-up is written before its counter. So if the counters' sum differs from
        the number of sign-ups, count from the sign-ups after all.
        """
        query = {"activity_id": {"$in": activity_ids}}
        counters = list(self._database[places.COLLECTION].find(query, session=session))
        holding: Document = {**query, "status": {"$in": HOLDING_STATUSES}}
        total = self._sign_ups.count_documents(holding, session, hint=_BY_STATUS)
        if total != sum(row["taken"] for row in counters):
            return self.recount_holders(activity_ids, session)
        holders = self._group_sign_ups(
            holding | {"status": "no_show"}, session=session, hint=_BY_STATUS
        )
        for row in counters:
            shift = row["shift_id"]
            role = row["role_id"]
            holders[shift, role, "accepted"] = row["taken"] - holders[shift, role, "no_show"]
        return holders

    def _group_sign_ups(self, match: Document, **options: object) -> Holders:
        group = {"_id": ["$shift_id", "$role_id", "$status"], "count": {"$sum": 1}}
        rows = aggregate_in_memory(
            self._sign_ups, [{"$match": match}, {"$group": group}], **options
        )
        return Holders({tuple(row["_id"]): row["count"] for row in rows})

    def get_for_activities(
        self, activity_ids: list[str], session: ClientSession | None = None
    ) -> dict[str, CountedShift]:
        rows = self._shifts.find({"activity_id": {"$in": activity_ids}}, session=session)
        return {row["_id"]: cast(CountedShift, row) for row in rows}

    def refresh(self, activity_ids: list[str], zone: tzinfo, session: ClientSession) -> None:
        """Bring these activities' shifts and the series up to date.

        The lock stops an older count from being committed after a newer one that changed nothing.
        """
        # Concurrent transactions conflict on this document, which is deleted again below.
        self._shifts.insert_one({"_id": "lock"}, session=session)
        stored = self.get_for_activities(activity_ids, session)
        holders = self._read_holders(activity_ids, session)
        counted = self.count(activity_ids, holders, _local_day(zone), session)
        old = {key: shift for key, shift in stored.items() if shift != counted.get(key)}
        self._shifts.delete_many({"_id": {"$in": ["lock", *old]}}, session=session)
        new = [shift for key, shift in counted.items() if shift != stored.get(key)]
        self._add(new, old.values(), session)

    def rebuild(self, zone: tzinfo, progress: Progress = lambda _, __: None) -> None:
        """Count everything afresh. Nothing else may write meanwhile."""
        for name in (COLLECTION, SERIES):
            self._database[name].delete_many({})
        ids = [row["_id"] for row in self._activities.find({}, ["_id"])]
        done = 0
        for batch in in_batches(ids):
            counted = self.count(batch, self.recount_holders(batch), _local_day(zone))
            self._add([*counted.values()], (), None)
            done += len(batch)
            progress(done, len(ids))

    def _add(
        self,
        new: list[CountedShift],
        replaced: Iterable[CountedShift],
        session: ClientSession | None,
    ) -> None:
        tally = Tally()
        add_shifts(tally, replaced, -1)
        add_shifts(tally, new)
        if new:
            self._shifts.insert_many(cast(list[Document], new), session=session)
        self.series.add(tally, session)

    def list_misplaced(self) -> list[str]:
        """Return the ids of the activities that are counted where their organisation used to be."""
        former = [*find_outdated(self._database, self._shifts.distinct("place"))]
        return self._shifts.distinct("activity_id", {"place": {"$in": former}}) if former else []

    def list_unfinished(self, series: list[str], today: date, now: datetime) -> list[CountedShift]:
        """Return the shifts of today and earlier days that have not ended."""
        query = {"series": {"$in": series}, "end": {"$gt": now}, "day": {"$lte": str(today)}}
        return cast(list[CountedShift], list(self._shifts.find(query)))

    def list_unmarked(
        self, series: list[str], now: datetime, closes_by: datetime
    ) -> list[CountedShift]:
        """Return ended shifts, counting only the no-shows who have not been marked yet."""
        pipeline: list[Document] = [
            {
                "$match": {
                    "status": "accepted",
                    "unrecorded": None,
                    "first_in_at": None,
                    "closes_at": {"$lte": closes_by},
                }
            },
            {"$group": {"_id": "$shift_id", "absent": {"$sum": 1}}},
        ]
        groups = aggregate_in_memory(self._sign_ups, pipeline, hint="never_came")
        if not (counts := {group.pop("_id"): group for group in groups}):
            return []
        query = {"_id": {"$in": [*counts]}, "series": {"$in": series}, "end": {"$lte": now}}
        ended = [row for row in self._shifts.find(query, hint="_id_") if "absent" in row["counts"]]
        if not ended:
            return []
        # Nobody is absent from a shift at which no attendance was taken.
        taken = {"shift_id": {"$in": [row["_id"] for row in ended]}, **sign_ups.RECORDED_ON_SITE}
        recorded_ids = self._sign_ups.distinct("shift_id", taken)
        return [
            cast(CountedShift, row | {"counts": counts[row["_id"]]})
            for row in ended
            if row["_id"] in recorded_ids
        ]

    def list_short(self, paths: Iterable[str], now: datetime, until: datetime) -> list[ShortShift]:
        """List the shifts that start before ``until`` and ask for more people, soonest first."""
        years = range(now.year - 1, until.year + 2)  # whatever the time zone
        query: Document = {
            "start": {"$gt": now, "$lt": until},
            "short_from": {"$type": "date", "$lte": now},
        }
        query |= in_subtrees("place", [f"{year}{path}" for path in paths for year in years])
        fields = ["activity_id", "start"]
        rows = self._shifts.find(query, fields, hint="short", batch_size=10 * _BATCH_SIZE)
        return [
            ShortShift(row["_id"], row["activity_id"], row["start"]) for row in rows.sort("start")
        ]
