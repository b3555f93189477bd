"""Mark all of a volunteer's messages as read."""

from services.notifications.context import Context


def mark_all_read(volunteer_id: str, *, context: Context) -> int:
    """Mark the messages as read and return how many were unread."""
    return context.store.inbox.mark_all_read(volunteer_id, context.clock())
