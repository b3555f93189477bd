"""Delivery reports of alert SMS: matching them to a message, and how long to wait for one.

The provider's acceptance only means "submitted". The carrier reports the result later, if at all.

States: awaited → delivered | failed | overdue (no result in time; a late one still replaces it) |
unavailable (the provider refuses to give reports, so nothing is known)
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Literal, NamedTuple, TypedDict

ReportResult = Literal["delivered", "failed", "overdue"]
ReportState = Literal["awaited", "unavailable", ReportResult]

OVERDUE_AFTER = timedelta(minutes=5)
FIRST_INTERVAL = timedelta(seconds=10)
LATE_INTERVAL = timedelta(minutes=5)
_MAX_WAIT = timedelta(days=1)


class AlertKey(TypedDict):
    """The case number and ``started`` of an alert that an SMS stood for."""

    number: str
    started: int


class Submission(NamedTuple):
    """An alert SMS that the provider accepted at ``at``, under its own number ``serial``."""

    delivery_id: str
    volunteer_id: str
    to: str
    serial: str
    at: datetime
    alerts: list[AlertKey]
    state: ReportState = "awaited"


class CarrierReport(NamedTuple):
    """A result from the provider. ``delivery_id`` is empty unless the account has that option."""

    serial: str
    delivery_id: str
    is_delivered: bool
    description: str


def find_report(submission: Submission, reports: Iterable[CarrierReport]) -> CarrierReport | None:
    """Pick the submission's report from those of its number, which other messages share."""
    for report in reports:
        if report.serial and submission.serial:
            if report.serial == submission.serial:
                return report
        elif report.delivery_id == submission.delivery_id:
            return report
    return None


def state_without_report(submission: Submission, now: datetime, *, is_refused: bool) -> ReportState:
    """Return the state after a request that brought no report, or that the provider refused."""
    if submission.state != "awaited" or abs(now - submission.at) < OVERDUE_AFTER:
        return submission.state
    return "unavailable" if is_refused else "overdue"


def is_abandoned(submission: Submission, now: datetime) -> bool:
    return now > submission.at + _MAX_WAIT
