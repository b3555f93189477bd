"""Scheduled jobs of the ``core`` group."""

from services.hours.context import Context
from services.hours.core.crediting.operations.holding import release_held_hours
from services.hours.core.profile_merges.operations.moves import move_leftovers
from services.hours.core.time_credits.operations.expiry import expire_minutes
from services.hours.store import areas
from services.hours.store.inventory import INVENTORY
from shared.background.following import ANY_FIELD, ChangeFeed
from shared.background.jobs import Job
from shared.background.moves import build_move_jobs
from shared.contracts.hours_usage import HoursUsageChanged
from shared.replicas import usage
from shared.replicas.moves import follow_moves

_HOLD_SOURCES = dict.fromkeys(("unidentified", "rules", "people", "organisations"), ANY_FIELD)


def jobs(context: Context, feed: ChangeFeed) -> tuple[Job, ...]:
    """Return the group's jobs."""
    database = context.store.database

    def publish_usage() -> None:
        usage.publish_usage(
            database, areas.find_users(database), HoursUsageChanged, context.clock()
        )

    follow_usage = feed.follow(areas.SOURCES, publish_usage)
    follow_holds = feed.follow(_HOLD_SOURCES, lambda: release_held_hours(context=context))
    return (
        Job("publish_usage", usage.PUBLISH_SECONDS, follow_usage, rest=600, on_any_clock=True),
        Job(
            "publish_counting_rules",
            10,
            lambda: context.store.rules.publish_changes(context.clock()),
            rest=600,
            on_any_clock=True,
        ),
        *build_move_jobs(
            context.store.database, lambda: follow_moves(context.store.database, INVENTORY)
        ),
        Job("move_leftovers", 600, lambda: move_leftovers(context=context), on_any_clock=True),
        Job("release_held_hours", 30, follow_holds, rest=60),
        Job("expire_minutes", 1_800, lambda: expire_minutes(context=context)),
    )
