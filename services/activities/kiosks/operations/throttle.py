"""Limit the guessing of pairing codes and kiosk codes."""

from collections.abc import Iterator
from contextlib import contextmanager
from math import ceil

from services.activities.context import Context
from services.activities.kiosks.domain import MAX_WRONG_CODES, WRONG_CODES_WINDOW, TooManyWrongCodes


@contextmanager
def count_guess(key: str, context: Context) -> Iterator[None]:
    """Count an attempt beforehand, so that parallel ones count too, and refund it on success.

    Raises TooManyWrongCodes.
    """
    attempts = context.store.kiosks.attempts
    now = context.clock()
    usage = attempts.hit(key, now, WRONG_CODES_WINDOW)
    if usage.hits > MAX_WRONG_CODES:
        remaining = usage.since + WRONG_CODES_WINDOW - now
        raise TooManyWrongCodes(seconds=ceil(remaining.total_seconds()))
    yield
    attempts.refund(key)
