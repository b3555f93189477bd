"""Filters and queries for projects, their expenses, calls and applications."""

from collections.abc import Iterable

from pymongo.client_session import ClientSession

from services.registers.core.case_forms.store.collections import CALLS, EXPENSES
from services.registers.core.figures.domain.figures import Period
from services.registers.records.projects.domain.budgets import add_up
from shared.cases.refusals import NoSuchCase
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD
from shared.storage.rows import NEWEST_FIRST

ACTIVE_STATUSES = ["open", "midway"]
ACTIVE_PROJECTS = {"status": {"$in": ACTIVE_STATUSES}}


def valid_calls(organisation_ids: Iterable[str]) -> Document:
    """Match these organisations' calls for proposals, except voided ones."""
    return {"organisation_id": {"$in": [*organisation_ids]}, "status": {"$ne": "void"}}


def proposals_to(call_id: str) -> Document:
    return {"call_id": call_id}


def undecided_proposals(call_id: str) -> Document:
    return {"call_id": call_id, "status": {"$in": ["applied", "judged"]}}


def awaiting_review(call_ids: Iterable[str], reviewer_id: str) -> Document:
    """Match the unreviewed applications to these calls, except the reviewer's own."""
    return {"call_id": {"$in": [*call_ids]}, "status": "applied", "by": {"$ne": reviewer_id}}


class Projects:
    """Queries on calls for proposals and expenses, none of which is confidential."""

    def __init__(self, database: Db) -> None:
        self._database = database

    def _newest(self, collection: str, query: Document) -> list[Document]:
        rows = self._database[collection].find(query, {FIELD: 0})
        return list(rows.sort(NEWEST_FIRST))

    def get_call(self, call_id: str, session: ClientSession | None = None) -> Document:
        """Return a call for projects. Raises NoSuchCase."""
        if call := self._database[CALLS].find_one({"_id": call_id}, {FIELD: 0}, session=session):
            return call
        raise NoSuchCase

    def call_ids(self, organisation_ids: Iterable[str]) -> list[str]:
        query = {"organisation_id": {"$in": [*organisation_ids]}}
        return self._database[CALLS].distinct("_id", query)

    def set_granted(self, call_id: str, yuan: float, session: ClientSession) -> None:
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

    def spending_by_line(self, project_id: str) -> dict[str, float]:
        """Total a project's expenses, in yuan by budget line."""
        return self._sum_by("budget_line", {"project_id": project_id})

    def spending_by_project(
        self, project_ids: Iterable[str], period: Period | None = None
    ) -> dict[str, float]:
        """Total each project's expenses in yuan: all of them, or those paid in the period."""
        query: Document = {"project_id": {"$in": [*project_ids]}}
        if period:
            query["day"] = {"$gte": period.first, "$lte": period.last}
        return self._sum_by("project_id", query)

    def _sum_by(self, field: str, query: Document) -> dict[str, float]:
        pipeline: list[Document] = [
            {"$match": {**query, "status": "open"}},
            {"$group": {"_id": f"${field}", "yuan": {"$sum": "$yuan"}}},
        ]
        rows = aggregate_in_memory(self._database[EXPENSES], pipeline)
        return {row["_id"]: add_up([row["yuan"]]) for row in rows if row["_id"]}

    def list_expenses(self, project_id: str, session: ClientSession | None) -> list[Document]:
        """List the ``reason``, ``day`` and ``budget_line`` of a project's valid expenses."""
        query = {"project_id": project_id, "status": "open"}
        fields = ["reason", "day", "budget_line"]
        return [*self._database[EXPENSES].find(query, fields, session=session)]

    def rename_line(self, project_id: str, old: str, new: str, session: ClientSession) -> None:
        query = {"project_id": project_id, "budget_line": old}
        self._database[EXPENSES].update_many(query, {"$set": {"budget_line": new}}, session=session)
