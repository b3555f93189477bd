"""End a worker that has stopped making progress, so that its supervisor starts a new one.

The process ends itself, which works alike under `kindhours run`, systemd, Docker and Kubernetes.
A kernel timer catches code that never yields. A task that yields makes progress with each database
command, so a long job is not mistaken for a stuck one.
"""

import ctypes
import faulthandler
import os
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from pymongo import monitoring

from shared.observability.logs import logger

CHECK_SECONDS = 10.0
STALLED_SECONDS = 60.0
LONG_TASK_SECONDS = 900.0
"""The silence and the running time after which the health checks report a task."""
STUCK_SECONDS = 300.0
MAX_TASK_SECONDS = 6 * 3600.0
"""The limit for one batch or job run. It ends an endless loop that keeps querying the database."""


@dataclass(eq=False, slots=True)
class _Task:
    """Work in one green thread. Its times count only while the database responds."""

    name: str
    is_permanent: bool
    running_seconds: float = 0.0
    silent_seconds: float = 0.0

    @property
    def is_stuck(self) -> bool:
        is_overdue = not self.is_permanent and self.running_seconds > MAX_TASK_SECONDS
        return is_overdue or self.silent_seconds > STUCK_SECONDS


_tasks: set[_Task] = set()
_current: ContextVar[_Task | None] = ContextVar("watched_task", default=None)


@contextmanager
def watch(name: str, *, is_permanent: bool = False) -> Iterator[None]:
    """Require progress from the enclosed code. A permanent loop may run for any length of time."""
    task = _Task(name, is_permanent)
    token = _current.set(task)
    _tasks.add(task)
    try:
        yield
    finally:
        _tasks.discard(task)
        _current.reset(token)


def report_progress() -> None:
    """Record that the calling task is not stuck. Database commands do this by themselves."""
    if task := _current.get():
        task.silent_seconds = 0.0


def stalled_tasks() -> set[str]:
    """Return the names of the tasks that have been silent, or have run, for unusually long."""
    return {
        task.name
        for task in _tasks
        if task.silent_seconds > STALLED_SECONDS or task.running_seconds > LONG_TASK_SECONDS
    }


class _DatabaseActivity(monitoring.CommandListener):
    """A listener that the driver calls in the green thread that sends each command."""

    has_responded = False

    def started(self, event: monitoring.CommandStartedEvent) -> None:
        report_progress()

    def succeeded(self, event: monitoring.CommandSucceededEvent) -> None:
        self.has_responded = True

    def failed(self, event: monitoring.CommandFailedEvent) -> None:
        """Do nothing: the task counted as progressing when the command started."""


def start() -> None:
    """Start watching. Call it after eventlet's patching and before connecting to MongoDB."""
    activity = _DatabaseActivity()
    monitoring.register(activity)
    # Log the stack and exit, both in C: a Python handler cannot interrupt a loop in C code, and
    # the signal's default action does not apply to a container's first process.
    libc = ctypes.CDLL(None)
    libc.signal(signal.SIGALRM, libc._exit)
    faulthandler.register(signal.SIGALRM, all_threads=False, chain=True)
    threading.Thread(target=_check_tasks, args=(activity,), daemon=True).start()


def _check_tasks(activity: _DatabaseActivity) -> None:
    while True:
        # Each pass postpones the alarm, so it fires only if this thread no longer gets to run.
        signal.setitimer(signal.ITIMER_REAL, CHECK_SECONDS + STUCK_SECONDS)
        activity.has_responded = False
        time.sleep(CHECK_SECONDS)
        if not activity.has_responded:
            continue
        for task in _tasks:
            task.running_seconds += CHECK_SECONDS
            task.silent_seconds += CHECK_SECONDS
        if stuck := sorted(task.name for task in _tasks if task.is_stuck):
            logger().critical("worker is stuck and exits to be restarted", tasks=stuck)
            os._exit(1)
