"""An in-process, time-limited cache for statistics that are expensive to compute."""

from collections.abc import Callable, Hashable
from datetime import datetime, timedelta
from threading import Lock
from typing import Any, NamedTuple

from shared.time.clock import Clock

_MAX_ENTRIES = 200


class CacheEntry(NamedTuple):
    """A cached value and the time it was computed."""

    value: Any
    at: datetime


class TtlCache:
    """A cache of up to 200 values, each fresh for ``ttl``.

    Only one thread recomputes a key. Other threads get the stale value if it is less than twice
    ``ttl`` old, and otherwise wait.
    """

    def __init__(self, clock: Clock, ttl: timedelta) -> None:
        self._clock = clock
        self._ttl = ttl
        self._entries: dict[Hashable, CacheEntry] = {}
        self._locks: dict[Hashable, Lock] = {}

    def get_or_compute(self, key: Hashable, compute: Callable[[], Any]) -> CacheEntry:
        """Return the cached entry for ``key``, calling ``compute`` if it is missing or expired."""
        now = self._clock()
        entry = self._entries.get(key)
        if entry and self._is_fresh(entry, now):
            return entry
        lock = self._locks.setdefault(key, Lock())
        if entry and self._is_fresh(entry, now, times=2):
            if not lock.acquire(blocking=False):
                return entry
        else:
            lock.acquire()
        try:
            return self._refresh(key, compute, now)
        finally:
            lock.release()

    def _refresh(self, key: Hashable, compute: Callable[[], Any], now: datetime) -> CacheEntry:
        cached = self._entries.get(key)
        if cached and self._is_fresh(cached, now):
            return cached
        if len(self._entries) >= _MAX_ENTRIES:
            self._entries.clear()
            self._locks.clear()
        entry = self._entries[key] = CacheEntry(compute(), now)
        return entry

    def _is_fresh(self, entry: CacheEntry, now: datetime, times: int = 1) -> bool:
        return timedelta() <= now - entry.at < self._ttl * times
