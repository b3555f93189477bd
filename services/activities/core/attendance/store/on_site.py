"""Database access for on-site work: head counts, offline rosters and undo."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.core.sign_ups.domain.intervals import (
    list_valid_intervals,
    origins_after_reopening,
)
from services.activities.core.sign_ups.domain.records import Interval, OpenCheckIn, SignUp
from services.activities.core.sign_ups.store.changes import (
    Change,
)
from services.activities.core.sign_ups.store.count_cache import LIVE_COUNTS_TTL, CountCache
from services.activities.core.sign_ups.store.writer import SignUpWriter
from shared.context import command_key
from shared.refusal import Conflict
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.time.clock import Clock, system_clock

MAX_WHOLE_ROSTER = 5_000
_SHIFT_INDEX = "roster_shift_id_status"
_ARRIVALS_TTL = timedelta(seconds=1)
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


def _or_retried(condition: Document) -> Document:
    """Widen a filter to the sign-ups that an earlier attempt of this request has changed."""
    key = command_key.get()
    return {"$or": [condition, {"commands": key}]} if key else condition


class ShiftTooLarge(Conflict):
    zh = "本场次超过{limit}人，无法生成签到表或离线名单。请在线点名，或导出名单。"
    en = (
        "A sign-in sheet or an offline roster holds up to {limit} people, and this shift has more. "
        "Take the roll call online, or export the roster."
    )


class OnSite:
    """Repository for organisers running a shift on site."""

    def __init__(self, database: Db, clock: Clock = system_clock) -> None:
        self._rows = database["sign_ups"]
        self._writer = SignUpWriter(database)
        self._cache = CountCache(clock, LIVE_COUNTS_TTL)
        self._arrivals = CountCache(clock, _ARRIVALS_TTL)

    def counts(self, shift_id: str) -> dict[str, int]:
        """Return {expected, there, left}: the numbers accepted, checked in and checked out."""
        return self._cache.get_or_compute(shift_id, lambda: self._count(shift_id))

    def _count(self, shift_id: str) -> dict[str, int]:
        checked_in = {"$cond": [{"$eq": [{"$type": "$open"}, "object"]}, 1, 0]}
        attended = {"$cond": [{"$in": [False, "$intervals.void"]}, 1, 0]}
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
        totals = next(iter(aggregate_in_memory(self._rows, pipeline, hint=_SHIFT_INDEX)), {})
        return {name: int(totals.get(name, 0)) for name in ("expected", "there", "left")}

    def count_arrivals(self, shift_id: str) -> dict[str, int]:
        """Return how many people are "expected" and "came", also as "came <role id>" and so on."""
        return self._arrivals.get_or_compute(shift_id, lambda: self._count_arrivals(shift_id))

    def _count_arrivals(self, shift_id: str) -> dict[str, int]:
        came = {"$cond": [{"$ifNull": ["$first_in_at", False]}, 1, 0]}
        pipeline: list[Document] = [
            {"$match": {"shift_id": shift_id, "status": {"$in": list(_EXPECTED_STATUSES)}}},
            {"$group": {"_id": "$role_id", "expected": {"$sum": 1}, "came": {"$sum": came}}},
        ]
        counts = {"expected": 0, "came": 0}
        for role in aggregate_in_memory(self._rows, pipeline, hint=_SHIFT_INDEX):
            for name in ("expected", "came"):
                counts[name] += role[name]
                counts[f"{name} {role['_id']}"] = role[name]
        return counts

    def list_awaited_ids(self, shift_id: str) -> list[str]:
        """Return the accepted sign-ups without a check-in, or with this command's."""
        query = {"shift_id": shift_id, "status": "accepted", **_or_retried({"first_in_at": None})}
        return [row["_id"] for row in self._rows.find(query, ["_id"], hint=_SHIFT_INDEX)]

    def list_called_at(self, shift_id: str, recorder: str, at: datetime) -> list[SignUp]:
        """Return the sign-ups that one roll call checked in, or that this command has undone."""
        called = {"open.by": "roll_call", "open.recorded_by": recorder, "open.at": at}
        query = {"shift_id": shift_id, **_or_retried(called)}
        return cast(list[SignUp], list(self._rows.find(query, {"outbox": 0}, hint=_SHIFT_INDEX)))

    def list_for_offline(self, shift_id: str, statuses: Sequence[str]) -> list[SignUp]:
        """Return the sign-ups for the offline roster, sorted by name. Raises ShiftTooLarge."""
        query = {"shift_id": shift_id, "status": {"$in": list(statuses)}}
        fields = dict.fromkeys(_OFFLINE_FIELDS, 1)
        rows = list(self._rows.find(query, fields, limit=MAX_WHOLE_ROSTER + 1, hint=_SHIFT_INDEX))
        if len(rows) > MAX_WHOLE_ROSTER:
            raise ShiftTooLarge(limit=f"{MAX_WHOLE_ROSTER:,}")
        return cast(list[SignUp], sorted(rows, key=lambda row: (row["pinyin"] or [row["name"]])[0]))

    def list_for_print(self, shift_id: str, statuses: Sequence[str]) -> list[SignUp]:
        """Return the sign-ups for a printed sign-in sheet, sorted by role and name."""
        rows = self.list_for_offline(shift_id, statuses)
        return sorted(rows, key=lambda row: str(row["role"]))

    def undo_check_in(
        self, row: SignUp, day: str | None, now: datetime, session: ClientSession | None = None
    ) -> bool:
        """Undo the open check-in, counted on ``day`` if at all. Return False on a conflict."""
        remaining = list_valid_intervals(row)
        first = min((interval["check_in_at"] for interval in remaining), default=None)
        pairs = dict(row.get("pairs", {}))
        if day:
            pairs[day] = pairs.get(day, 0) - 1
        change = Change(row, {"open": None, "pairs": pairs}, now)
        return self._writer.save(change.with_first_check_in(first), session)

    def undo_check_out(
        self, row: SignUp, void: Interval, opened: OpenCheckIn, now: datetime
    ) -> bool:
        """Void the last interval and reopen its check-in. Return False on a conflict."""
        fields = origins_after_reopening(row, void["attendance_id"], opened["attendance_id"])
        fields["open"] = opened
        return self._writer.save(Change(row, fields, now, revised_interval=void))
