"""Scheduled jobs of the ``records`` group."""

from services.registers.context import Context
from services.registers.records.custom_registers.store.erasure import erase_deleted_columns
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    return (
        Job("erase_columns", 30, lambda: erase_deleted_columns(context.store.database), rest=600),
    )
