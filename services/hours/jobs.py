"""Scheduled jobs of the hours service.

``Job(name, seconds, work)`` runs every ``seconds`` while the service is writing records, and
otherwise every ``rest`` seconds. Jobs pause while the server's clock is in doubt, unless they have
``on_any_clock``. See shared/background/jobs.py, and following.py there for ``feed.follow``.

Each group lists its own jobs.
"""

from services.hours.benefits import jobs as benefits
from services.hours.context import Context
from services.hours.core import jobs as core
from services.hours.oversight import jobs as oversight
from services.hours.reporting import jobs as reporting
from services.hours.workspace import jobs as workspace
from shared.background.following import ChangeFeed
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the jobs that need only the service's database."""
    database = context.store.database
    feed = ChangeFeed(database, lambda: context.today)
    return (
        *core.jobs(context, feed),
        *oversight.jobs(context),
        *benefits.jobs(context),
        *reporting.jobs(context),
        *workspace.jobs(context),
    )
