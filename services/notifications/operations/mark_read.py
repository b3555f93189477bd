"""Mark one or all of a volunteer's messages as read."""

from services.notifications.context import Context
from services.notifications.domain.refusals import MessageNotFound
from shared.storage.mongo import Document


def mark_read(message_id: str, volunteer_id: str, *, context: Context) -> Document:
    """Mark the message as read and return it. Raises MessageNotFound, also for another user's."""
    message = context.store.inbox.mark_read(message_id, volunteer_id, context.clock())
    if message is None:
        raise MessageNotFound()
    return message


def mark_all_read(volunteer_id: str, *, context: Context) -> int:
    """Mark the messages as read and return how many were unread."""
    return context.store.inbox.mark_all_read(volunteer_id, context.clock())
