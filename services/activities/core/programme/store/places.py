"""The ``places`` collection: one capacity counter for each role of each shift.

``PlaceCounter`` in programme/domain/records.py lists its fields.

The counter is also the waitlist's lock. Every transaction that takes, frees, waits for or changes a
place writes it, so a race cannot leave a place free while someone is waiting.

A ``place_id`` here is a counter's id, "<shift id>:<role id>", and not a venue. A counter becomes
*watched* when an accepted volunteer drops out or offers her place to a stand-in. The job
``report_cover`` reviews those, and stores in ``cover`` what the person in charge was notified of.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final, cast

from pymongo import ASCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.activities.core.programme.domain.records import (
    Activity,
    PlaceCounter,
    Record,
    Role,
    counter_id,
    required,
)
from shared.storage.mongo import Db, Document

COLLECTION = "places"
INDEXES = [
    IndexModel([("activity_id", ASCENDING)]),
    IndexModel(
        [("waiting", ASCENDING)],
        name="waited_for",
        partialFilterExpression={"waiting": {"$gt": 0}},
    ),
    IndexModel("is_watched", sparse=True),
]
_COUNTS: Final = ("taken", "waiting", "applied", "queued")
# For an update that lowers ``taken``. Within that stage, "$taken" is still the old value.
_NOTE_DROP: Document = {"taken_before": {"$max": ["$taken_before", "$taken"]}, "is_watched": True}


def _can_take(counter: PlaceCounter, count: int) -> bool:
    return counter["taken"] + count <= counter["places"] and not counter["waiting"]


def _list_blank_counters(activity: Activity) -> Iterator[tuple[str, Role, Document]]:
    """Yield each role with its counter's id, and the fields with which that counter starts."""
    for shift in activity["shifts"]:
        for role in shift["roles"]:
            blank = {
                "activity_id": activity["_id"],
                "shift_id": shift["shift_id"],
                "role_id": role["role_id"],
                **dict.fromkeys(_COUNTS, 0),
            }
            yield counter_id(shift["shift_id"], role["role_id"]), role, blank


class Places:
    """Repository of capacity counters. Write them in the same transaction as the sign-ups."""

    def __init__(self, database: Db) -> None:
        self.rows = cast("Collection[PlaceCounter]", database[COLLECTION])

    def get(self, place_id: str, session: ClientSession | None = None) -> PlaceCounter | None:
        return self.rows.find_one({"_id": place_id}, session=session)

    def get_many(self, place_ids: list[str]) -> dict[str, PlaceCounter]:
        if not place_ids:  # saves a round trip
            return {}
        return {row["_id"]: row for row in self.rows.find({"_id": {"$in": place_ids}})}

    def list_for_activities(self, activity_ids: list[str]) -> list[PlaceCounter]:
        return list(self.rows.find({"activity_id": {"$in": activity_ids}}))

    def get_for_activity(self, activity_id: str, session: ClientSession) -> dict[str, PlaceCounter]:
        """Return an activity's counters, keyed by id."""
        counters = self.rows.find({"activity_id": activity_id}, session=session)
        return {row["_id"]: row for row in counters}

    def set_places(self, activity: Activity, revision: int, session: ClientSession) -> None:
        """Set the capacity of each role of ``activity``; new counters start at zero.

        Unchanged counters are written too, to force a conflict with concurrent sign-ups.
        """
        writes = [
            UpdateOne(
                {"_id": place_id},
                {
                    "$set": {"places": role["places"], "activity_revision": revision},
                    "$unset": {"started": ""},
                    "$setOnInsert": blank,
                },
                upsert=True,
            )
            for place_id, role, blank in _list_blank_counters(activity)
        ]
        self.rows.bulk_write(writes, session=session)

    def remove(self, place_ids: Iterable[str], session: ClientSession) -> None:
        self.rows.delete_many({"_id": {"$in": list(place_ids)}}, session=session)

    def can_take_all(self, place_ids: Iterable[str], session: ClientSession) -> bool:
        """Return whether each role has nobody waiting, and a free place each time it is listed."""
        needed = Counter(place_ids)
        counters = self.rows.find({"_id": {"$in": [*needed]}}, session=session)
        return all(_can_take(row, needed[row["_id"]]) for row in counters)

    def take_or_queue(
        self, place_id: str, session: ClientSession, *, allow_accept: bool = True
    ) -> PlaceCounter:
        """Apply ``PlaceCounters.take_or_queue`` at once."""
        counters = PlaceCounters(self, session)
        counter = counters.take_or_queue(place_id, allow_accept=allow_accept)
        counters.flush()
        return counter

    def lock(self, place_id: str, session: ClientSession) -> PlaceCounter:
        """Return a counter, locked for the transaction. Raises LookupError."""
        counter = self.rows.find_one_and_update(
            {"_id": place_id}, {"$inc": {"turn": 1}}, session=session
        )
        if counter is None:
            raise LookupError(f"no place counter {place_id}")
        return counter

    def take(self, place_id: str, session: ClientSession, **deltas: int) -> bool:
        """Take a free place, bypassing the waitlist, and apply ``deltas`` to the other counts."""
        result = self.rows.update_one(
            {"_id": place_id, "$expr": {"$lt": ["$taken", "$places"]}},
            {"$inc": {"taken": 1, **deltas}},
            session=session,
        )
        return result.modified_count == 1

    def adjust_counts(self, place_id: str, session: ClientSession, **deltas: int) -> None:
        """Increment or decrement counts, for example ``taken=-1``."""
        fields: Document = {key: {"$add": [f"${key}", delta]} for key, delta in deltas.items()}
        if deltas.get("taken", 0) < 0:
            fields |= _NOTE_DROP
        self.rows.update_one({"_id": place_id}, [{"$set": fields}], session=session)

    def set_counts(
        self,
        activities: Sequence[Activity],
        counts: Mapping[str, Mapping[str, int]],
        session: ClientSession | None,
    ) -> None:
        """Overwrite the activities' counters from sign-up counts by counter id and status.

        An activity that was recorded afterwards gets a role's counter with its first sign-up.
        """
        query = {"activity_id": {"$in": [activity["_id"] for activity in activities]}}
        stored = {row["_id"]: row["taken"] for row in self.rows.find(query, session=session)}
        blanks = {
            place_id: {**blank, "places": role["places"], "activity_revision": activity["revision"]}
            for activity in activities
            for place_id, role, blank in _list_blank_counters(activity)
            if place_id in counts and place_id not in stored
        }
        writes = []
        for place_id in (*stored, *blanks):
            rows = counts.get(place_id, {})
            numbers: Document = {
                **blanks.get(place_id, {}),
                "taken": rows.get("accepted", 0) + rows.get("no_show", 0),
                "waiting": rows.get("waitlisted", 0),
                "applied": rows.get("applied", 0),
            }
            if numbers["taken"] < stored.get(place_id, 0):
                numbers |= _NOTE_DROP
            is_new = place_id in blanks
            writes.append(UpdateOne({"_id": place_id}, [{"$set": numbers}], upsert=is_new))
        if writes:
            self.rows.bulk_write(writes, session=session)

    def list_watched(self) -> list[PlaceCounter]:
        return list(self.rows.find({"is_watched": True}))

    def note_offer(
        self, place_id: str, offer_id: str, reported: Record | None, session: ClientSession
    ) -> None:
        """Record what was reported about an open offer, or with None that it has closed."""
        offer = {offer_id: {"$literal": reported} if reported else "$$REMOVE"}
        fields = {"cover": {"offers": offer}, "is_watched": True}
        self.rows.update_one({"_id": place_id}, [{"$set": fields}], session=session)

    def save_cover(self, place_id: str, cover: Record | None, session: ClientSession) -> None:
        """Store what ``report_cover`` has reported. With None the counter is no longer watched."""
        update: Document = {"$unset": {"taken_before": ""}}
        if cover is None:
            update["$unset"] |= {"cover": "", "is_watched": ""}
        else:
            update["$set"] = {"cover": cover}
        self.rows.update_one({"_id": place_id}, update, session=session)

    def set_started(self, place_id: str, session: ClientSession) -> None:
        """Exclude a counter from ``list_promotable``, as nobody is promoted after the start."""
        self.rows.update_one({"_id": place_id}, {"$set": {"started": True}}, session=session)

    def list_promotable(self) -> list[PlaceCounter]:
        """Return the counters that have both a free place and a waitlist."""
        return list(
            self.rows.find(
                {"waiting": {"$gt": 0}, "started": None, "$expr": {"$lt": ["$taken", "$places"]}},
                hint="waited_for",
            )
        )


class PlaceCounters:
    """The counters of one transaction: locked at first use, changed in memory, written by flush.

    Without a session, as for a preview, they are only read.
    """

    def __init__(self, places: Places, session: ClientSession | None) -> None:
        self._places = places
        self._session = session
        self._locked: dict[str, PlaceCounter] = {}
        self.changed: dict[str, PlaceCounter] = {}

    def get(self, place_id: str) -> PlaceCounter:
        if place_id not in self._locked:
            if self._session is None:
                self._locked[place_id] = required(self._places.get(place_id))
            else:
                self._locked[place_id] = self._places.lock(place_id, self._session)
        return self.changed.get(place_id) or self._locked[place_id]

    def adjust_counts(self, place_id: str, **deltas: int) -> PlaceCounter:
        """Increment or decrement counts, for example ``taken=-1``, and return the counter."""
        counter: Record = self.get(place_id)
        counts = {key: counter[key] + delta for key, delta in deltas.items()}
        self.changed[place_id] = cast(PlaceCounter, {**counter, **counts})
        return self.changed[place_id]

    def can_take_all(self, place_ids: Iterable[str]) -> bool:
        """Return whether each role has nobody waiting, and a free place each time it is listed."""
        return all(_can_take(self.get(key), count) for key, count in Counter(place_ids).items())

    def take_or_queue(self, place_id: str, *, allow_accept: bool = True) -> PlaceCounter:
        """Take a place, or the next waitlist number if the role is full or others are waiting.

        Returns the updated counter; its ``got_place`` field is True if a place was taken.
        """
        if allow_accept and _can_take(self.get(place_id), 1):
            return self.adjust_counts(place_id, taken=1) | {"got_place": True}
        return self.adjust_counts(place_id, waiting=1, queued=1) | {"got_place": False}

    def flush(self) -> None:
        writes = [
            UpdateOne({"_id": place_id}, {"$set": {key: counter[key] for key in _COUNTS}})
            for place_id, counter in self.changed.items()
        ]
        if writes:
            self._places.rows.bulk_write(writes, session=self._session)
