"""Remind the person in charge to close an activity (order 67, article 11).

One reminder is sent three working days before the deadline and one when it has passed.
"""

from collections.abc import Sequence

from services.hours.context import Context
from services.hours.core.replicas.domain import has_lost_role_over
from services.hours.oversight.deadlines import domain as deadlines_domain
from services.hours.oversight.deadlines.domain import Deadline, DeadlineCalendar, build_deadline
from shared.contracts.hours_people import RecordDue
from shared.storage.mongo import Document
from shared.storage.outbox import FIELD, outbox_entry
from shared.time.clock import Clock


def remind_of_deadlines(*, context: Context) -> int:
    """Send the due reminders and return their number. Idempotent."""
    now = context.clock()
    calendar = DeadlineCalendar.at(
        now, context.store.rules.book(), context.store.calendar.days(), context.zone
    )
    tasks = [
        build_deadline(deadlines_domain.CLOSE, row, row["end"], calendar)
        for row in context.store.pending_tasks.activities(["/"], now)
    ]
    due = {_reminder_id(task): task for task in _select_due(tasks, context)}
    already_sent = context.store.pending_tasks.sent_reminder_ids(list(due))
    return sum(
        context.store.pending_tasks.remind(_build_reminder(key, task, context.clock))
        for key, task in due.items()
        if key not in already_sent
    )


def _select_due(tasks: Sequence[Deadline], context: Context) -> list[Deadline]:
    """Return the tasks that are due a reminder, unless the person in charge has lost her role."""
    due = [task for task in tasks if task.stage and task.person_id]
    people = context.store.replicas.people({task.person_id for task in due if task.person_id})
    return [
        task
        for task in due
        if not has_lost_role_over(people.get(task.person_id or "", {}), task.record)
    ]


def _reminder_id(task: Deadline) -> str:
    return f"{task.kind}:{task.about}:{task.stage}"


def _build_reminder(key: str, task: Deadline, clock: Clock) -> Document:
    at = clock()
    data = {
        "volunteer_id": task.person_id,
        "activity_id": task.about,
        "activity_title": task.title,
        "due": task.due.isoformat(),
        "late": task.late,
    }
    return {"_id": key, "at": at, FIELD: [outbox_entry(RecordDue, task.about, data, at=at)]}
