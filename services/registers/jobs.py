"""Scheduled jobs of the registers service.

A job's number is its interval in seconds while the service writes records, and ``rest`` its
interval otherwise. With ``on_any_clock`` it also runs while the server's clock is in doubt.
Work from ``feed.follow`` reads no record until something changes (shared/background/following.py).

Each group lists its own jobs.
"""

from services.registers.casework import jobs as casework
from services.registers.context import Context
from services.registers.core import jobs as core
from services.registers.records import jobs as records
from services.registers.workspace import jobs as workspace
from shared.background.following import ChangeFeed
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the jobs that need only the service's database."""
    database = context.store.database
    feed = ChangeFeed(database, lambda: context.today)
    return (
        *core.jobs(context, feed),
        *records.jobs(context),
        *casework.jobs(context, feed),
        *workspace.jobs(context),
    )
