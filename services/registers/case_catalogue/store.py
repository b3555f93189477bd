"""MongoDB collection names, indexes, filters and queries for the office's cases.

tasks         plan items; ``above``: the items it was assigned from, nearest first;
              ``reminded``: its deadline, once the owner has been reminded
projects      ``application_id``: the application it came from
calls         ``reminded``: the deadline last reminded of; ``granted``: signed grants in yuan
applications  ``project_id``: the resulting project
places        venues; ``reminded``: the last activity date at the time of the reminder
reported      manually reported figures
expenses      project expenses

All have _id, organisation_id, organisation_path, by, at, status, revision, outbox, commands and
their kind's fields. Each transition stores its actor, time and input in its own field.
"""

from collections import Counter
from collections.abc import Iterable, Sequence

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.registers.awards import store as awards_store
from services.registers.case_forms.store.collections import (
    APPLICATIONS,
    CALLS,
    DESK_MEMBERS,
    EXPENSES,
    HELP_REQUESTS,
    INCIDENTS,
    PLACES,
    PROJECTS,
    REPORTED,
    TASKS,
)
from services.registers.plans.store import in_plan_order
from services.registers.projects.store import MAX_LISTED
from shared.cases import case_indexes
from shared.cases.indexes import deadline_index
from shared.cases.refusals import NoSuchCase
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, outbox_index
from shared.storage.read_cache import cacheable
from shared.storage.repeats import push_command_id
from shared.storage.rows import NEWEST_FIRST, indexes_by, titled_index

OUTBOXES = (
    *(HELP_REQUESTS, INCIDENTS),  # first, so that the relay publishes alerts before anything else
    *(TASKS, PROJECTS, PLACES, REPORTED, EXPENSES, CALLS, APPLICATIONS),
    *(awards_store.ROUNDS, awards_store.NOMINATIONS, awards_store.OBJECTIONS),
    DESK_MEMBERS,
)
DESK_POLICY_FIELDS = ("organisation_id", "offered_to", "advisers.id", "alerts.desk_id")
EXCLUSION_INDEXES = [
    IndexModel(field, name=field, sparse=True)
    for field in (
        "excluded_people.person_id",
        "excluded_organisations.organisation_id",
        "has_keep_from",
    )
]
INDEXES: Indexes = {
    **{name: indexes_by("organisation_id", outbox=True) for name in OUTBOXES},
    **{name: [titled_index(), outbox_index()] for name in (TASKS, PROJECTS, PLACES)},
}
INDEXES = {
    **INDEXES,
    **awards_store.INDEXES,
    TASKS: [
        *INDEXES[TASKS],
        IndexModel([("above", ASCENDING)], name="above"),
        IndexModel("part_of", name="part_of", sparse=True),
        IndexModel("for_children", name="children", partialFilterExpression={"for_children": True}),
    ],
    PLACES: [
        *INDEXES[PLACES],
        IndexModel(["type", "_id"], name="schools", partialFilterExpression={"type": "school"}),
    ],
    EXPENSES: [*INDEXES[EXPENSES], *indexes_by("project_id")],
    APPLICATIONS: [*INDEXES[APPLICATIONS], *indexes_by("call_id")],
    DESK_MEMBERS: [*INDEXES[DESK_MEMBERS], *indexes_by("volunteer_id")],
    HELP_REQUESTS: [
        *case_indexes(*DESK_POLICY_FIELDS),
        *EXCLUSION_INDEXES,
        deadline_index("alert"),
        IndexModel([("by", ASCENDING), *NEWEST_FIRST], name="reporter"),
        IndexModel([("status", ASCENDING), *NEWEST_FIRST], name="status"),
    ],
    INCIDENTS: [
        *case_indexes(*DESK_POLICY_FIELDS),
        *EXCLUSION_INDEXES,
        deadline_index("alert"),
        IndexModel([("by", ASCENDING), *NEWEST_FIRST], name="reporter"),
        IndexModel([("status", ASCENDING), *NEWEST_FIRST], name="status"),
    ],
}
MANAGED_PLACES = {"status": "open", "keeper_id": {"$ne": None}}


def unreminded_tasks(year: int, month: int) -> Document:
    """Match the open plan items due in a month whose owners have had no reminder."""
    return {"status": "open", "year": year, "end_year": None, "last_month": month, "reminded": None}


def with_milestone(status: str, field: str, first: str, last: str) -> Document:
    """Match the cases in ``status`` whose date ``field`` is from ``first`` to ``last``."""
    return {"status": status, field: {"$gte": first, "$lte": last}}


def calls_with_deadlines(today: str) -> Document:
    """Match the open calls for proposals whose last deadline, for signing, has not passed."""
    return {"status": "open", "sign_by": {"$gte": today}}


class Cases:
    """Queries on plan items, calls for proposals and expenses, none of which is confidential."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._tasks = database[TASKS]

    def _newest(self, collection: str, query: Document) -> list[Document]:
        rows = self._database[collection].find(query, {FIELD: 0}, limit=MAX_LISTED)
        return list(rows.sort(NEWEST_FIRST))

    def batch_after(
        self, name: str, after: str, limit: int, session: ClientSession
    ) -> list[Document]:
        """Return the next batch of a collection after an id, in id order."""
        rows = self._database[name].find({"_id": {"$gt": after}}, limit=limit, session=session)
        return list(rows.sort("_id", ASCENDING))

    @cacheable
    def plan(
        self, organisation_id: str, year: int, *, session: ClientSession | None = None
    ) -> list[Document]:
        """List the items of an organisation's own annual plan, in the plan's order."""
        query = {"organisation_id": organisation_id, "year": year, "end_year": None}
        items = self._tasks.find(query | {"status": {"$ne": "void"}}, {FIELD: 0}, session=session)
        return in_plan_order(items)

    def links_within(self, above: Sequence[str], path: str) -> list[str]:
        """Return those plan item ids in ``above`` whose organisation is at or above ``path``."""
        query = {"_id": {"$in": [*above]}, "organisation_id": {"$in": path.split("/")}}
        on_path = self._tasks.distinct("_id", query) if above else []
        return [key for key in above if key in on_path]

    def is_cancelled_item(self, key: str, session: ClientSession) -> bool:
        return self._tasks.find_one({"_id": key, "status": "void"}, session=session) is not None

    def link_assignment(self, key: str, above: Sequence[str], session: ClientSession) -> None:
        """Link the plan item ``key`` and its assignments to the higher-level items ``above``."""
        query = {"$or": [{"_id": key}, {"above": key}]}
        change = {"$addToSet": {"above": {"$each": [*above]}}}
        if commands := push_command_id():
            change["$push"] = commands
        self._tasks.update_many(query, change, session=session)

    def get_call(self, call_id: str, session: ClientSession | None = None) -> Document:
        """Return a call for projects. Raises NoSuchCase."""
        if call := self._database[CALLS].find_one({"_id": call_id}, {FIELD: 0}, session=session):
            return call
        raise NoSuchCase

    def call_ids(self, organisation_ids: Iterable[str]) -> list[str]:
        query = {"organisation_id": {"$in": [*organisation_ids]}}
        return self._database[CALLS].distinct("_id", query)

    def set_granted(self, call_id: str, yuan: int, session: ClientSession) -> None:
        """Store the total amount granted under a call for proposals."""
        self._database[CALLS].update_one(
            {"_id": call_id}, {"$set": {"granted": yuan}}, session=session
        )

    def calls_accepting_applications(
        self, organisation_ids: Iterable[str], today: str
    ) -> list[Document]:
        """List these organisations' calls that accept applications today, newest first."""
        query = {
            "organisation_id": {"$in": [*organisation_ids]},
            "status": "open",
            "starts": {"$lte": today},
            "apply_by": {"$gte": today},
        }
        return self._newest(CALLS, query)

    def spending_by_line(self, project_id: str, first: str, last: str) -> dict[str, float]:
        """Total a project's expenses in a date range, in yuan by budget line."""
        query = {"project_id": project_id, "status": "open", "day": {"$gte": first, "$lte": last}}
        group = {"_id": "$budget_line", "yuan": {"$sum": "$yuan"}}
        rows = aggregate_in_memory(self._database[EXPENSES], [{"$match": query}, {"$group": group}])
        return {row["_id"]: round(row["yuan"], 2) for row in rows if row["_id"]}

    def spending_by_project(self, periods: dict[str, tuple[str, str]]) -> dict[str, float]:
        """Total each project's expenses between its first and last day, in yuan."""
        if not periods:
            return {}
        within = [
            {"project_id": key, "day": {"$gte": first, "$lte": last}}
            for key, (first, last) in periods.items()
        ]
        query = {"project_id": {"$in": [*periods]}, "status": "open", "$or": within}
        group = {"_id": "$project_id", "yuan": {"$sum": "$yuan"}}
        rows = aggregate_in_memory(self._database[EXPENSES], [{"$match": query}, {"$group": group}])
        return {row["_id"]: round(row["yuan"], 2) for row in rows}

    def direct_assignments(self, key: str) -> list[Document]:
        """List the items assigned directly from this one."""
        rows = self._tasks.find({"above": key, "status": {"$ne": "void"}}, {"outbox": 0})
        return [row for row in rows if row["above"][0] == key]

    def latest_assignments(self, key: str) -> list[Document]:
        """List the direct assignments, and the last cancelled one of each assignee without any."""
        below = self._tasks.find({"above": key}, {"outbox": 0})
        rows = sorted(
            (row for row in below if row["above"][0] == key),
            key=lambda row: (row["status"] != "void", row["at"]),
        )
        latest = {row["organisation_id"]: row for row in rows}
        return [
            row for row in rows if row["status"] != "void" or row is latest[row["organisation_id"]]
        ]

    def count_cancelled_assignments(self, key: str, session: ClientSession) -> Counter[str]:
        """Count each organisation's cancelled assignments of this item."""
        rows = self._tasks.find({"above": key, "status": "void"}, session=session)
        return Counter(row["organisation_id"] for row in rows if row["above"][0] == key)

    @cacheable
    def childrens_item_ids(self) -> list[str]:
        """Return the plan items that are marked as being for children, except cancelled ones."""
        rows = self._tasks.find({"for_children": True, "status": {"$ne": "void"}}, ["_id"])
        return [row["_id"] for row in rows]

    @cacheable
    def assigned_ids(self, keys: Sequence[str]) -> dict[str, list[str]]:
        """Map each item id to its assignments at every level, and its annual parts with theirs."""
        assigned: dict[str, list[str]] = {}
        parts: dict[str, list[str]] = {}
        query = {"$or": [{"above": {"$in": keys}}, {"part_of": {"$in": keys}}]}
        for row in self._tasks.find(query, {"above": 1, "part_of": 1, "end_year": 1}):
            for key in filter(None, (*row.get("above", ()), row.get("part_of"))):
                assigned.setdefault(key, []).append(row["_id"])
            if row.get("part_of") in keys:
                parts.setdefault(row["_id"], []).append(row["part_of"])
            if row.get("end_year"):  # an assigned long-term item has parts of its own
                parts.setdefault(row["_id"], []).extend({*row.get("above", ())} & {*keys})
        for part, below in (self.assigned_ids([*parts]) if parts else {}).items():
            for key in parts.get(part, ()):
                assigned[key] = [*dict.fromkeys([*assigned[key], *below])]
        return assigned
