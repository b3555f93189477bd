"""Limit the guessing of codes."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from math import ceil

from services.activities.context import Context
from shared.refusal import TooMany


@contextmanager
def limit_guesses(
    key: str, limit: int, window: timedelta, refusal: type[TooMany], context: Context
) -> Iterator[None]:
    """Count an attempt beforehand, so that parallel ones count too, and refund it on success.

    Raises ``refusal`` once ``limit`` attempts have failed within ``window``.
    """
    attempts = context.store.attempts
    now = context.clock()
    usage = attempts.hit(key, now, window)
    if usage.hits > limit:
        remaining = usage.since + window - now
        raise refusal(seconds=ceil(remaining.total_seconds()))
    yield
    attempts.refund(key)
