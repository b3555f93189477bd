"""Tell the workers that people are at work, whichever service they use.

Web processes touch the file that ``LIVE_WORK_FILE`` names, and workers read its time. It has no
content, and a failure to use it only changes how fast bulk work runs.
"""

import os
import time
from contextlib import suppress
from functools import lru_cache
from pathlib import Path

SETTING = "LIVE_WORK_FILE"
LASTS_SECONDS = 3.0
"""One request stands for up to this long, since another will probably follow."""


def announce_live_work() -> None:
    if name := os.environ.get(SETTING):
        _touch_once(name, int(time.monotonic()))


@lru_cache(maxsize=1)
def _touch_once(name: str, _second: int) -> None:
    """Touch the file. The cache skips further calls in the same second, which would slow a rush."""
    with suppress(OSError):
        Path(name).touch(mode=0o600)


def is_live_work_announced() -> bool | None:
    """Return whether any service has just had a command, or None if the services share no file."""
    if not (name := os.environ.get(SETTING)):
        return None
    try:
        return abs(time.time() - Path(name).stat().st_mtime) < LASTS_SECONDS
    except OSError:
        return False
