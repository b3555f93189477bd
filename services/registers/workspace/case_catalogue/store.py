"""MongoDB collection names, indexes, filters and queries for the office's cases.

tasks         plan items; ``above``: the items it was assigned from, nearest first;
              ``reminded``: the deadline last reminded of
projects      ``application_id``: the application it came from
calls         ``reminded``: the deadline last reminded of; ``granted``: signed grants in yuan
applications  ``project_id``: the resulting project
places        venues; ``reminded``: the last activity date at the time of the reminder
reported      manually reported figures
expenses      project expenses

All have _id, organisation_id, organisation_path, by, at, status, revision, outbox, commands and
their kind's fields. Each transition stores its actor, time and input in its own field.
"""

from calendar import monthrange
from datetime import date

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.registers.core.case_forms.store.collections import (
    APPLICATIONS,
    CALLS,
    DESK_MEMBERS,
    EXPENSES,
    HELP_REQUESTS,
    INCIDENTS,
    PROJECTS,
    REPORTED,
    TASKS,
    VENUES,
)
from services.registers.records.awards import store as awards_store
from shared.cases import case_indexes
from shared.cases.indexes import deadline_index
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_index
from shared.storage.rows import NEWEST_FIRST, indexes_by, titled_index

OUTBOXES = (
    *(HELP_REQUESTS, INCIDENTS),  # first, so that the relay publishes alerts before anything else
    *(TASKS, PROJECTS, VENUES, REPORTED, EXPENSES, CALLS, APPLICATIONS),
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
_SUSPENDED_INDEX = IndexModel("suspended_ids", name="suspended", sparse=True)
INDEXES: Indexes = {
    **{name: indexes_by("organisation_id", outbox=True) for name in OUTBOXES},
    **{name: [titled_index(), outbox_index()] for name in (TASKS, PROJECTS, VENUES)},
}
INDEXES = {
    **INDEXES,
    **awards_store.INDEXES,
    TASKS: [
        *INDEXES[TASKS],
        IndexModel([("above", ASCENDING)], name="above"),
        IndexModel("owner_id", name="owner"),
        IndexModel("part_of", name="part_of", sparse=True),
        IndexModel("for_children", name="children", partialFilterExpression={"for_children": True}),
    ],
    VENUES: [
        *INDEXES[VENUES],
        IndexModel("keeper_id", name="keeper"),
        IndexModel(["type", "_id"], name="schools", partialFilterExpression={"type": "school"}),
    ],
    **{
        name: [*INDEXES[name], IndexModel(["taken_over_by", "by"], name="in_charge")]
        for name in (CALLS, PROJECTS)
    },
    EXPENSES: [*INDEXES[EXPENSES], *indexes_by("project_id")],
    APPLICATIONS: [*INDEXES[APPLICATIONS], *indexes_by("call_id")],
    DESK_MEMBERS: [*INDEXES[DESK_MEMBERS], *indexes_by("volunteer_id")],
    HELP_REQUESTS: [
        *case_indexes(*DESK_POLICY_FIELDS),
        *EXCLUSION_INDEXES,
        _SUSPENDED_INDEX,
        deadline_index("alert"),
        IndexModel([("by", ASCENDING), *NEWEST_FIRST], name="reporter"),
        IndexModel([("status", ASCENDING), *NEWEST_FIRST], name="status"),
    ],
    INCIDENTS: [
        *case_indexes(*DESK_POLICY_FIELDS),
        *EXCLUSION_INDEXES,
        _SUSPENDED_INDEX,
        deadline_index("alert"),
        IndexModel([("by", ASCENDING), *NEWEST_FIRST], name="reporter"),
        IndexModel([("status", ASCENDING), *NEWEST_FIRST], name="status"),
    ],
}
MANAGED_VENUES = {"status": "open", "keeper_id": {"$ne": None}}


def unreminded_tasks(year: int, month: int) -> Document:
    """Match the open plan items due in a month that have had no reminder of this deadline."""
    deadline = date(year, month, monthrange(year, month)[1]).isoformat()
    due = {"status": "open", "year": year, "end_year": None, "last_month": month}
    return {**due, "reminded": {"$ne": deadline}}


def with_milestone(status: str, field: str, first: str, last: str) -> Document:
    """Match the cases in ``status`` whose date ``field`` is from ``first`` to ``last``."""
    return {"status": status, field: {"$gte": first, "$lte": last}}


def calls_with_deadlines(today: str) -> Document:
    """Match the open calls for proposals whose last deadline, for signing, has not passed."""
    return {"status": "open", "sign_by": {"$gte": today}}


class Cases:
    """Batch reads of the cases of any collection."""

    def __init__(self, database: Db) -> None:
        self._database = database

    def batch_after(
        self, name: str, after: str, limit: int, session: ClientSession
    ) -> list[Document]:
        """Return the next batch of a collection after an id, in id order."""
        rows = self._database[name].find({"_id": {"$gt": after}}, limit=limit, session=session)
        return list(rows.sort("_id", ASCENDING))
