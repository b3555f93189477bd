"""A process supervisor that restarts dead processes with back-off."""

import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from typing import TypeVar

from deploy.local.processes import Process, raise_open_files_limit

ProcessT = TypeVar("ProcessT", bound=Process)
_POLL_SECONDS = 0.5
INSPECT_SECONDS = 5.0  # between checks for frozen processes and large logs
_STEADY_SECONDS = 20.0
_BACK_OFF_SECONDS = (0.1, 0.3, 1.0, 2.0, 5.0)


@dataclass
class _Supervised:
    """A supervised process and its restart history."""

    process: Process
    started_at: float = 0.0
    failures: int = 0
    starts: int = 0
    is_suspended: bool = False
    error: OSError | None = None
    first_start: threading.Event = field(default_factory=threading.Event)

    @property
    def due(self) -> bool:
        """Whether the process is dead and its back-off has elapsed."""
        if self.is_suspended or self.process.alive:
            return False
        pause = _BACK_OFF_SECONDS[min(self.failures, len(_BACK_OFF_SECONDS) - 1)]
        return self.starts == 0 or time.monotonic() - self.started_at >= pause


class Supervisor:
    """A thread that starts and restarts all processes.

    This thread must start them, because the kernel terminates a child when the thread that started
    it exits. ``on_restart(name, times)`` is called for each restart.
    """

    def __init__(self, on_restart: Callable[[str, int], None] | None = None) -> None:
        raise_open_files_limit()
        self._entries: dict[str, _Supervised] = {}
        self._on_restart = on_restart
        self._stopping = threading.Event()
        self._wake_up = threading.Event()
        self._lock = threading.Lock()
        self._thread = threading.Thread(target=self._watch, name="supervisor", daemon=True)
        self._thread.start()

    def supervise(self, process: ProcessT, *, is_suspended: bool = False) -> ProcessT:
        """Start ``process`` and keep it running until ``stop``.

        If it ``is_suspended``, it starts when a ``suspended`` block ends. Raises OSError if the
        program does not exist.
        """
        entry = _Supervised(process, is_suspended=is_suspended)
        with self._lock:
            self._entries[process.name] = entry
        if is_suspended:
            return process
        self._wake_up.set()
        entry.first_start.wait()
        if entry.error:
            raise entry.error
        return process

    def process(self, name: str) -> Process:
        """Return the named process. Raises KeyError, listing the valid names."""
        if name not in self._entries:
            raise KeyError(f"no process {name}; there are {', '.join(self._entries)}")
        return self._entries[name].process

    @property
    def names(self) -> list[str]:
        return list(self._entries)

    def wait_for_start(self, name: str) -> None:
        """Wait until a process that was suspended has been started again."""
        self._entries[name].first_start.wait()

    def restarts(self, name: str) -> int:
        return max(0, self._entries[name].starts - 1)

    @contextmanager
    def suspended(self, names: Sequence[str]) -> Iterator[None]:
        """Stop the processes for the block. Their next start does not count as a restart."""
        entries = [self._entries[name] for name in names]
        with self._lock:
            for entry in entries:
                entry.is_suspended = True
                entry.process.request_stop()
        try:
            yield
        finally:
            for entry in entries:
                entry.process.end()
                entry.first_start.clear()
                entry.starts = 0
                entry.is_suspended = False
            self._wake_up.set()

    def stop(self, *waves: list[str]) -> None:
        """Stop each group of names in turn, in parallel within a group, then the rest."""
        with self._lock:
            self._stopping.set()
        rest = [name for name in self._entries if not any(name in wave for wave in waves)]
        for wave in (*waves, rest):
            processes = [self._entries[name].process for name in wave if name in self._entries]
            for process in processes:
                process.request_stop()
            for process in processes:
                process.end()
        self._thread.join()

    def _watch(self) -> None:
        next_inspection = 0.0
        while not self._stopping.is_set():
            self._wake_up.wait(_POLL_SECONDS)
            self._wake_up.clear()
            with self._lock:
                for entry in self._entries.values():
                    if entry.due and not self._stopping.is_set():
                        self._start(entry)
                if time.monotonic() >= next_inspection:
                    next_inspection = time.monotonic() + INSPECT_SECONDS
                    self._inspect()
        # Outlive the children, or the kernel would terminate them all at once, out of order.
        while any(entry.process.alive for entry in self._entries.values()):
            time.sleep(_POLL_SECONDS)

    def _inspect(self) -> None:
        for entry in self._entries.values():
            with suppress(OSError):
                entry.process.kill_if_frozen()
                entry.process.rotate_log()

    def _start(self, entry: _Supervised) -> None:
        if entry.starts:
            steady = time.monotonic() - entry.started_at > _STEADY_SECONDS
            entry.failures = 0 if steady else entry.failures + 1
            entry.process.kill_group()
            if self._on_restart:
                # The output may be a full disk or a closed pipe, on which rich exits.
                with suppress(OSError, SystemExit):
                    self._on_restart(entry.process.name, entry.starts)
        entry.starts += 1
        entry.started_at = time.monotonic()
        try:
            entry.process.start()
        except OSError as error:
            entry.error = error
        entry.first_start.set()
