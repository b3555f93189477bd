"""The state and progress of each organisation that a plan item was assigned to."""

from dataclasses import dataclass
from typing import Literal

from services.registers.context import Context
from services.registers.notices_and_returns.domain.records import Return
from services.registers.notices_and_returns.domain.status import is_late
from services.registers.notices_and_returns.views.labels import ITEM_STATES, STATES
from services.registers.plans.domain import Progress, last_day
from services.registers.plans.views.progress import progress_below, reached_of_wanted
from shared.cases import DetailRow, Record
from shared.pages import t
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.web import current

AssignmentState = Literal[
    "unread", "in_progress", "sent_back", "completed", "cancelled", "withdrawn", "ended"
]
_LABELS = STATES | {"completed": ITEM_STATES["done"], "cancelled": ITEM_STATES["void"]}


@dataclass(frozen=True, slots=True)
class Assignment:
    """An assignee's copy of an item. One copied from last year's plan has no return."""

    item: Document
    organisation: Document
    successor: Document | None
    record: Return | None
    state: AssignmentState
    is_late: bool
    progress: list[Progress]


def list_assignments(item: Record, by: Identity, context: Context) -> list[Assignment]:
    """List the assignees in tree order. The caller checks that ``by`` may read the item."""
    if not (below := progress_below(dict(item), by=by, context=context)):
        return []
    copies, assignments = context.store.copies, []
    organisations = copies.organisations({copy["organisation_id"] for copy, _ in below})
    returns = context.store.returns.by_item([copy["_id"] for copy, _ in below])
    for copy, progress in below:
        home, record = organisations[copy["organisation_id"]], returns.get(copy["_id"])
        successor = copies.final_successor(home["_id"]) if home.get("successor_id") else None
        state = _state(copy, record, successor or home)
        if state in ("unread", "in_progress", "sent_back"):
            due = record["due"] if record else last_day(copy).isoformat()
            late = due < context.today.isoformat()
        else:
            late = state == "completed" and record is not None and is_late(record)
        assignments.append(Assignment(copy, home, successor, record, state, late, progress))
    return assignments


def _state(item: Document, record: Return | None, office: Document) -> AssignmentState:
    if item["status"] != "open":
        return "completed" if item["status"] == "done" else "cancelled"
    if office["status"] != "active":
        return "ended"
    if record and record["status"] in ("sent_back", "withdrawn"):
        return "sent_back" if record["status"] == "sent_back" else "withdrawn"
    return "unread" if record and not (record["readers"] or record["answer"]) else "in_progress"


def assignee_rows(item: Record, context: Context) -> list[DetailRow]:
    """Return a row of the item's page for each assignee."""
    return [
        DetailRow(row.organisation["name"], _summary(row), f"/desk/tasks/{row.item['_id']}")
        for row in list_assignments(item, current(), context)
    ]


def _summary(assignment: Assignment) -> str:
    successor = assignment.successor["name"] if assignment.successor else ""
    targets = (
        t(f"{row.target.zh} ", f"{row.target.en.capitalize()}: ") + reached_of_wanted(row)
        for row in assignment.progress
    )
    parts = (
        t(*_LABELS[assignment.state][:2]),
        t("逾期", "Late") if assignment.is_late else "",
        successor and t(f"已并入{successor}", f"Merged into {successor}"),
        t("，", ", ").join(targets),
    )
    return " · ".join(filter(None, parts))
