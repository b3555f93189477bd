"""The fact rows (collection ``lines``, see domain/rows.py) and the rollups written with them.

months  _id = what|kind|path|day; what, kind, path, day (first of the month), and the sums
        rows, people, minutes, fen

A county's year has 184,000 attendance rows but only 10,000 monthly sums. Sessions and courses
are summed in held.py, and distinct volunteers in histories.py.
"""

from collections.abc import Iterable, Mapping
from typing import Literal, NamedTuple

from pymongo import ASCENDING, DESCENDING, DeleteOne, IndexModel, InsertOne, ReplaceOne, UpdateOne
from pymongo.client_session import ClientSession

from services.registers.core.figures.domain.figures import (
    SCHEDULED_TYPES,
    SUM_FIELDS,
    Period,
)
from services.registers.core.figures.domain.held import HELD_FIELDS
from services.registers.core.figures.domain.rows import Line
from services.registers.core.figures.domain.service_rows import attendance_rows
from services.registers.core.figures.store.held import HeldSums
from services.registers.core.figures.store.histories import (
    Histories,
    Write,
)
from services.registers.core.figures.store.moves import Moves
from services.registers.core.figures.store.rollups import (
    MONTHS,
    ROLLUP_FIELDS,
    rollup_deltas,
)
from services.registers.core.figures.store.row_sums import RowSums
from shared.storage import paging
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.read_cache import cacheable
from shared.storage.rows import days_within

COLLECTION = "lines"
_ORDER = paging.Keyset(DESCENDING, {"day": paging.checked(str), "_id": paging.checked(str)})
_QUERY_PREFIX = [(name, ASCENDING) for name in ("what", "day", "path")]
_COUNTED = {"what": {"$exists": True}}  # an attendance has no type until it is credited
INDEXES = {
    COLLECTION: [
        IndexModel([("ids", ASCENDING), *_ORDER.sort], name="ids"),
        IndexModel(["what", *_ORDER.sort, "path"], name="newest", partialFilterExpression=_COUNTED),
        IndexModel([("path", ASCENDING)], name="path"),
        IndexModel([("who", ASCENDING)], name="who", sparse=True),
        # Covering indexes for session and course sums, distinct people by kind, and the sessions of
        # a plan item or project.
        IndexModel(
            [*_QUERY_PREFIX, *((name, ASCENDING) for name in ("people", "fen", "ends"))],
            name="day",
            partialFilterExpression=_COUNTED,
        ),
        IndexModel(
            [(name, ASCENDING) for name in ("what", "kind", "day", "path", "who")],
            name="kind",
            partialFilterExpression=_COUNTED,
        ),
        IndexModel(
            [(name, ASCENDING) for name in ("ids", "what", "day", "path", *SUM_FIELDS, "ends")],
            name="held",
            partialFilterExpression={"what": {"$in": [*SCHEDULED_TYPES]}},
        ),
    ],
    MONTHS: [
        IndexModel(
            [*_QUERY_PREFIX, *((name, ASCENDING) for name in ("kind", "rows", *SUM_FIELDS))],
            name="sums",
        )
    ],
}


class DayOfService(NamedTuple):
    """The volunteers who served on one day of an activity, and their credited minutes."""

    volunteer_ids: list[str]
    minutes: int


class Lines:
    """Write fact rows together with their precomputed sums, and look rows up."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._months = database[MONTHS]
        self._moves = Moves(database)
        self._histories = Histories(database)
        self.held = HeldSums(database)
        self.sums = RowSums(self._rows)

    def get_many(self, keys: Iterable[str], session: ClientSession) -> dict[str, Line]:
        """Return the stored rows by id."""
        rows = self._rows.find({"_id": {"$in": [*keys]}}, session=session)
        return {line["_id"]: line for line in rows}

    def list_for_people(
        self, ids: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, Line]:
        """Return these volunteers' rows by id."""
        rows = self._rows.find({"who": {"$in": [*ids]}}, session=session)
        return {line["_id"]: line for line in rows}

    def list_learners(
        self, ids: Iterable[str], course_ids: Iterable[str], session: ClientSession
    ) -> dict[str, Line]:
        """Return these volunteers' rows in these courses by id, without reading their history."""
        query = {"ids": {"$in": [*course_ids]}, "who": {"$in": [*ids]}, "for": "learner"}
        return {line["_id"]: line for line in self._rows.find(query, session=session, hint="ids")}

    def move_batch(self, path: str, limit: int, session: ClientSession) -> int:
        """Give some rows at exactly this path their organisation's current one; return how many."""
        found = self._rows.find(
            {"path": path}, {*ROLLUP_FIELDS, *HELD_FIELDS}, limit=limit, session=session
        )
        before = {line["_id"]: line for line in found}
        after = self._moves.with_current_paths(before, session)
        if after == before:
            return 0
        [current] = {line["path"] for line in after.values() if line}
        self._rows.update_many(
            {"_id": {"$in": [*before]}}, {"$set": {"path": current}}, session=session
        )
        self._update_rollup(rollup_deltas(before.values(), after.values()), session)
        self.held.record(before.values(), after.values(), session)
        return len(before)

    def put(
        self, before: Mapping[str, Line], after: Mapping[str, Line | None], session: ClientSession
    ) -> int:
        """Write changed rows (None deletes) and update the rollup and the series.

        ``before`` must hold the stored rows among ``after``, as read in this transaction. Returns
        the number changed, including rows whose organisation has moved.
        """
        relocated = self._moves.with_current_paths(after, session)
        changed = {key: new for key, new in relocated.items() if new != before.get(key)}
        if not changed:
            return 0
        writes: list[Write] = []
        for key, new in changed.items():
            if new is None:
                writes.append(DeleteOne({"_id": key}))
            elif key in before:
                writes.append(ReplaceOne({"_id": key}, new))
            else:
                writes.append(InsertOne({**new, "_id": key}))
        self._rows.bulk_write(writes, ordered=False, session=session)
        replaced = [before.get(key) for key in changed]
        self._update_rollup(rollup_deltas(replaced, changed.values()), session)
        self._histories.record(replaced, changed.values(), session)
        self.held.record(replaced, changed.values(), session)
        return len(changed)

    def put_attendances(
        self, before: Mapping[str, Line], after: Mapping[str, Line], session: ClientSession
    ) -> None:
        """Write presence and learner rows with their totals recomputed."""
        course_ids = {row["ids"][0] for row in after.values() if row["for"] == "learner"}
        courses: dict[str, Line] = {}
        if course_ids:
            self._lock_courses(session)
            courses = self.get_many(course_ids, session)
        # A shift that spans months has an extra row for each later one. Set all former rows to
        # None, which deletes them, and then overwrite those that still exist.
        rows: dict[str, Line | None] = {}
        for row in before.values():
            rows |= dict.fromkeys(attendance_rows(row, None))
        later_months = rows.keys() - before.keys()
        stored = {**before, **self.get_many(later_months, session)} if later_months else before
        for row in after.values():
            rows |= attendance_rows(row, courses.get(row["ids"][0]))
        self.put(stored, rows, session)

    def redate_learners(self, course_ids: list[str], session: ClientSession) -> None:
        """Give the learners of these courses their course's current date."""
        if course_ids:
            self._lock_courses(session)
            # Requiring ``for`` leaves out the head counts of classes that had no enrolled learners.
            query = {"ids": {"$in": course_ids}, "what": "learner", "for": "learner"}
            rows = self._rows.find(query, session=session)
            learners = {row["_id"]: row for row in rows}
            self.put_attendances(learners, learners, session)

    def _lock_courses(self, session: ClientSession) -> None:
        """Make a course's change conflict with a concurrent new learner, which it cannot see."""
        # Two transactions that write the same document conflict, even if it is deleted again.
        lock = {"_id": "courses-lock"}
        self._rows.insert_one(lock, session=session)
        self._rows.delete_one(lock, session=session)

    def _update_rollup(self, deltas: Mapping[str, Document], session: ClientSession) -> None:
        """Apply the deltas. MongoDB inserts in bulk but upserts row by row, so read first.

        Each delta has the rollup's identifying fields under "of", and the changes under "sums".
        """
        keys = sorted(key for key, delta in deltas.items() if any(delta["sums"].values()))
        if not keys:
            return
        stored = self._months.find({"_id": {"$in": keys}}, ["rows"], session=session)
        counts = {row["_id"]: row["rows"] for row in stored}
        writes: list[Write] = []
        for key in keys:
            amounts = deltas[key]["sums"]
            if counts.get(key, 0) + amounts["rows"] == 0:
                writes.append(DeleteOne({"_id": key}))
            elif key in counts:
                writes.append(UpdateOne({"_id": key}, {"$inc": amounts}))
            else:
                writes.append(InsertOne({"_id": key, **deltas[key]["of"], **amounts}))
        self._months.bulk_write(writes, ordered=False, session=session)

    @cacheable
    def first_days(self) -> dict[str, str]:
        """Return the earliest day of each row type, from one index entry each."""
        pipeline: list[Document] = [
            {"$match": {"what": {"$gt": ""}}},
            {"$sort": {"what": 1, "day": 1}},
            {"$group": {"_id": "$what", "day": {"$first": "$day"}}},
        ]
        return {row["_id"]: row["day"] or "" for row in aggregate_in_memory(self._rows, pipeline)}

    def types_until(self, last_day: str) -> set[str]:
        """Return the row types that anyone had recorded by that day. The others need no query."""
        return {what for what, first in self.first_days().items() if first <= last_day}

    def linked_ids(self, match: Document) -> set[str]:
        return set(self._rows.distinct("ids", match))

    def paths(self, match: Document) -> set[str]:
        return set(self._rows.distinct("path", match))

    def has_row_without_level(self, match: Document) -> bool:
        return self._rows.find_one(match | {"level": None}, {"_id": 1}) is not None

    def has_undated_row(self, match: Document, entered_since: str) -> bool:
        """Check for a row without a stated date. Its ``day`` is the day of its entry."""
        undated = {"stated": "", "day": {"$gte": entered_since}}
        return self._rows.find_one(match | undated, {"_id": 1}) is not None

    def has_any(self, types: Iterable[str], path: str, period: Period) -> bool:
        """Check whether a subtree has a row of these types in the period."""
        rows = {"what": {"$in": [*types]}, "day": days_within(*period)}
        query = {"$and": [rows, self._moves.subtree_filter(path, period)]}
        return self._rows.find_one(query, {"_id": 1}) is not None

    def last_days(self, keys: Iterable[str]) -> dict[str, str]:
        """Return the latest session or course date for each linked id that has one."""
        id_filter = {"ids": {"$in": [*keys]}}
        pipeline: list[Document] = [
            {"$match": {**id_filter, "what": {"$in": ["session", "course"]}}},
            {"$unwind": "$ids"},
            {"$match": id_filter},
            {"$group": {"_id": "$ids", "day": {"$max": "$day"}}},
        ]
        return {row["_id"]: row["day"] for row in aggregate_in_memory(self._rows, pipeline)}

    def first_sessions(self, keys: Iterable[str], per: Literal["year", "day"]) -> list[Document]:
        """Return each linked activity's ``activity_id``, ``path`` and first ``day`` per period."""
        period = {"$substrBytes": ["$day", 0, 4]} if per == "year" else "$day"
        activity_and_period = {"id": {"$first": "$ids"}, "period": period}
        first = {"day": {"$min": "$day"}, "path": {"$first": "$path"}}
        pipeline: list[Document] = [
            {"$match": {"ids": {"$in": [*keys]}, "what": {"$in": ["session", "course"]}}},
            {"$group": {"_id": activity_and_period, **first}},
            {"$set": {"activity_id": "$_id.id"}},
        ]
        return [*aggregate_in_memory(self._rows, pipeline)]

    def first_day(self, key: str) -> str | None:
        """Return the earliest day, month or year of the rows that are linked to an id."""
        row = self._rows.find_one({"ids": key, **_COUNTED}, ["day"], sort=[("day", ASCENDING)])
        return row["day"] if row else None

    def linked_within(self, keys: Iterable[str], period: Period) -> set[str]:
        """Return those of the ids that have a session, course or expense in the period."""
        if not (wanted := {*keys}):
            return set()
        query = {"ids": {"$in": sorted(wanted)}, "day": days_within(*period), **_COUNTED}
        return wanted.intersection(self._rows.distinct("ids", query))

    def get_histories(self, keys: Iterable[str]) -> dict[str, Document]:
        """Return the ``history`` of these teams or organisations."""
        rows = self._rows.find({"_id": {"$in": [*keys]}}, ["history"])
        return {row["_id"]: row["history"] for row in rows}

    def session_totals(
        self, keys: Iterable[str], first: str, last: str, now: str
    ) -> dict[str, dict[str, int]]:
        """Return the sessions and people reached in a date range for each linked id."""
        id_filter = {"ids": {"$in": [*keys]}}
        sums = {"sessions": {"$sum": 1}, "people": {"$sum": "$people"}}
        pipeline: list[Document] = [
            {"$match": {**id_filter, "what": "session", "day": {"$gte": first, "$lte": last}}},
            {"$match": {"ends": {"$lte": now}}},
            {"$unwind": "$ids"},
            {"$match": id_filter},
            {"$group": {"_id": "$ids", **sums}},
        ]
        return {row.pop("_id"): row for row in aggregate_in_memory(self._rows, pipeline)}

    def attendance_by_day(
        self, what: str, activity_ids: Iterable[str]
    ) -> dict[tuple[str, str], int]:
        """Count attendances by (activity, day); ``what`` is "presence" or "learner"."""
        pipeline: list[Document] = [
            {"$match": {"ids": {"$in": [*activity_ids]}, "what": what}},
            {
                "$group": {
                    "_id": {"id": {"$first": "$ids"}, "day": "$day"},
                    "n": {"$sum": "$people"},
                }
            },
        ]
        rows = aggregate_in_memory(self._rows, pipeline)
        return {(row["_id"]["id"], row["_id"]["day"]): row["n"] for row in rows}

    def service_by_day(self, activity_ids: Iterable[str]) -> dict[tuple[str, str], DayOfService]:
        """Return the credited service by (activity, day)."""
        pipeline: list[Document] = [
            {"$match": {"ids": {"$in": [*activity_ids]}, "what": "presence"}},
            {
                "$group": {
                    "_id": {"id": {"$first": "$ids"}, "day": "$day"},
                    "who": {"$addToSet": "$who"},
                    "minutes": {"$sum": "$minutes"},
                }
            },
        ]
        return {
            (row["_id"]["id"], row["_id"]["day"]): DayOfService(row["who"], row["minutes"])
            for row in aggregate_in_memory(self._rows, pipeline)
        }

    def page(self, match: Document, cursor: str | None, limit: int) -> paging.Page[Line]:
        """Return a page of matching rows, newest first."""
        return _ORDER.find(self._rows, match, cursor, limit, {"parts": 0})
