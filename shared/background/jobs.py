"""Periodic background jobs, which run more often while the service's data is changing."""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass

from shared.observability import watchdog
from shared.observability.logs import logger
from shared.storage.clock_guard import ClockGuard
from shared.storage.read_cache import cached_reads
from shared.time.clock import jump_check

_HELD_RETRY_SECONDS = 5.0


@dataclass(frozen=True, slots=True)
class Job:
    """A periodic task that runs on one worker at a time and must be safe to interrupt.

    It runs every ``seconds`` while the service writes records, otherwise every ``rest`` seconds.
    Work triggered by time alone can therefore be up to ``rest`` seconds late.

    A job is held while the clock is in doubt (docs/operate/clock.md). Set ``on_any_clock`` only if
    it must not wait, and closes and deletes nothing by time without asking
    ``clock_guard.is_trusted``.
    """

    name: str
    seconds: float
    work: Callable[[], object]
    rest: float = 15.0
    on_any_clock: bool = False


class JobRunner:
    """The scheduling loop of one job. ``leads`` returns whether this worker is the leader."""

    def __init__(self, job: Job, leads: Callable[[], bool], guard: ClockGuard) -> None:
        self.job = job
        self._leads = leads
        self._guard = guard
        self._is_held = False
        self.idle = True
        self._last_start = time.monotonic()
        self._has_writes = True
        self._woken = threading.Event()
        self._finishing = False
        self._log = logger().bind(job=job.name)

    def notify_write(self) -> None:
        """Signal that data was written, so the next run uses the short interval."""
        if not self._has_writes:
            self._has_writes = True
            self._woken.set()

    def finish(self) -> None:
        """Stop starting new runs."""
        self._finishing = True

    def run(self) -> None:
        """Run the job repeatedly until ``finish`` is called."""
        while not self._finishing:
            if (pause := self._seconds_until_due()) > 0:
                self._woken.wait(pause)
                self._woken.clear()
                continue
            self._last_start = time.monotonic()
            self._has_writes = False
            self.idle = False
            with watchdog.watch(self.job.name):
                self.run_once()
            self.idle = True

    def _seconds_until_due(self) -> float:
        """Return the seconds until the next run."""
        seconds = self.job.seconds if self._has_writes else max(self.job.seconds, self.job.rest)
        if self._is_held:
            seconds = min(seconds, _HELD_RETRY_SECONDS)
        return self._last_start + seconds - time.monotonic()

    def run_once(self) -> None:
        """Run the job now, unless another worker leads or the job is held."""
        self._is_held = False
        try:
            if not self._leads():
                return
            with cached_reads():
                if self.job.on_any_clock:
                    self.job.work()
                else:
                    self._run_guarded()
        except Exception as error:
            self._log.warning("job failed, comes again", reason=error)

    def _run_guarded(self) -> None:
        check = self._guard.check()
        self._is_held = check is None
        if check:
            # The service's clock runs this check for a jump whenever the job reads the time.
            token = jump_check.set(check)
            try:
                self.job.work()
            finally:
                jump_check.reset(token)
