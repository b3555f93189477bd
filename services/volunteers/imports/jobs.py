"""Scheduled jobs of the ``imports`` group."""

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from services.volunteers.imports.import_export.operations.jobs import open_own_importer, run_imports
from services.volunteers.imports.import_undo.operations.people import bring_back_served
from shared.background.jobs import Job
from shared.imports.base import build_sealing_job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    return (
        Job("import_volunteers", 1, lambda: run_imports(context=context)),
        build_sealing_job(context.store.database, lambda name: open_own_importer(name, context)),
        Job("bring_back_served", 60, lambda: bring_back_served(context=context)),
        Job("import_hours", 1, lambda: import_hours(context=context)),
    )
