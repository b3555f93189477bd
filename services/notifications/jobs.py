"""Scheduled jobs of the notifications service."""

from services.notifications.context import Context
from services.notifications.inbox.operations import delete_expired
from services.notifications.webhooks.operations.queue import delete_old_deliveries
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the jobs that need only the service's database."""
    return (
        Job("forget_old", 3600, lambda: delete_expired(context=context)),
        Job("delete_old_webhooks", 3600, lambda: delete_old_deliveries(context=context)),
        Job("renew_secrets", 300, context.store.renew_secrets, on_any_clock=True),
    )
