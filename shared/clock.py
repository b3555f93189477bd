"""The injectable clock. Timestamps are timezone-aware datetimes in UTC."""

import json
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path

from shared.settings import Settings

Clock = Callable[[], datetime]


def system_clock() -> datetime:
    """Return the current time, truncated to milliseconds as MongoDB stores it."""
    now = datetime.now(UTC)
    return now.replace(microsecond=now.microsecond // 1000 * 1000)


def create_clock(settings: Settings) -> Clock:
    """Return the system clock, offset by ``{"offset_seconds": n}`` if a clock file is set.

    The file is read on every call, so a simulation can advance time while the services run. The
    offset is truncated to milliseconds.
    """
    if settings.clock_file is None:
        return system_clock
    path = Path(settings.clock_file)

    def offset_clock() -> datetime:
        offset = json.loads(path.read_text())["offset_seconds"]
        return system_clock() + timedelta(milliseconds=int(offset * 1000))

    return offset_clock
