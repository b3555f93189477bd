"""Scheduled jobs of the ``workspace`` group."""

from services.registers.context import Context
from services.registers.workspace.case_catalogue.cases import TIMED_TYPES, enforce_retention
from services.registers.workspace.case_catalogue.operations import count_cases, follow_moves
from services.registers.workspace.import_export.cases.jobs import open_report_importer, run_imports
from services.registers.workspace.later_endings.cases import repeat_later_endings
from services.registers.workspace.reminders.cases import send_reminders
from shared.background.jobs import Job
from shared.background.moves import build_move_jobs
from shared.cases.deadline_job import DeadlineJob
from shared.imports.base import build_sealing_job


def _enforce_retention(context: Context) -> int:
    repeat_later_endings(context=context)  # a restored case may be due, and held since
    return enforce_retention(context=context)


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    deadlines = DeadlineJob(TIMED_TYPES, context, context.store.calendar)
    return (
        Job("remind_of_quiet", 600, lambda: send_reminders(context=context), rest=3600),
        Job("process_deadlines", 5, deadlines.run, on_any_clock=True),
        *build_move_jobs(context.store.database, lambda: follow_moves(context=context)),
        Job("import_places", 2, lambda: run_imports(context=context), rest=60),
        build_sealing_job(context.store.database, lambda name: open_report_importer(name, context)),
        Job(
            "repeat_later_endings",
            5,
            lambda: repeat_later_endings(context=context),
            rest=600,
            on_any_clock=True,
        ),
        Job("enforce_retention", 60, lambda: _enforce_retention(context), rest=600),
        Job("count_cases", 3600, lambda: count_cases(context=context)),
    )
