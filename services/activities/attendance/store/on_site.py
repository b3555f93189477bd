"""Database access for on-site work: head counts, offline rosters, walk-in search and undo."""

from collections.abc import Sequence
from typing import cast

from pymongo import ASCENDING

from services.activities.programme.domain.records import required
from services.activities.sign_ups.domain.records import Interval, OpenCheckIn, SignUp
from services.activities.sign_ups.store.count_cache import LIVE_COUNTS_TTL, CountCache
from services.activities.sign_ups.store.roster_query import name_search_filter
from shared.replicas.volunteers import number_variants
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry
from shared.storage.repeats import push_command_id
from shared.storage.subtrees import in_subtrees
from shared.time.clock import Clock, system_clock

_SHIFT_INDEX = "roster_shift_id_status"
_TIMEOUT_MS = 3000
_OFFLINE_FIELDS = (
    "volunteer_id",
    "number",
    "name",
    "pinyin",
    "phone",
    "role",
    "status",
    "open",
    "intervals",
    "unmet",
)
_EXPECTED_STATUSES = ("accepted", "no_show")


class OnSite:
    """Repository for organisers running a shift on site."""

    def __init__(self, database: Db, clock: Clock = system_clock) -> None:
        self._rows = database["sign_ups"]
        self._people = database["people"]
        self._cache = CountCache(clock, LIVE_COUNTS_TTL)

    def counts(self, shift_id: str) -> dict[str, int]:
        """Return {expected, there, left}: the numbers accepted, checked in and checked out."""
        return self._cache.get_or_compute(shift_id, lambda: self._count(shift_id))

    def _count(self, shift_id: str) -> dict[str, int]:
        checked_in = {"$cond": [{"$eq": [{"$type": "$open"}, "object"]}, 1, 0]}
        attended = {"$cond": [{"$gt": [{"$size": "$intervals"}, 0]}, 1, 0]}
        pipeline: list[Document] = [
            {"$match": {"shift_id": shift_id, "status": {"$in": list(_EXPECTED_STATUSES)}}},
            {"$project": {"there": checked_in, "came": attended}},
            {
                "$group": {
                    "_id": None,
                    "expected": {"$sum": 1},
                    "there": {"$sum": "$there"},
                    "left": {"$sum": {"$cond": [{"$eq": ["$there", 1]}, 0, "$came"]}},
                }
            },
        ]
        totals = next(iter(self._rows.aggregate(pipeline, hint=_SHIFT_INDEX)), {})
        return {name: int(totals.get(name, 0)) for name in ("expected", "there", "left")}

    def list_for_offline(self, shift_id: str, statuses: Sequence[str], limit: int) -> list[SignUp]:
        """Return the sign-ups for the offline roster, sorted by name."""
        query = {"shift_id": shift_id, "status": {"$in": list(statuses)}}
        rows = self._rows.find(
            query, dict.fromkeys(_OFFLINE_FIELDS, 1), limit=limit, hint=_SHIFT_INDEX
        )
        return cast(list[SignUp], sorted(rows, key=lambda row: (row["pinyin"] or [row["name"]])[0]))

    def list_for_print(self, shift_id: str, statuses: Sequence[str], limit: int) -> list[SignUp]:
        """Return the sign-ups for a printed sign-in sheet, sorted by role and name."""
        rows = self.list_for_offline(shift_id, statuses, limit)
        return sorted(rows, key=lambda row: str(row["role"]))

    def search_volunteers(
        self, text: str, phones: Sequence[str], scopes: Sequence[str], limit: int
    ) -> list[Document]:
        """Find active volunteers by their volunteer number, or that of a merged duplicate.

        Within the ``scopes`` paths, also match ``phones``, part of the name or its pinyin.
        """
        matchers: list[Document] = [name_search_filter(text)]
        matchers += [{"phone": {"$in": list(phones)}}] if phones else []
        by_number: Document = {"number": {"$in": number_variants(text)}}
        kept_ids = self._people.distinct("merged_into", by_number)
        alternatives: list[Document] = [by_number, {"_id": {"$in": kept_ids}}]
        if scopes:
            alternatives.append({**in_subtrees("organisation_path", scopes), "$or": matchers})
        people = self._people.find({"$or": alternatives, "status": "active"}, limit=limit)
        return list(people.sort("name", ASCENDING).max_time_ms(_TIMEOUT_MS))

    def undo_check_in(self, row: SignUp, day: str) -> bool:
        """Undo the open check-in. Return False if it has changed since it was read."""
        first = min((interval["check_in_at"] for interval in row["intervals"]), default=None)
        change: Document = {"$set": {"open": None}, "$inc": {f"pairs.{day}": -1}}
        if first:
            change["$set"]["first_in_at"] = first
        else:  # null would win the next check-in's $min, leaving the volunteer absent
            change["$unset"] = {"first_in_at": ""}
        if commands := push_command_id():
            change["$push"] = commands
        expected = {"_id": row["_id"], "open.attendance_id": required(row["open"])["attendance_id"]}
        return self._rows.update_one(expected, change).matched_count == 1

    def undo_check_out(
        self, row: SignUp, void: Interval, opened: OpenCheckIn, event: OutboxEntry
    ) -> bool:
        """Void the last interval and reopen its check-in. Return False on a conflict."""
        expected = {"attendance_id": void["attendance_id"], "revision": void["revision"] - 1}
        result = self._rows.update_one(
            {"_id": row["_id"], "open": None, "intervals": {"$elemMatch": expected}},
            {
                "$set": {"intervals.$": dict(void), "open": dict(opened)},
                "$push": {"outbox": event, **push_command_id()},
            },
        )
        return result.matched_count == 1
