"""Mark activities as ended after their last shift, and record course results."""

from services.activities.context import Context
from services.activities.domain.edit_undo import is_over
from services.activities.domain.records import ActivityChanges
from services.activities.operations.courses.settle_course import record_course_results


def end_activities(*, context: Context) -> None:
    """End every finished activity. One edited concurrently is left for the next run."""
    now = context.clock()
    for activity in context.store.activities.list_due_to_end(now):
        if is_over(activity, now):
            record_course_results(activity, context=context)
            changes: ActivityChanges = {"status": "ended", "ended_at": activity["ends_at"]}
            context.store.activities.save(activity, changes)
