"""Scheduled jobs of the ``workspace`` group."""

from services.hours.context import Context
from services.hours.workspace.import_export.cases import import_records
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    return (Job("import_records", 2, lambda: import_records(context=context), rest=60),)
