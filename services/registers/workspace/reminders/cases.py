"""Send reminders about unscheduled plan items, approaching deadlines and unused venues.

Each recipient gets one message per type and deadline, covering all their records.

A record's ``reminded`` holds the date that the last reminder was about, not the day it was sent:
the deadline, or a venue's last use. A postponed deadline therefore gets a new reminder.
"""

from collections import defaultdict
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.domain import last_day
from services.registers.records.projects.cases.calls import CALLS
from services.registers.records.projects.cases.projects import PROJECTS
from services.registers.records.projects.domain.rules import next_deadline
from services.registers.records.venues.cases.venues import VENUES
from services.registers.workspace.case_catalogue import store as case_store
from services.registers.workspace.reminders.domain import (
    DEADLINE_NOTICE,
    IDLE_AFTER,
    MILESTONE_NOTICE,
    is_idle,
    months_ending_soon,
)
from shared.cases import SYSTEM, CaseChange, CaseRepository, CaseType
from shared.contracts.envelope import Contract
from shared.contracts.registers import CallsDue, PlacesUnused, ProjectsDue, TasksDue
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry


class _Due(NamedTuple):
    """A record to remind of, and the date to store as its ``reminded``."""

    record: Document
    day: str


DueRecords = dict[tuple[str, str], list[_Due]]
"""The records of each message, by (recipient, deadline)."""


def send_reminders(*, context: Context) -> int:
    """Publish due reminders and return their count. Rerunning sends no duplicates."""
    tasks = _unscheduled_tasks(context)
    venues = _idle_venues(context)
    projects = _due_projects(context)
    calls = _due_calls(context)
    for case_type, contract, messages in (
        (TASKS, TasksDue, tasks),
        (PROJECTS, ProjectsDue, projects),
        (CALLS, CallsDue, calls),
    ):
        for (recipient_id, day), due in messages.items():
            details: Document = {"volunteer_id": recipient_id, "last_day": day}
            _remind(case_type, due, contract, details, context)
    for (recipient_id, _), due in venues.items():
        details = {"volunteer_id": recipient_id, "days": IDLE_AFTER.days}
        _remind(VENUES, due, PlacesUnused, details, context)
    return len(tasks) + len(projects) + len(calls) + len(venues)


def _unscheduled_tasks(context: Context) -> DueRecords:
    """Find the plan items that end soon and have no session or course, held or scheduled.

    Those of the items assigned from them to lower organisations count too. An item is left out if
    its owner has been reminded of its current deadline.
    """
    records: DueRecords = defaultdict(list)
    for year, month in months_ending_soon(context.today):
        items = _find(TASKS, case_store.unreminded_tasks(year, month), context)
        assigned = context.store.plan_links.assigned_ids([item["_id"] for item in items])
        for item in items:
            if not context.store.lines.last_days([item["_id"], *assigned.get(item["_id"], ())]):
                day = last_day(item).isoformat()
                records[item["owner_id"], day].append(_Due(item, day))
    return records


def _due_projects(context: Context) -> DueRecords:
    """Find projects whose mid-term review or closing date is near."""
    records: DueRecords = defaultdict(list)
    days = context.today.isoformat(), (context.today + MILESTONE_NOTICE).isoformat()
    # ``check_on`` is the day of the mid-term review, and "midway" the state after it.
    for status, field in (("open", "check_on"), ("open", "ends"), ("midway", "ends")):
        for project in _find(PROJECTS, case_store.with_milestone(status, field, *days), context):
            if (project.get("reminded") or "") < project[field]:
                day = project[field]
                records[_recipient_id(project), day].append(_Due(project, day))
    return records


def _due_calls(context: Context) -> DueRecords:
    today = context.today
    records = defaultdict(list)
    for call in _find(CALLS, case_store.calls_with_deadlines(today.isoformat()), context):
        day = next_deadline(call, today.isoformat())
        if day <= (today + DEADLINE_NOTICE).isoformat() and (call.get("reminded") or "") < day:
            records[_recipient_id(call), day].append(_Due(call, day))
    return records


def _recipient_id(record: Document) -> str:
    """Return the creator of a project or call, or the successor who has taken over her work."""
    return str(record.get("taken_over_by") or record["by"])


def _idle_venues(context: Context) -> DueRecords:
    """Find the unused venues by their person in charge, with "" as the deadline.

    A venue that was never used counts from the day on which it was recorded.
    """
    records: DueRecords = defaultdict(list)
    venues = _find(VENUES, case_store.MANAGED_VENUES, context)
    last_used = context.store.lines.last_days(venue["_id"] for venue in venues)
    for venue in venues:
        recorded = venue["at"].astimezone(context.zone).date().isoformat()
        last = last_used.get(venue["_id"], recorded)
        if is_idle(last, context.today) and venue.get("reminded") != last:
            records[venue["keeper_id"], ""].append(_Due(venue, last))
    return records


def _find(case_type: CaseType, where: Document, context: Context) -> list[Document]:
    """Return all matching records, oldest first."""
    records: list[Document] = list(CaseRepository(case_type, context).iterate(where, by=SYSTEM))
    return records[::-1]


def _remind(
    case_type: CaseType,
    due: list[_Due],
    contract: type[Contract],
    details: Document,
    context: Context,
) -> None:
    """Store the date of each record's reminder, and publish one event through the first record."""
    days = {item.record["_id"]: item.day for item in due}
    first_id = due[0].record["_id"]
    data = {**details, "titles": [item.record["title"] for item in due]}
    event = outbox_entry(contract, first_id, data, at=context.clock())

    def set_reminded(change: CaseChange) -> None:
        change.record["reminded"] = days[change.record["_id"]]
        if change.record["_id"] == first_id:
            change.events.append(event)

    def update_all(session: ClientSession) -> None:
        for case_id in days:
            CaseRepository(case_type, context, session).update(case_id, set_reminded, by=SYSTEM)

    context.store.transaction(update_all)
