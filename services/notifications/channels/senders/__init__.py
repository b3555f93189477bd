"""The common interface of the email, SMS and WeCom senders.

The exceptions distinguish a failure of the server from a failure of one message.
"""

from contextlib import AbstractContextManager
from datetime import datetime
from typing import Protocol

from services.notifications.channels.domain.configuration import NotTaken, NoWayOut
from services.notifications.channels.domain.deliveries import OutgoingMessage
from services.notifications.channels.domain.sms_reports import CarrierReport
from shared.outgoing.faults import find_fault


class ServerDown(Exception):
    """Raised when the server is unreachable or would reject every message.

    ``user_error`` is the error to show to the administrator, with ``facts`` for its text.
    """

    def __init__(self, message: str, user_error: type[NotTaken] = NotTaken, **facts: str) -> None:
        super().__init__(message)
        self.user_error = user_error
        self.facts = facts


def no_way_out(error: Exception) -> ServerDown | None:
    """Explain an error that the outgoing proxy or an untrusted certificate caused."""
    fault = find_fault(error)
    return ServerDown(fault.en, NoWayOut, zh=fault.zh, en=fault.en) if fault else None


class TemporaryFailure(Exception):
    """Raised when the server rejects this message temporarily."""


class TooSoon(TemporaryFailure):
    """Raised when the recipient got another message less than 30 seconds ago."""


class DailyLimitReached(TemporaryFailure):
    """Raised when the recipient's number gets no more messages today."""


class Refused(Exception):
    """Raised when the server rejects this message permanently, or it cannot be sent at all."""


class Connection(Protocol):
    """An open connection to a server."""

    def send(self, outgoing: OutgoingMessage) -> str | None:
        """Submit a message and return the provider's serial number, if it has delivery reports.

        Raises Refused, TemporaryFailure or ServerDown (outcome unknown).
        """


class Sender(Protocol):
    """A channel's transport."""

    def connect(self) -> AbstractContextManager[Connection]:
        """Open a connection. Raises ServerDown."""


class ReportSource(Protocol):
    """A provider that reports whether messages arrived."""

    def pull_reports(self, to: str, since: datetime) -> list[CarrierReport]:
        """List a number's reports. Raises Refused if the account may not, else ServerDown."""
