"""Start, log and stop a child process in its own process group."""

import os
import resource
import shutil
import signal
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Protocol

MAX_LOG_BYTES = 20_000_000
OPEN_FILES = 64_000
REFUSED = 78
"""The exit code (EX_CONFIG) for a failure that retrying would not fix."""


class StartFailed(RuntimeError):
    """Raised when a process exits or times out before it is ready; includes the end of its log."""


class Child(Protocol):
    """The part of the subprocess.Popen interface that ``Process`` uses."""

    @property
    def pid(self) -> int: ...
    def poll(self) -> int | None: ...
    def wait(self, timeout: float | None = None) -> int: ...
    def kill(self) -> None: ...


def inherited_environment() -> dict[str, str]:
    """Return the environment variables that every child inherits."""
    return {name: os.environ[name] for name in ("PATH", "LANG", "TZ") if name in os.environ}


def raise_open_files_limit() -> None:
    """Raise the soft limit, which children inherit. mongod needs more than the usual 1,024."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (max(soft, min(OPEN_FILES, hard)), hard))


@dataclass
class Process:
    """A command that can be started, stopped and restarted.

    The child gets only ``environment``, PATH, LANG and TZ. ``patience`` is the seconds between
    ``stop_signal`` and SIGKILL. ``keep_open`` are file descriptors it inherits.
    """

    name: str
    command: Sequence[str | Path]
    log: Path
    environment: Mapping[str, str] = field(default_factory=dict)
    folder: Path | None = None
    stop_signal: signal.Signals = signal.SIGTERM
    patience: float = 15
    keep_open: tuple[int, ...] = ()
    _child: "Child | None" = field(default=None, repr=False)
    _ended_child: "Child | None" = field(default=None, repr=False)

    def start(self) -> None:
        """Start the child. The calling thread must outlive it.

        ``setpriv`` makes the kernel terminate the child when that thread dies, so even ``kill -9``
        of the supervisor leaves no orphans.
        """
        self.rotate_log()
        with self.log.open("ab") as log:
            self._child = subprocess.Popen(
                ["setpriv", "--pdeathsig", "TERM", "--", *map(str, self.command)],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                env={**inherited_environment(), **self.environment},
                cwd=self.folder,
                start_new_session=True,
                pass_fds=self.keep_open,
            )

    def rotate_log(self) -> None:
        """Create the log folder and rotate the log if it is too large.

        The log is copied and truncated, because a running child keeps it open for appending. On a
        full disk the copy is incomplete, and truncating frees space.
        """
        self.log.parent.mkdir(parents=True, exist_ok=True)
        if self.log.exists() and self.log.stat().st_size > MAX_LOG_BYTES:
            with suppress(OSError):
                shutil.copyfile(self.log, self.log.with_suffix(".1.log"))
            os.truncate(self.log, 0)

    @property
    def pid(self) -> int:
        """The child's PID. Raises RuntimeError if it was never started."""
        if self._child is None:
            raise RuntimeError(f"{self.name} was not started")
        return self._child.pid

    @property
    def alive(self) -> bool:
        return self._child is not None and self._child.poll() is None

    def kill_if_frozen(self) -> None:
        """Do nothing: an arbitrary program may rightly sleep for any length of time."""

    def wait(self) -> int:
        """Wait for the child to exit and return its exit code."""
        if self._child is None:
            raise RuntimeError(f"{self.name} was not started")
        return self._child.wait()

    def request_stop(self) -> None:
        """Send the shutdown signal without waiting."""
        if self.alive:
            with suppress(ProcessLookupError):  # it has just exited
                os.kill(self.pid, self.stop_signal)

    def end(self) -> None:
        """Stop the child and its process group, and wait for the child to exit."""
        if self._child is None:
            return
        self.request_stop()
        try:
            self._child.wait(self.patience)
        except subprocess.TimeoutExpired:
            self._child.kill()
            self._child.wait()
        self.kill_group()

    def kill_group(self) -> None:
        """Kill the rest of a dead child's group, such as nginx workers that hold the port.

        A dead child's group is killed only once, because its PID may later be reused.
        """
        if self._child is self._ended_child:
            return
        if not self.alive:
            self._ended_child = self._child
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(self.pid, signal.SIGKILL)

    def last_lines(self, count: int = 15) -> str:
        if not self.log.exists():
            return ""
        return "\n".join(self.log.read_text(errors="replace").splitlines()[-count:])

    def fail(self, reason: str) -> StartFailed:
        return StartFailed(f"{self.name} {reason}; end of {self.log}:\n{self.last_lines()}")


def wait_until(ready: Callable[[], bool], process: Process, seconds: float = 120) -> None:
    """Poll ``ready()`` until it is true. Raises StartFailed on timeout or if the process exits."""
    deadline = time.monotonic() + seconds
    pause = 0.05
    while not ready():
        if not process.alive:
            raise process.fail("ended before it was ready")
        if time.monotonic() > deadline:
            raise process.fail(f"was not ready within {seconds:.0f} s")
        time.sleep(pause)
        pause = min(pause * 1.2, 0.25)  # each check takes processor time from the starting process
