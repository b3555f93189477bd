"""Send reminders about unscheduled plan items, approaching deadlines and unused venues.

Each recipient gets one message per type and deadline, covering all their records.

A record's ``reminded`` holds the date that the last reminder was about, not the day it was sent:
the deadline, or a venue's last use. A postponed deadline therefore gets a new reminder.
"""

from collections import defaultdict

from pymongo.client_session import ClientSession

from services.registers.case_catalogue import store as case_store
from services.registers.context import Context
from services.registers.plans.cases.items import TASKS
from services.registers.plans.domain import last_day
from services.registers.projects.cases.calls import CALLS
from services.registers.projects.cases.projects import PROJECTS
from services.registers.projects.domain.rules import next_deadline
from services.registers.reminders.domain import (
    DEADLINE_NOTICE,
    IDLE_AFTER,
    MILESTONE_NOTICE,
    is_idle,
    months_ending_soon,
)
from services.registers.venues.cases.venues import VENUES
from shared.cases import SYSTEM, CaseChange, CaseRepository, CaseType
from shared.contracts.registers import CallsDue, PlacesUnused, ProjectsDue, TasksDue
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry, outbox_entry

DueRecords = dict[tuple[str, str], list[tuple[Document, str]]]
"""(record, date to store as ``reminded``) pairs by (recipient, deadline)."""


def send_reminders(*, context: Context) -> int:
    """Publish due reminders and return their count. Rerunning sends no duplicates."""
    at = context.clock()
    tasks = _unscheduled_tasks(context)
    places = _idle_places(context)
    projects = _due_projects(context)
    calls = _due_calls(context)
    for kind, event, due in (
        (TASKS, TasksDue, tasks),
        (PROJECTS, ProjectsDue, projects),
        (CALLS, CallsDue, calls),
    ):
        for (recipient_id, day), records in due.items():
            data = {"volunteer_id": recipient_id, "titles": _titles(records), "last_day": day}
            _remind(kind, records, outbox_entry(event, records[0][0]["_id"], data, at=at), context)
    for (recipient_id, _), records in places.items():
        idle = {"volunteer_id": recipient_id, "titles": _titles(records), "days": IDLE_AFTER.days}
        _remind(
            VENUES, records, outbox_entry(PlacesUnused, records[0][0]["_id"], idle, at=at), context
        )
    return len(tasks) + len(projects) + len(calls) + len(places)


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
                records[item["owner_id"], day].append((item, day))
    return records


def _due_projects(context: Context) -> DueRecords:
    """Find projects whose mid-term review or closing date is near."""
    records: DueRecords = defaultdict(list)
    days = context.today.isoformat(), (context.today + MILESTONE_NOTICE).isoformat()
    # ``check_on`` is the day of the mid-term review, and "midway" the state after it. The reminder
    # goes to the project's creator (``by``).
    for status, field in (("open", "check_on"), ("open", "ends"), ("midway", "ends")):
        for project in _find(PROJECTS, case_store.with_milestone(status, field, *days), context):
            if (project.get("reminded") or "") < project[field]:
                records[project["by"], project[field]].append((project, project[field]))
    return records


def _due_calls(context: Context) -> DueRecords:
    today = context.today
    records = defaultdict(list)
    for call in _find(CALLS, case_store.calls_with_deadlines(today.isoformat()), context):
        day = next_deadline(call, today.isoformat())
        if day <= (today + DEADLINE_NOTICE).isoformat() and (call.get("reminded") or "") < day:
            records[call["by"], day].append((call, day))
    return records


def _idle_places(context: Context) -> DueRecords:
    """Find the unused venues by their person in charge, with "" as the deadline.

    A venue that was never used counts from the day on which it was recorded.
    """
    records: DueRecords = defaultdict(list)
    places = _find(VENUES, case_store.MANAGED_VENUES, context)
    last_used = context.store.lines.last_days(place["_id"] for place in places)
    for place in places:
        recorded = place["at"].astimezone(context.zone).date().isoformat()
        last = last_used.get(place["_id"], recorded)
        if is_idle(last, context.today) and place.get("reminded") != last:
            records[place["keeper_id"], ""].append((place, last))
    return records


def _find(case_type: CaseType, where: Document, context: Context) -> list[Document]:
    """Return all matching records, oldest first."""
    records: list[Document] = list(CaseRepository(case_type, context).iterate(where, by=SYSTEM))
    return records[::-1]


def _titles(records: list[tuple[Document, str]]) -> list[str]:
    return [record["title"] for record, _ in records]


def _remind(
    case_type: CaseType, records: list[tuple[Document, str]], event: OutboxEntry, context: Context
) -> None:
    """Mark all the records as reminded, and publish the one event through the first of them."""
    dates = {record["_id"]: day for record, day in records}

    def mark(change: CaseChange) -> None:
        change.record["reminded"] = dates[change.record["_id"]]
        if change.record["_id"] == records[0][0]["_id"]:
            change.events.append(event)

    def work(session: ClientSession) -> None:
        for case_id in dates:
            CaseRepository(case_type, context, session).update(case_id, mark, by=SYSTEM)

    context.store.transaction(work)
