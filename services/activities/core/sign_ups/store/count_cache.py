"""A short-lived cache of head counts for large activities.

It stops the polling screens at a large event from recounting thousands of rows every few seconds.
With 1,000 people or more, a slightly stale count goes unnoticed.
"""

from collections.abc import Callable, Hashable
from datetime import datetime, timedelta

from shared.time.clock import Clock

LIVE_COUNTS_TTL = timedelta(seconds=2)
TOTALS_TTL = timedelta(seconds=10)
_MIN_PEOPLE = 1000
_MAX_ENTRIES = 200
MINUTE_TOTALS = ("minutes", "credited")
Counts = dict[str, int]


class CountCache:
    """A per-process cache that holds up to 200 large counts for ``ttl``.

    There is no lock, so concurrent callers may both compute a count.
    """

    def __init__(self, clock: Clock, ttl: timedelta) -> None:
        self._clock = clock
        self._ttl = ttl
        self._entries: dict[Hashable, tuple[datetime, Counts]] = {}

    def get_or_compute(self, key: Hashable, count: Callable[[], Counts]) -> Counts:
        """Return a copy of the cached counts, calling ``count`` if they are missing or stale."""
        now = self._clock()
        cached = self._entries.get(key)
        if cached and timedelta() <= now - cached[0] < self._ttl:
            return dict(cached[1])
        counts = count()
        if is_large(counts):
            if len(self._entries) >= _MAX_ENTRIES:
                self._entries.clear()
            self._entries[key] = (now, counts)
        return dict(counts)


def is_large(counts: Counts) -> bool:
    """Return whether any head count is large enough to cache. Minute totals are ignored."""
    people = (number for name, number in counts.items() if name not in MINUTE_TOTALS)
    return max(people, default=0) >= _MIN_PEOPLE
