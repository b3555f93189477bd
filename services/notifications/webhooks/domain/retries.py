"""The retry schedule of a delivery, and the back-off of its endpoint."""

import random
from datetime import datetime, timedelta
from email.utils import parsedate_to_datetime
from typing import NamedTuple

from services.notifications.webhooks.domain.records import Endpoint, Failure, PauseReason

_WAITS = (
    timedelta(seconds=5),
    *(timedelta(minutes=minutes) for minutes in (5, 30)),
    *(timedelta(hours=hours) for hours in (2, 5, 10, 14, 20, 24)),
)
_JITTER = 0.2
_MAX_BACKOFF = timedelta(minutes=5)
_OVERLOADED_BACKOFF = timedelta(minutes=1)
_MAX_RETRY_AFTER = timedelta(days=1)
_PAUSE_AFTER = timedelta(days=3)
LONGEST_WAIT = timedelta(days=2)
"""More than any wait. A later time was set while the clock was wrong."""
GONE = 410
_TOO_MANY_REQUESTS = 429


class Reply(NamedTuple):
    """A receiver's status and Retry-After header, or the reason why there is no response."""

    status: int | None = None
    retry_after: str = ""
    failure: Failure | None = None

    @property
    def is_success(self) -> bool:
        return self.status is not None and 200 <= self.status < 300


def next_attempt_at(tries: int, reply: Reply, now: datetime) -> datetime | None:
    """Return when to retry after ``tries`` earlier failures and this one, or None to give up."""
    if reply.status == GONE or tries >= len(_WAITS):
        return None
    wait = _WAITS[tries] * random.uniform(1, 1 + _JITTER)
    return now + max(wait, _requested_wait(reply, now))


def backoff_until(endpoint: Endpoint, reply: Reply, now: datetime) -> datetime:
    """Return how long all of an endpoint's deliveries wait, so that a dead one costs little."""
    backoff: timedelta = min(_WAITS[0] * 2 ** min(endpoint["failures"], 10), _MAX_BACKOFF)
    return now + max(backoff, _requested_wait(reply, now))


def pause_reason(endpoint: Endpoint, reply: Reply, now: datetime) -> PauseReason | None:
    """Return why this failure pauses the endpoint, if it does."""
    if reply.status == GONE:
        return "gone"
    has_lasted = now - (endpoint["failing_since"] or now) >= _PAUSE_AFTER
    return "failing" if has_lasted and endpoint["failures"] >= len(_WAITS) else None


def is_waiting(endpoint: Endpoint, now: datetime) -> bool:
    return now < (endpoint["wait_until"] or now) <= now + LONGEST_WAIT


def _requested_wait(reply: Reply, now: datetime) -> timedelta:
    """Read Retry-After, which holds seconds or a date."""
    text = reply.retry_after.strip()
    try:
        if text.isdigit():
            return timedelta(seconds=min(int(text), _MAX_RETRY_AFTER.total_seconds()))
        return min(parsedate_to_datetime(text) - now, _MAX_RETRY_AFTER)
    except (ValueError, TypeError, OverflowError):
        return _OVERLOADED_BACKOFF if reply.status == _TOO_MANY_REQUESTS else timedelta()
