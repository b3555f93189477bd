"""Scheduled jobs of the volunteers service.

Each group lists its own jobs.
"""

from services.volunteers.context import Context
from services.volunteers.core import jobs as core
from services.volunteers.imports import jobs as imports
from services.volunteers.membership import jobs as membership
from services.volunteers.staff import jobs as staff
from shared.background.following import ChangeFeed
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the jobs that need only the service's database."""
    feed = ChangeFeed(context.store.database, lambda: context.today)
    return (
        *core.jobs(context),
        *staff.jobs(context, feed),
        *membership.jobs(context),
        *imports.jobs(context),
    )
