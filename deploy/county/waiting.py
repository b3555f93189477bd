"""Poll for a condition, with a timeout."""

import time
from collections.abc import Callable

TIMEOUT_SECONDS = 60
LONG_TIMEOUT_SECONDS = 240
"""Timeout for work that spans several processes, which tests/faults may kill meanwhile. Kills there
are triggered by the request count, so polling causes more of them.
"""
_LONGEST_PAUSE_SECONDS = 2.0


class WaitTimeout(RuntimeError):
    """Raised when a condition did not come true in time."""


def wait_for(
    condition: Callable[[], bool], what: str, *, seconds: float = TIMEOUT_SECONDS
) -> float:
    """Poll until ``condition()`` is true and return the seconds elapsed. Raises WaitTimeout.

    A check takes processor time from the work that it waits for, so a slow check is followed by a
    pause of the same length.
    """
    started = time.monotonic()
    checked_from = started
    pause = 0.01
    while not condition():
        now = time.monotonic()
        if now - started > seconds:
            raise WaitTimeout(f"{what}: not within {seconds:.0f} s")
        time.sleep(max(pause, min(now - checked_from, _LONGEST_PAUSE_SECONDS)))
        pause = min(pause * 1.5, 0.5)
        checked_from = time.monotonic()
    return time.monotonic() - started
