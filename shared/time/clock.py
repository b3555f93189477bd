"""The injectable clock. Timestamps are timezone-aware datetimes in UTC."""

import os
from collections.abc import Callable
from contextvars import ContextVar
from datetime import UTC, datetime, timedelta

import orjson

from shared.settings import Settings

Clock = Callable[[], datetime]

TOLERANCE = timedelta(minutes=15)
"""The largest step of a running clock that counts as a correction."""

jump_check: ContextVar[Callable[[], None] | None] = ContextVar("jump_check", default=None)
"""While a guarded job runs: a function that raises if the clock has jumped since the job began."""


def system_clock() -> datetime:
    """Return the current time, truncated to milliseconds as MongoDB stores it."""
    now = datetime.now(UTC)
    return now.replace(microsecond=now.microsecond // 1000 * 1000)


def create_clock(settings: Settings) -> Clock:
    """Return the clock for a service's operations. It stops a guarded job after a jump."""

    def clock() -> datetime:
        now = read_time(settings)
        if check := jump_check.get():
            check()
        return now

    return clock


def read_time(settings: Settings) -> datetime:
    """Return the system time, offset by ``{"offset_seconds": n}`` if a clock file is set.

    The file is read on every call, so a simulation can advance time while the services run. The
    offset is truncated to milliseconds.
    """
    return read_time_of(settings.clock_file)


def read_time_of(clock_file: str | None) -> datetime:
    """Return the time of the services that run with this clock file, or without one."""
    if clock_file is None:
        return system_clock()
    offset = _read_file(clock_file)["offset_seconds"]
    return system_clock() + timedelta(milliseconds=int(offset * 1000))


def is_simulated(settings: Settings) -> bool:
    """Return whether a clock file moves time on purpose.

    With ``guard_clock_file`` the file stands for the machine's clock, except while it is marked
    ``"simulated": true``.
    """
    if settings.clock_file is None:
        return False
    return not settings.guard_clock_file or bool(_read_file(settings.clock_file).get("simulated"))


def _read_file(path: str) -> dict[str, float]:
    descriptor = os.open(path, os.O_RDONLY)  # a third of the system calls of open()
    try:
        content: dict[str, float] = orjson.loads(os.read(descriptor, 1024))
    finally:
        os.close(descriptor)
    return content
