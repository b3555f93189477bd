"""The state and progress of each organisation that a plan item was assigned to.

Each assignee has its own copy of the item, and a return for the notice that assigned it, with read
receipts and a due day. The state "ended" means that the assignee has closed.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from services.registers.context import Context
from services.registers.planning.plans.domain import TARGETS, Progress, last_day
from services.registers.planning.plans.views.progress import progress_below
from services.registers.reporting.notices_and_returns.domain.records import Return
from services.registers.reporting.notices_and_returns.domain.status import is_late
from shared.cases import Record
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

AssignmentState = Literal[
    "unread", "in_progress", "sent_back", "completed", "cancelled", "withdrawn", "ended"
]


@dataclass(frozen=True, slots=True)
class Assignment:
    """An assignee's copy of an item. One copied from last year's plan has no return."""

    item: Document
    organisation: OrganisationReplica
    successor: OrganisationReplica | None
    record: Return | None
    state: AssignmentState
    is_late: bool
    progress: list[Progress]


def list_assignments(item: Record, by: Identity, context: Context) -> list[Assignment]:
    """List the assignees in tree order. The caller checks that ``by`` may read the item."""
    if not (below := progress_below(dict(item), by=by, context=context)):
        return []
    replicas = context.store.replicas
    assignments = []
    organisations = replicas.organisations({copy["organisation_id"] for copy, _ in below})
    returns = context.store.returns.by_item([copy["_id"] for copy, _ in below])
    for copy, progress in below:
        home = organisations[copy["organisation_id"]]
        record = returns.get(copy["_id"])
        successor = replicas.final_successor(home["_id"]) if home.get("successor_id") else None
        # A merged assignee's work goes on for as long as its successor is active.
        state = _state(copy, record, successor or home)
        if state in ("unread", "in_progress", "sent_back"):
            # The notice's due day can be extended, so it overrides the item's last month.
            due = record["due"] if record else last_day(copy).isoformat()
            late = due < context.today.isoformat()
        else:
            late = state == "completed" and record is not None and is_late(record)
        assignments.append(Assignment(copy, home, successor, record, state, late, progress))
    return assignments


def reached_directly(total: Progress, assignments: Sequence[Assignment]) -> float | None:
    """Return the part of an item's result that no assignee's row shows.

    Returns None if the parts do not add up, as with indicators and distinct volunteers.

    If the county's item has 12 sessions and its towns show 9, the result is 3. A negative rest, as
    when two towns share an activity, also gives None.
    """
    if total.indicator or TARGETS[total.name].aggregate.startswith("different"):
        return None
    parts = (part for row in assignments for part in row.progress if part.name == total.name)
    rest = total.reached - sum(part.reached for part in parts)
    return rest if rest >= 0 else None


def _state(item: Document, record: Return | None, office: OrganisationReplica) -> AssignmentState:
    if item["status"] != "open":
        return "completed" if item["status"] == "done" else "cancelled"
    if office["status"] != "active":
        return "ended"
    if record and record["status"] in ("sent_back", "withdrawn"):
        return "sent_back" if record["status"] == "sent_back" else "withdrawn"
    return "unread" if record and not (record["readers"] or record["answer"]) else "in_progress"
