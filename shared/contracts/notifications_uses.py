"""The events of the notifications service about the use of imported records."""

from shared.contracts.volunteers_uses import UseReply


class NotificationsUseReported(UseReply):
    """The notifications service reported which of an import's records it uses."""

    type = "notifications.notifications_use_reported"
