"""Scheduled jobs of the ``staffing`` group."""

from collections.abc import Sequence

from services.activities.context import Context
from services.activities.staffing.busy_days import store as busy_days
from services.activities.staffing.duties.operations.days import keep_duties
from services.activities.staffing.duties.operations.following import follow_calendar
from shared.background.following import ChangeFeed
from shared.background.jobs import Job
from shared.storage.change_stream import RecordChange


def jobs(context: Context, feed: ChangeFeed) -> tuple[Job, ...]:
    """Return the group's jobs."""
    database = context.store.database

    def publish_busy_days() -> None:
        busy_days.publish_busy_days(database, context.clock(), context.zone)

    def publish_changed_days(changes: Sequence[RecordChange]) -> None:
        busy_days.publish_changed(database, changes, context.clock(), context.zone)

    follow_busy_days = feed.follow(
        busy_days.SOURCES, publish_busy_days, work_on=publish_changed_days
    )
    return (
        Job("publish_busy_days", busy_days.PUBLISH_SECONDS, follow_busy_days, rest=600),
        Job("keep_duties", 60, lambda: keep_duties(context=context)),
        Job("follow_calendar", 600, lambda: follow_calendar(context=context)),
    )
