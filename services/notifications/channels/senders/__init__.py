"""The common interface of the email, SMS and WeCom senders.

The exceptions distinguish a failure of the server from a failure of one message.
"""

from contextlib import AbstractContextManager
from typing import Protocol

from services.notifications.channels.domain.configuration import NotTaken
from services.notifications.channels.domain.deliveries import OutgoingMessage


class ServerDown(Exception):
    """Raised when the server is unreachable or would reject every message.

    ``user_error`` is the error to show to the administrator.
    """

    def __init__(self, message: str, user_error: type[NotTaken] = NotTaken) -> None:
        super().__init__(message)
        self.user_error = user_error


class TemporaryFailure(Exception):
    """Raised when the server rejects this message temporarily."""


class TooSoon(TemporaryFailure):
    """Raised when the recipient got another message less than 30 seconds ago."""


class Refused(Exception):
    """Raised when the server rejects this message permanently, or it cannot be sent at all."""


class Connection(Protocol):
    """An open connection to a server."""

    def send(self, outgoing: OutgoingMessage) -> None:
        """Send a message. Raises Refused, TemporaryFailure or ServerDown (outcome unknown)."""


class Sender(Protocol):
    """A channel's transport."""

    def connect(self) -> AbstractContextManager[Connection]:
        """Open a connection. Raises ServerDown."""
