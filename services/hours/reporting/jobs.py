"""Scheduled jobs of the ``reporting`` group."""

from services.hours.context import Context
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    return (Job("count_journals", 5, context.store.counts.catch_up, rest=60, on_any_clock=True),)
