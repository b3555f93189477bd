"""Roster queries over sign-ups, with sorting and keyset pagination.

There is an index for every sort within an activity, for start time within a team or organisation,
and for name within an organisation, so later pages cost the same as the first.
"""

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple, TypedDict, cast

from pymongo import ASCENDING, DESCENDING, IndexModel

from services.activities.core.replicas.store.people import list_inactive_ids
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.count_cache import LIVE_COUNTS_TTL, CountCache
from services.activities.core.sign_ups.store.roster_query import RosterQuery, finished_condition
from services.activities.core.sign_ups.store.sign_ups import LONGEST_SHIFT
from shared.storage import paging
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.time.clock import Clock, system_clock

SORTS: dict[str, tuple[str, ...]] = {
    "name": ("name_key", "_id"),
    "start": ("start", "name_key", "_id"),
    "status": ("status", "name_key", "_id"),
    "check_in": ("first_in_at", "_id"),
}
_LATEST_FIRST = [(field, DESCENDING) for field in SORTS["start"]]
_NULLABLE = ("first_in_at",)
_TIMEOUT_MS = 5000
MAX_COUNTED = 10_000
_SCOPES = (
    *(("activity_id", sort) for sort in SORTS),
    ("shift_id", "status"),
    ("team_ids", "start"),
)
INDEXES = [
    IndexModel(
        [(scope, ASCENDING), *((field, ASCENDING) for field in SORTS[sort])],
        name=f"roster_{scope}_{sort}",
    )
    for scope, sort in _SCOPES
]
# Lists an organisation's sign-ups by start, and covers counting a period's rows and people.
_BY_START = ["organisation_ids", *SORTS["start"], "end", "status", "volunteer_id"]
INDEXES.append(IndexModel(_BY_START, name="roster_organisation_ids_start"))
# Lists an organisation's sign-ups by name, and covers counting them by status.
_BY_NAME = [(field, ASCENDING) for field in ("organisation_ids", *SORTS["name"], "status")]
INDEXES.append(IndexModel(_BY_NAME, name="roster_organisation_ids_name"))


class RosterPerson(TypedDict):
    """A volunteer with her latest sign-up, and the number of shifts that she attended."""

    _id: str
    name: str
    number: str
    phone: str | None
    activity_title: str
    start: datetime
    attended: int


class RosterPeople(NamedTuple):
    """One page of a roster's volunteers, and the number on all pages."""

    people: list[RosterPerson]
    total: int
    is_complete: bool  # False if only the latest 10,000 sign-ups were read


class Rosters:
    """Read access to rosters. Raises ExecutionTimeout if a query is too broad."""

    def __init__(self, database: Db, clock: Clock = system_clock) -> None:
        self._rows = database["sign_ups"]
        self._cache = CountCache(clock, LIVE_COUNTS_TTL)

    def page(
        self, query: RosterQuery, sort: str, cursor: str | None, limit: int
    ) -> paging.Page[SignUp]:
        """Return a page, reading one index range at a time. Raises CursorInvalid.

        ``sort`` is a key of SORTS, prefixed with "-" for descending order.
        """
        fields, direction = parse_sort(sort)
        # In descending order, each nullable field costs another query.
        nullable = fields if direction == ASCENDING else _NULLABLE
        order = paging.Keyset(direction, dict.fromkeys(fields, paging.unchecked), nullable)
        position = order.position(cursor)
        rows: list[Document] = []
        ranges = order.ranges(position) if position else [{}]  # the first page has no condition
        for condition in ranges:
            match = {"$and": [query.filter(), condition]}
            # One row beyond the limit shows that there is a next page.
            results = self._rows.find(match, {"outbox": 0}, limit=limit + 1 - len(rows))
            rows += results.sort(order.sort).max_time_ms(_TIMEOUT_MS).hint(query.index(sort))
            if len(rows) > limit:
                break
        return order.split(cast(list[SignUp], rows), limit)

    def all(self, query: RosterQuery, sort: str) -> Iterator[SignUp]:
        """Stream all matching rows in order."""
        fields, direction = parse_sort(sort)
        cursor = self._rows.find(query.filter(), {"outbox": 0}, batch_size=1000)
        yield from cast(Iterator[SignUp], cursor.sort([(field, direction) for field in fields]))

    def list_people(self, query: RosterQuery, part: slice) -> RosterPeople:
        """Return ``part`` of the active volunteers of the latest rows, by name.

        The index alone says who they are. Only the sign-ups of those in ``part`` are read.
        """
        keys = self._rows.find(
            query.filter(), ["volunteer_id", "name_key"], limit=MAX_COUNTED, batch_size=MAX_COUNTED
        )
        rows = list(keys.sort(_LATEST_FIRST).max_time_ms(_TIMEOUT_MS).hint(query.index("start")))
        rows_by_person = defaultdict(list)
        for row in rows:
            rows_by_person[row["volunteer_id"]].append(row)
        for key in list_inactive_ids(self._rows.database, rows_by_person):
            del rows_by_person[key]
        by_name = sorted((own[0]["name_key"], key) for key, own in rows_by_person.items())
        shown_ids = [row["_id"] for _, key in by_name[part] for row in rows_by_person[key]]
        return RosterPeople(self._sum_by_person(shown_ids), len(by_name), len(rows) < MAX_COUNTED)

    def _sum_by_person(self, sign_up_ids: list[str]) -> list[RosterPerson]:
        if not sign_up_ids:
            return []
        latest = ("name", "name_key", "number", "phone", "activity_title", "start")
        person = {"_id": "$volunteer_id", **{name: {"$first": f"${name}"} for name in latest}}
        pipeline: list[Document] = [
            {"$match": {"_id": {"$in": sign_up_ids}}},
            {"$sort": dict(_LATEST_FIRST)},
            {"$group": {**person, "attended": {"$sum": {"$cond": ["$first_in_at", 1, 0]}}}},
            {"$sort": {"name_key": ASCENDING, "_id": ASCENDING}},
        ]
        return cast(list[RosterPerson], aggregate_in_memory(self._rows, pipeline, hint="_id_"))

    def list_unfinished(self, query: RosterQuery, now: datetime) -> list[SignUp]:
        """Return the volunteer and activity of each matching row that has not finished."""
        recent = {"start": {"$gt": now - 2 * LONGEST_SHIFT}, "$nor": [finished_condition(now)]}
        rows = self._rows.find({"$and": [query.filter(), recent]}, ["volunteer_id", "activity_id"])
        return cast(list[SignUp], list(rows.max_time_ms(_TIMEOUT_MS).hint(query.index("start"))))

    def count(self, query: RosterQuery, limit: int) -> int:
        """Count the matching rows, stopping at ``limit``."""
        return self._rows.count_documents(query.filter(), limit=limit)

    def count_by_status(self, query: RosterQuery) -> tuple[dict[str, int], bool]:
        """Return the row count per status, and whether it is complete (at most 10,000 rows).

        Shifts, activities and organisations are counted from the index alone. Counts of 1,000 or
        more are cached for two seconds.
        """
        counts = self._cache.get_or_compute(repr(query), lambda: self._count(query))
        return counts, sum(counts.values()) <= MAX_COUNTED

    def _count(self, query: RosterQuery) -> dict[str, int]:
        match = query.filter()
        if query.shift_id:
            # The shift implies its activity, and the shift's index does not hold that field.
            del match["activity_id"]
        pipeline: list[Document] = [
            {"$match": match},
            {"$limit": MAX_COUNTED + 1},
            {"$group": {"_id": "$status", "rows": {"$sum": 1}}},
        ]
        groups = aggregate_in_memory(
            self._rows, pipeline, hint=query.index("status"), maxTimeMS=_TIMEOUT_MS
        )
        return {row["_id"]: row["rows"] for row in groups}

    def list_for_rota(self, shift_ids: list[str], statuses: tuple[str, ...]) -> Iterator[SignUp]:
        """Stream the shifts' sign-ups with only the fields that a rota shows."""
        query = {"shift_id": {"$in": shift_ids}, "status": {"$in": list(statuses)}}
        fields = ["volunteer_id", "number", "name", "name_key", "shift_id", "role", "status"]
        return cast(Iterator[SignUp], self._rows.find(query, fields, hint="roster_shift_id_status"))

    def answered_questions(self, query: RosterQuery) -> list[str]:
        """Return the wording of every question that someone on the roster answered."""
        return sorted(self._rows.distinct("answers.question", query.filter()))

    def volunteer_ids(self, query: RosterQuery) -> list[str]:
        """Return the ids of everyone on the roster."""
        return list(self._rows.distinct("volunteer_id", query.filter()))

    def team_ids(self, query: RosterQuery) -> list[str]:
        """Return the team ids of everyone on the roster."""
        return list(self._rows.distinct("team_ids", query.filter()))


def parse_sort(sort: str) -> tuple[tuple[str, ...], int]:
    """Return the fields and direction for a sort key such as "-name"."""
    return SORTS[sort.removeprefix("-")], DESCENDING if sort.startswith("-") else ASCENDING
