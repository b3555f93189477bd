"""The cache of the overview and of Today's figures."""

from collections.abc import Callable, Hashable
from datetime import timedelta
from typing import TypeVar, cast

from shared.time.cache import TtlCache
from shared.time.clock import Clock

Value = TypeVar("Value")
_TTL = timedelta(minutes=5)
_MAX_AGE = timedelta(hours=1)
_MIN_RECORDS = 5_000


class FigureCache:
    """A cache that a small office, whose figures are quick to count, bypasses.

    Authorise the caller first: entries are shared between users.
    """

    def __init__(
        self, clock: Clock, count_records: Callable[[], int], ttl: timedelta = _TTL
    ) -> None:
        self._cache, self._count_records = TtlCache(clock, ttl), count_records

    def get(self, key: Hashable, compute: Callable[[], Value]) -> Value:
        if self._count_records() < _MIN_RECORDS:
            return compute()
        return cast(Value, self._cache.get_or_compute(key, compute).value)

    def get_promptly(self, key: Hashable, compute: Callable[[], Value]) -> Value:
        """Like ``get``, but return a value of the last hour instead of waiting for a recount."""
        if self._count_records() < _MIN_RECORDS:
            return compute()
        return cast(Value, self._cache.get_promptly(key, compute, _MAX_AGE).value)
