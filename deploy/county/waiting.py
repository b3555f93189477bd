"""Poll for a condition, with a timeout."""

import time
from collections.abc import Callable

TIMEOUT_SECONDS = 60
LONG_TIMEOUT_SECONDS = 240
"""Timeout for work that spans several processes, which tests/faults may kill meanwhile. Kills there
are triggered by the request count, so polling causes more of them.
"""


class WaitTimeout(RuntimeError):
    """Raised when a condition did not come true in time."""


def wait_for(
    condition: Callable[[], bool], what: str, *, seconds: float = TIMEOUT_SECONDS
) -> float:
    """Poll until ``condition()`` is true and return the seconds elapsed. Raises WaitTimeout."""
    started, pause = time.monotonic(), 0.01
    while not condition():
        if time.monotonic() - started > seconds:
            raise WaitTimeout(f"{what}: not within {seconds:.0f} s")
        time.sleep(pause)
        pause = min(pause * 1.5, 0.5)
    return time.monotonic() - started
