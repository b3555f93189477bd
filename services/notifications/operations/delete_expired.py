"""Delete notification data after its retention period (GB/T 35273)."""

from services.notifications.context import Context
from shared.logs import logger


def delete_expired(*, context: Context) -> None:
    """Delete expired messages and finished deliveries. Recorded hours are unaffected."""
    context.store.purge_erased()
    now = context.clock()
    messages = context.store.inbox.delete_before(now - context.settings.message_retention)
    before = now - context.settings.delivery_retention
    deliveries = sum(queue.delete_before(before) for queue in context.store.queues.values())
    if messages or deliveries:
        logger().info("forgotten", messages=messages, deliveries=deliveries)
