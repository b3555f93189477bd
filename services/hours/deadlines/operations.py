"""Remind the person in charge to close an activity (order 67, article 11).

One reminder is sent three working days before the deadline and one when it has passed.
"""

from services.hours.context import Context
from services.hours.deadlines import domain as deadlines_domain
from services.hours.deadlines.domain import Deadline, DeadlineCalendar, build_deadline
from shared.contracts.hours_people import RecordDue
from shared.storage.mongo import Document
from shared.storage.outbox import FIELD, outbox_entry
from shared.time.clock import Clock

_MAX_ACTIVITIES = 1_000


def remind_of_deadlines(*, context: Context) -> int:
    """Send the due reminders and return their number. Idempotent."""
    now = context.clock()
    calendar = DeadlineCalendar.at(
        now, context.store.rules.book(), context.store.calendar.days(), context.zone
    )
    tasks = [
        build_deadline(deadlines_domain.CLOSE, row, row["end"], calendar)
        for row in context.store.pending_tasks.activities(["/"], now, _MAX_ACTIVITIES)
    ]
    due = {_reminder_id(task): task for task in tasks if task.stage and task.person_id}
    already_sent = context.store.pending_tasks.sent_reminder_ids(list(due))
    return sum(
        context.store.pending_tasks.remind(_build_reminder(key, task, context.clock))
        for key, task in due.items()
        if key not in already_sent
    )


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
