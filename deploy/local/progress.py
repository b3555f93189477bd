"""Thin out progress messages for a log."""

import math
import time
from collections.abc import Callable


def throttle(
    show: Callable[[str], None], seconds: float, clock: Callable[[], float] = time.monotonic
) -> Callable[[str], None]:
    """Return a callback that shows a message only if ``seconds`` have passed since the last."""
    shown_at = -math.inf

    def show_if_due(message: str) -> None:
        nonlocal shown_at
        if clock() - shown_at >= seconds:
            shown_at = clock()
            show(message)

    return show_if_due
