"""Scheduled jobs of the ``workspace`` group."""

from services.hours.context import Context
from services.hours.workspace.import_export.cases import import_records, open_own_importer
from shared.background.jobs import Job
from shared.imports.base import build_sealing_job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    return (
        Job("import_records", 2, lambda: import_records(context=context), rest=60),
        build_sealing_job(context.store.database, lambda name: open_own_importer(name, context)),
    )
