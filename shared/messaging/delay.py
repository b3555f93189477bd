"""Measure how late a handler's events are, from their write to the outbox until they are processed.

The relay gives each message the time at which its first event was stored. Resent and replayed
messages have no such time, and are not measured.
"""

import time
from collections import deque
from typing import Any, NamedTuple

from kombu.message import Message

from shared.storage import outbox

_STORED_AT = "stored_at"  # a header: whole seconds since 1970
_REMEMBER_SECONDS = 60.0  # the health checks run once a minute


def stored_at_header(message: outbox.Message, *, not_before: float) -> dict[str, Any]:
    """Return the header with the time at which the message's first event was stored.

    >>> stored_at_header({"_id": "6b49d200…", "type": "hours.hours_credited"}, not_before=0)
    {'stored_at': 1800000000}
    """
    if message["type"] in outbox.UNDATED:
        return {}
    try:
        # An event's id starts with its Unix time, in eight hexadecimal digits.
        stored_at = int(message["_id"][:8], 16)
    except ValueError:  # a damaged event must not stop the relay
        return {}
    return {_STORED_AT: max(stored_at, int(not_before))}


def age_of(message: Message) -> float:
    """Return the seconds since the message's first event was stored, or 0 if that is unknown."""
    stored_at = (message.headers or {}).get(_STORED_AT)
    if not isinstance(stored_at, int):
        return 0.0
    return max(0.0, time.time() - stored_at)


class _Peak(NamedTuple):
    seconds: float
    expires_at: float


class RecentDelay:
    """The longest delay of the last minute, so that a check also sees a delay that has ended."""

    def __init__(self) -> None:
        self._peaks: deque[_Peak] = deque()  # the oldest first, each longer than all after it

    @property
    def seconds(self) -> float:
        now = time.monotonic()
        return next((peak.seconds for peak in self._peaks if peak.expires_at > now), 0.0)

    def record(self, seconds: float) -> None:
        now = time.monotonic()
        while self._peaks and self._peaks[0].expires_at <= now:
            self._peaks.popleft()
        while self._peaks and self._peaks[-1].seconds <= seconds:
            self._peaks.pop()
        self._peaks.append(_Peak(seconds, expires_at=now + _REMEMBER_SECONDS))
