"""Scheduled jobs of the activities service.

A job's second argument is its interval in seconds, and ``rest`` replaces that while the service
writes nothing. ``on_any_clock`` lets a job run even while the server's clock is in doubt.
Work from ``feed.follow`` reads no record until something changes (shared/background/following.py).

Each group lists its own jobs. Those listed here call several groups in turn.
"""

from services.activities.context import Context
from services.activities.core import jobs as core
from services.activities.on_site import jobs as on_site
from services.activities.staffing import jobs as staffing
from services.activities.store.inventory import INVENTORY
from services.activities.workspace import jobs as workspace
from services.activities.workspace.turnout.operations import move_turnout
from shared.background.following import ChangeFeed
from shared.background.jobs import Job
from shared.background.moves import build_move_jobs
from shared.replicas.moves import follow_moves


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the jobs that need only the service's database."""
    database = context.store.database
    feed = ChangeFeed(database, lambda: context.today)

    def follow_tree() -> int:
        move_turnout(context=context)
        return follow_moves(context.store.database, INVENTORY)

    return (
        *core.jobs(context, feed),
        *on_site.jobs(context),
        *staffing.jobs(context, feed),
        *workspace.jobs(context, feed),
        *build_move_jobs(database, follow_tree),
    )
