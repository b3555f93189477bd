"""End an activity after its last shift, close it, or reopen it for corrections.

Ending records the course results. Closing locks the archive, and declines whoever still waits at
the door.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from services.activities.context import Context
from services.activities.core.closing.operations.archive import archive_changes
from services.activities.core.closing.operations.arrivals import decline_undecided
from services.activities.core.courses.operations.results import record_course_results
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.lifecycle import is_over
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.operations import get_activity_in_scope, retry_on_conflict
from services.activities.core.programme.store.writer import Announcement
from services.activities.store import Store
from shared.contracts.activities import ActivityClosed
from shared.refusal import Changed
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


def end_activities(*, context: Context) -> None:
    """End every finished activity. One edited concurrently is left for the next run."""
    now = context.clock()
    for activity in context.store.activities.list_due_to_end(now):
        if is_over(activity, now):
            record_course_results(activity, context=context)
            changes: ActivityChanges = {"status": "ended", "ended_at": activity["ends_at"]}
            context.store.activities.save(activity, changes, now)


@dataclass(frozen=True, slots=True)
class CloseActivity:
    """A request to close an activity, optionally saving its results and summary.

    ``seen`` is the revision that the caller last read.
    """

    activity_id: str
    by: Identity
    results: Mapping[str, Any] | None = None
    seen: int | None = None
    summary: str | None = None


@retry_on_conflict
def close_activity(message: CloseActivity, *, context: Context) -> Activity:
    """Close and return the activity.

    Raises NoSuchActivity, OutOfScope, NotOver, WrongStatus, Changed.
    """
    activity = get_activity_in_scope(message.activity_id, message.by, context.store)
    now = context.clock()
    if is_retry(activity):
        return activity
    lifecycle.check_closable(activity, now)
    archive_fields = archive_changes(activity, message.results, message.summary, message.seen)
    closed = _close(activity, context.store, now, archive_fields)
    if closed is None:
        raise Changed()
    decline_undecided(closed["_id"], context=context)
    return closed


@retry_on_conflict
def reopen_activity(activity_id: str, by: Identity, *, context: Context) -> Activity:
    """Undo a closing, so that the summary and photos can change. Figures stay as they are.

    Raises NoSuchActivity, OutOfScope, WrongStatus.
    """
    activity = get_activity_in_scope(activity_id, by, context.store)
    now = context.clock()
    if is_retry(activity):
        return activity
    lifecycle.check_status(activity, "closed")
    changes: ActivityChanges = {"status": "ended", "reopened_at": now}
    return context.store.activities.apply(activity, changes, now, Announcement.of_changes("status"))


def close_overdue_activities(*, context: Context) -> None:
    """Close activities that ended more than ``close_after_days`` ago.

    The record is due within 10 working days of the activity (Measures, article 11).
    """
    now = context.clock()
    for activity in context.store.activities.ended_before(
        now - timedelta(days=context.settings.close_after_days)
    ):
        if _close(activity, context.store, now):
            decline_undecided(activity["_id"], context=context)


def _close(
    activity: Activity, store: Store, now: datetime, archive_fields: ActivityChanges | None = None
) -> Activity | None:
    ended_at = activity["ended_at"] or activity["ends_at"]
    changes: ActivityChanges = {"status": "closed", "ended_at": ended_at, **(archive_fields or {})}
    return store.activities.save(activity, changes, now, Announcement(ActivityClosed))
