"""Start processes by forking a preloaded template process (a fork server)."""

import json
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from dataclasses import dataclass, field
from pathlib import Path

from deploy.local.processes import Process, inherited_environment
from deploy.local.service_environment import LOW_MEMORY_ENV, ROOT

FROZEN_SECONDS = 120.0
_POLL_SECONDS = 0.02


class Template(Process):
    """The fork server for web or worker processes; it runs deploy/local/template.py."""

    def __init__(self, kind: str, log: Path) -> None:
        super().__init__(f"{kind}.template", [], log, LOW_MEMORY_ENV, ROOT)
        self._kind = kind
        self._socket: socket.socket | None = None
        self._turn = threading.Lock()

    def start(self) -> None:
        self._socket, child_socket = socket.socketpair()
        with child_socket:
            self.keep_open = (child_socket.fileno(),)
            self.command = [sys.executable, "-m", "deploy.local.template"]
            self.command += [self._kind, str(child_socket.fileno())]
            super().start()

    def fork(self, process: Process, **files: str) -> int:
        """Fork a ``python -m …`` process; return its PID. Raises OSError if the template died.

        ``files`` are the optional ones of ``template.run_child``.
        """
        if self._socket is None:
            raise ConnectionError(f"{self.name} was not started")
        request = {
            "name": process.name,
            "command": [str(argument) for argument in process.command[2:]],
            "environment": {**inherited_environment(), **process.environment},
            "log": str(process.log.absolute()),
            "folder": str(process.folder or ROOT),
            "parent": self.pid,
            **files,
        }
        try:
            with self._turn:
                self._socket.sendall(json.dumps(request).encode() + b"\n")
                return int(self._socket.makefile("rb").readline())
        except (OSError, ValueError):  # ValueError: empty reply
            raise ConnectionError(str(self.fail("ended"))) from None


@dataclass
class Fork(Process):
    """A process that is started by forking ``template``."""

    template: Template = field(kw_only=True)
    _activity: tuple[int, ...] = field(default=(), init=False)
    _active_at: float = field(default=0.0, init=False)

    def start(self) -> None:
        self.rotate_log()
        self._child = _ForkHandle(self.template.fork(self))

    def kill_if_frozen(self) -> None:
        """Kill the process if it has been asleep or stopped for ``FROZEN_SECONDS`` without a break.

        Workers and gunicorn wake every few seconds, even while the database is away.
        """
        if not self.alive:
            return
        lines = Path(f"/proc/{self.pid}/status").read_text(errors="replace").splitlines()
        status = dict(line.split(":", 1) for line in lines)
        # State "S" is asleep and "T" stopped. A process that wakes raises its count of switches.
        switches = int(status.get("voluntary_ctxt_switches", 0))  # 0 if the kernel does not count
        state = status["State"].split()[0]
        waiting = state == "T" or (state == "S" and switches > 0)
        if not waiting or (self.pid, switches) != self._activity:
            self._activity = (self.pid, switches)
            self._active_at = time.monotonic()
        elif time.monotonic() - self._active_at > FROZEN_SECONDS:
            self.kill_group()


@dataclass
class Task(Process):
    """A fork of ``template`` that runs once, and keeps its files in the private folder ``scratch``.

    Its standard output goes to ``output`` if that is set, and otherwise to the log.
    """

    template: Template = field(kw_only=True)
    scratch: Path = field(kw_only=True)
    output: Path | None = field(default=None, kw_only=True)

    def run(self) -> int:
        """Run to the end and return the exit code, which is 1 if the process was killed."""
        exit_code = self.scratch / "exit-code"
        exit_code.unlink(missing_ok=True)  # that of an earlier task
        self.environment = {**self.environment, "PROMETHEUS_MULTIPROC_DIR": str(self.scratch)}
        self.rotate_log()
        pid = self.template.fork(self, output=str(self.output or ""), exit_code=str(exit_code))
        self._child = _ForkHandle(pid)
        try:
            self.wait()
        finally:
            self.end()
        return int(exit_code.read_text()) if exit_code.exists() else 1


class _ForkHandle:
    """A Popen-like handle for a process that is not our direct child."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        self._has_exited = False

    def poll(self) -> int | None:
        """Return None while it runs, then 0: the real exit code is unavailable."""
        try:
            os.kill(self.pid, 0)
        except (ProcessLookupError, PermissionError):
            self._has_exited = True  # remembered, because the PID may be reused
        return 0 if self._has_exited else None

    def wait(self, timeout: float | None = None) -> int:
        deadline = None if timeout is None else time.monotonic() + timeout
        while self.poll() is None:
            if deadline is not None and time.monotonic() > deadline:
                raise subprocess.TimeoutExpired(str(self.pid), timeout or 0)
            time.sleep(_POLL_SECONDS)
        return 0

    def kill(self) -> None:
        os.kill(self.pid, signal.SIGKILL)
