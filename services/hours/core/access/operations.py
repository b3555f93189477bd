"""Enforce rate limits by IP address or volunteer."""

from datetime import datetime

from services.hours.core.access.domain import RateLimit
from services.hours.store import Store


def count_attempt(limit: RateLimit, caller: str, *, store: Store, at: datetime) -> None:
    """Count one attempt by an IP address or volunteer id. Raises the limit's error."""
    _count(limit, caller, 1, store, at)


def count_wrong_guess(limit: RateLimit, caller: str, *, store: Store, at: datetime) -> None:
    """Add the wrong-guess penalty to an attempt already counted. Raises the limit's error."""
    _count(limit, caller, limit.wrong - 1, store, at)


def _count(limit: RateLimit, caller: str, weight: int, store: Store, at: datetime) -> None:
    count, seconds_left = store.attempts.hit_aligned(
        limit.name, caller, weight=weight, seconds=limit.seconds, at=at
    )
    if count > limit.most:
        raise limit.refusal(seconds=seconds_left)
