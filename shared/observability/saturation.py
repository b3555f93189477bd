"""Detect that the processors have no time to spare, from the kernel's counters."""

import os
import time
from collections import deque
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

# A database checkpoint or the broker's change of log takes the spare time for about a second.
_WINDOW_SECONDS = 3.0
# Larger batches lower the load, so saturation ends at a lower share than it begins.
_BEGINS = 0.93
_ENDS = 0.8


class ProcessorTicks(NamedTuple):
    """The processors' busy and idle ticks so far, at a time of ``time.monotonic``."""

    at: float
    busy: int
    idle: int


def read_processors() -> ProcessorTicks:
    """Add up the times of the processors that this process may use; zero if they are hidden."""
    usable = {f"cpu{number}" for number in os.sched_getaffinity(0)}
    try:
        lines = Path("/proc/stat").read_text(encoding="ascii").splitlines()
    except OSError:
        lines = []
    busy = idle = 0
    for name, *fields in (line.split() for line in lines if line.startswith("cpu")):
        if name in usable:
            user, nice, system, free, waiting, *interrupted = map(int, fields[:8])
            busy += user + nice + system + sum(interrupted)
            idle += free + waiting
    return ProcessorTicks(time.monotonic(), busy, idle)


class Saturation:
    """A gauge of the last few seconds' load, for a caller that asks several times a second."""

    def __init__(self, read: Callable[[], ProcessorTicks] = read_processors) -> None:
        self._read = read
        self._readings: deque[ProcessorTicks] = deque()
        self._is_saturated = False

    def check(self) -> bool:
        """Return whether the processors are saturated. The first seconds of calls return False."""
        now = self._read()
        readings = self._readings
        readings.append(now)
        while len(readings) > 1 and now.at - readings[1].at >= _WINDOW_SECONDS:
            readings.popleft()
        busy = now.busy - readings[0].busy
        idle = now.idle - readings[0].idle
        if now.at - readings[0].at >= _WINDOW_SECONDS:
            self._is_saturated = busy > (busy + idle) * (_ENDS if self._is_saturated else _BEGINS)
        return self._is_saturated
