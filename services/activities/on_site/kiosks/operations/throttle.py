"""Limit the guessing of pairing codes and kiosk codes."""

from contextlib import AbstractContextManager

from services.activities.context import Context
from services.activities.core.attendance.operations.guesses import limit_guesses
from services.activities.on_site.kiosks.domain import (
    MAX_WRONG_CODES,
    WRONG_CODES_WINDOW,
    TooManyWrongCodes,
)


def count_guess(key: str, context: Context) -> AbstractContextManager[None]:
    """Count the block as a wrong guess if it fails. Raises TooManyWrongCodes."""
    return limit_guesses(key, MAX_WRONG_CODES, WRONG_CODES_WINDOW, TooManyWrongCodes, context)
