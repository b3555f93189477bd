"""List pending tasks with their statutory deadlines and the person responsible."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta, tzinfo
from typing import Any

from services.hours.context import Context
from services.hours.oversight.deadlines import domain as deadlines_domain
from services.hours.oversight.deadlines.domain import Deadline, DeadlineCalendar, build_deadline
from services.hours.oversight.working_days.views import missing_schedule_warning
from services.hours.store import Store
from shared.security.auth import Identity

MAX_PER_KIND = 200


def list_deadlines(
    organisation_id: str | None, *, by: Identity, context: Context, now: datetime, language: str
) -> dict[str, Any]:
    """Return the pending tasks of the caller's organisations, most urgent first.

    ``items`` holds at most 200 tasks of each kind, and ``more`` is whether that limit was reached.
    ``late`` counts the overdue tasks; ``warning`` reports a missing holiday schedule. Raises
    NoSuchOrganisation, OutOfScope.
    """
    paths = by.paths("organiser")
    if organisation_id is not None:
        organisation = context.store.replicas.known_organisation(organisation_id)
        by.must_reach("organiser", organisation["path"])
        paths = [organisation["path"]]
    tasks, calendar = load_deadlines(paths, context, now)
    people = context.store.replicas.people({task.person_id for task in tasks if task.person_id})
    kinds = [task.kind for task in tasks]
    return {
        "items": [_serialise_deadline(task, people) for task in tasks],
        "late": sum(task.late for task in tasks),
        "more": any(kinds.count(kind) >= MAX_PER_KIND for kind in set(kinds)),
        "warning": calendar_warning(tasks, calendar, language),
    }


def load_deadlines(
    paths: Sequence[str], context: Context, now: datetime
) -> tuple[list[Deadline], DeadlineCalendar]:
    """Return the pending tasks under ``paths``, earliest deadline first, and the calendar used."""
    store = context.store
    calendar = DeadlineCalendar.at(now, store.rules.book(), store.calendar.days(), context.zone)
    deadlines = pending_deadlines(paths, store, now, calendar)
    return sorted(deadlines, key=lambda deadline: (deadline.due, deadline.about)), calendar


def calendar_warning(
    deadlines: Sequence[Deadline], calendar: DeadlineCalendar, language: str
) -> str | None:
    """Return a warning if a deadline was counted in a year without a holiday schedule."""
    last = max((deadline.due for deadline in deadlines), default=calendar.today)
    unscheduled = calendar.days.unscheduled_years(calendar.today, last)
    return missing_schedule_warning(unscheduled, language) if unscheduled else None


def pending_deadlines(
    paths: Sequence[str], store: Store, now: datetime, calendar: DeadlineCalendar
) -> Iterator[Deadline]:
    """Yield all pending tasks under ``paths``."""
    limit = MAX_PER_KIND
    for row in store.pending_tasks.activities(paths, now, limit):
        yield build_deadline(deadlines_domain.CLOSE, row, row["end"], calendar)
    decisions = store.pending_tasks.decisions(paths, limit)
    for row in decisions.batches:
        yield build_deadline(
            deadlines_domain.APPROVE, _batch_row(row), row["waiting"]["since"], calendar
        )
    for row in decisions.filed_corrections:
        yield build_deadline(deadlines_domain.CHECK, row, row["filed_at"], calendar)
    for row in decisions.checked_corrections:
        yield build_deadline(deadlines_domain.DECIDE, row, row["filed_at"], calendar)
    for row in decisions.objections:
        yield build_deadline(deadlines_domain.OBJECTION, row, row["at"], calendar)
    for row in decisions.long_days:
        yield build_deadline(
            deadlines_domain.LONG_DAY,
            _long_day_row(row),
            _end_of_day(row["date"], calendar.zone),
            calendar,
        )


def _batch_row(batch: Mapping[str, Any]) -> dict[str, Any]:
    """Describe a batch as one task, which is about its earliest waiting back-entry."""
    waiting = batch["waiting"]
    row = {**batch, "_id": waiting["back_entry_id"], "batch_id": batch["_id"]}
    if waiting["volunteer_id"]:
        row["volunteer_id"] = waiting["volunteer_id"]
    return row


def _long_day_row(row: Mapping[str, Any]) -> dict[str, Any]:
    """Describe an extra-hours approval by its first activity and the approving organisation."""
    path: str = row["path"]
    title = next((stint["activity_title"] for stint in row["claims"]), "")
    organisation_id = path.strip("/").split("/")[-1]
    return {**row, "title": title, "organisation_id": organisation_id, "organisation_path": path}


def _end_of_day(day: str, zone: tzinfo) -> datetime:
    return datetime.fromisoformat(day).replace(tzinfo=zone) + timedelta(hours=23, minutes=59)


def _serialise_deadline(task: Deadline, people: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    person = people.get(task.person_id) if task.person_id else None
    return {
        "kind": task.kind,
        "about": task.about,
        "title": task.title,
        "organisation_id": task.organisation_id,
        "turn": task.turn,
        "person_id": task.person_id,
        "person": person and person["name"],
        "since": task.since,
        "due": task.due,
        "working_days_left": task.left,
        "late": task.late,
    }
