"""Measure the CPU that all of an installation's processes spend on one action."""

import resource
import time
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import TypedDict

import psutil

from tests.benchmarks.installation import Installation
from tests.benchmarks.office.staff import PATIENCE_SECONDS
from tests.benchmarks.parts import family

_SAMPLE_SECONDS = 0.2
_QUIET_SAMPLES = 8
"""Together longer than the 1.5 seconds for which a consumer gathers events without using CPU."""
_QUIET_CORES = 0.14
_IDLE_SECONDS = 3


class Timing(TypedDict):
    """``cpu`` is in seconds, less the idle use. ``response`` is the slowest request's seconds.

    ``finished`` is the seconds until the user has her result, such as the end of an import.
    """

    title: str
    size: int
    cpu: float
    response: float
    finished: float
    cpu_by_process: dict[str, float]


class Meter:
    """Staff append to ``response_seconds``, and each action is appended to ``timings``."""

    def __init__(self, system: Installation, say: Callable[[str], None]) -> None:
        self.response_seconds: list[float] = []
        self.timings: list[Timing] = []
        self._system = system
        self._say = say
        self._idle_cores = sum(system.idle_cpu_percent(_IDLE_SECONDS).values()) / 100
        self._is_settled = True

    @contextmanager
    def time(self, title: str, size: int, *, is_read: bool = False) -> Iterator[None]:
        """Time a block and the background work that it causes. A read causes none."""
        if self.response_seconds or not self._is_settled:
            self.settle()
        before = self._system.cpu_seconds()
        commands_before = _cpu_of_ended_commands()
        started = time.monotonic()
        self._is_settled = False
        yield
        finished = time.monotonic() - started
        response = max(self.response_seconds, default=finished)
        if not is_read:
            self.settle()
        self.response_seconds.clear()
        self._is_settled = True
        used = self._system.cpu_seconds()
        used.subtract(before)
        by_process = {**used, "command": _cpu_of_ended_commands() - commands_before}
        idle = self._idle_cores * (time.monotonic() - started)
        timing = Timing(
            title=title,
            size=size,
            cpu=round(max(sum(by_process.values()) - idle, 0.01), 2),
            response=round(response, 2),
            finished=round(finished, 2),
            cpu_by_process={name: round(cpu, 2) for name, cpu in by_process.items() if cpu >= 0.05},
        )
        self.timings.append(timing)
        self._say(f"{title}, {size:,}: {timing['cpu']} s of CPU, response in {response:.2f} s")

    def settle(self) -> None:
        """Wait until the processes neither use a core nor wait for one. Raises TimeoutError."""
        samples: deque[tuple[float, bool]] = deque(maxlen=_QUIET_SAMPLES + 1)
        deadline = time.monotonic() + PATIENCE_SECONDS
        while time.monotonic() < deadline:
            samples.append((self._system.cpu_seconds().total(), self._is_any_process_running()))
            used = samples[-1][0] - samples[0][0]
            if (
                len(samples) > _QUIET_SAMPLES
                and used < _QUIET_CORES * _QUIET_SAMPLES * _SAMPLE_SECONDS
                and sum(is_running for _, is_running in samples) < _QUIET_SAMPLES / 2
            ):
                self.response_seconds.clear()
                self._is_settled = True
                return
            time.sleep(_SAMPLE_SECONDS)
        raise TimeoutError("the background work did not finish")

    def _is_any_process_running(self) -> bool:
        """On a busy machine, a process can have work although it gets little CPU."""
        for process in family(self._system.host_pid):
            with suppress(psutil.NoSuchProcess):
                if process.status() == psutil.STATUS_RUNNING:
                    return True
        return False


def _cpu_of_ended_commands() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime
