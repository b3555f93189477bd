"""Tell the workers that people are at work, whichever service they use.

Web processes touch the file that ``LIVE_WORK_FILE`` names, and workers read its time. It has no
content, and a failure to use it only changes how fast bulk work runs.
"""

import os
import time
from contextlib import suppress
from pathlib import Path

SETTING = "LIVE_WORK_FILE"
LASTS_SECONDS = 3.0
"""One request stands for this long, since another will probably follow."""


def announce_live_work() -> None:
    if name := os.environ.get(SETTING):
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
