"""Scheduled jobs of the ``core`` group."""

from services.registers.context import Context
from services.registers.store import areas
from services.registers.store.inventory import INVENTORY
from shared.background.following import ChangeFeed
from shared.background.jobs import Job
from shared.background.powers import follow_powers
from shared.contracts.registers_powers import RegistersPowersChanged
from shared.contracts.registers_usage import RegistersUsageChanged
from shared.replicas import powers, usage


def jobs(context: Context, feed: ChangeFeed) -> tuple[Job, ...]:
    """Return the group's jobs."""
    database = context.store.database

    def publish_usage() -> None:
        """Publish changes in which areas of the product each organisation uses."""
        users = areas.find_users(database, context.today.year)
        usage.publish_usage(database, users, RegistersUsageChanged, context.clock())

    follow_usage = feed.follow(areas.SOURCES, publish_usage)
    publish_powers = follow_powers(
        feed,
        database,
        INVENTORY.powers,
        RegistersPowersChanged,
        context.clock,
        lambda: context.today,
    )
    return (
        Job("publish_usage", usage.PUBLISH_SECONDS, follow_usage, rest=600, on_any_clock=True),
        Job("publish_powers", powers.PUBLISH_SECONDS, publish_powers, rest=600, on_any_clock=True),
        Job("renew_case_keys", 300, context.store.data_keys.renew, rest=3600, on_any_clock=True),
    )
