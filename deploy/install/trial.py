"""Run a release on the installation's data while the service waits and nobody can reach it.

An upgrade tries the new ("pending") release this way. The "gate" is a lock file that the service
must acquire before it starts, so the gate is closed while the upgrade holds the lock.

Every child process ends when this one does. A child that is given ``gate`` inherits the lock, so
even if the upgrade is killed, the service waits until that child has exited.
"""

import fcntl
import os
import re
import shutil
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import IO, Literal
from zoneinfo import ZoneInfo

from deploy import layout
from deploy.backup.folders import new_file
from deploy.install import service, settings_file, wrapper
from deploy.install.errors import InstallError
from deploy.local import upgrade_backup
from deploy.local.network import LOOPBACK
from shared.settings import DEFAULT_TIMEZONE

_PRIVATE_ADDRESS = "127.0.0.2"
"""Not 127.0.0.1, to which a proxy or tunnel on this server may forward visitors."""
_READY = "Kindhours is ready"
_FINDING = "✗ "
_SETTLING_SECONDS = 30
_MESSAGE_DAYS = 7
"""``verify`` checks only recent messages, because old ones expire."""


@contextmanager
def closed_gate() -> Iterator[int]:
    """Keep the service from starting, and yield the file descriptor that does so."""
    layout.GATE.touch(mode=0o640)
    shutil.chown(layout.GATE, group=layout.USER)
    layout.GATE.chmod(0o640)
    with layout.GATE.open() as gate:
        fcntl.flock(gate, fcntl.LOCK_EX)
        yield gate.fileno()


def copy_data(action: Literal["save", "settle"], gate: int) -> None:
    """Run the pending release's ``data_copy``. Raises InstallError."""
    code, output = _run(layout.PENDING, ["deploy.install.data_copy", action], gate)
    if code:
        verb = "copy" if action == "save" else "put back"
        raise InstallError(f"could not {verb} the data: {service.error_in(output)}")


def back_up(release: Path) -> str:
    """Back up the running installation, and return the command's summary. Raises InstallError."""
    settings = _settings()
    folder = Path(settings.get("BACKUP_FOLDER") or layout.BACKUPS)
    zone = ZoneInfo(settings.get("TIMEZONE") or DEFAULT_TIMEZONE)
    file = new_file(folder, datetime.now(UTC), zone, upgrade_backup.PREFIX)
    code, output = _run(release, ["deploy.cli", "backup", str(file)])
    if code:
        raise InstallError(f"the backup failed: {service.error_in(output)}")
    return output.strip().rpartition("\n")[2]


def verify(release: Path, tolerated: int = 0) -> list[str]:
    """Return the findings of ``verify``. Raises InstallError if it cannot run.

    More than ``tolerated`` findings are checked again, because events may be on their way.
    """
    since = datetime.now(UTC) - timedelta(days=_MESSAGE_DAYS)
    deadline = time.monotonic() + _SETTLING_SECONDS
    while True:
        is_last = time.monotonic() > deadline
        code, output = _run(release, ["deploy.cli", "verify", f"--since={since:%Y-%m-%d}"])
        lines = output.splitlines()
        findings = [line.removeprefix(_FINDING) for line in lines if line.startswith(_FINDING)]
        if code and not findings:
            raise InstallError(f"`kindhours verify` did not finish: {service.error_in(output)}")
        if count(findings) <= tolerated or is_last:
            return findings
        time.sleep(2)


def count(findings: Sequence[str]) -> int:
    """Count findings, including those that ``verify`` sums up in one line."""
    summaries = (re.search(r"and (\d+) more like these$", finding) for finding in findings)
    return sum(int(summary[1]) if summary else 1 for summary in summaries)


@contextmanager
def running(release: Path, gate: int) -> Iterator[None]:
    """Start ``release``, which migrates the data, on private addresses. Raises InstallError."""
    with socket.create_server((LOOPBACK, 0)) as probe:
        private = {"HTTP_ADDRESS": _PRIVATE_ADDRESS, "HTTP_PORT": str(probe.getsockname()[1])}
    arguments = ["deploy.cli", "run", "--setup", "--no-watch"]
    with _started(release, arguments, gate, private) as (process, output):
        while _READY not in _read(output):
            if process.poll() is not None:
                raise InstallError(f"it did not start: {service.error_in(_read(output))}")
            time.sleep(0.2)
        yield


def _run(release: Path, arguments: Sequence[str], gate: int | None = None) -> tuple[int, str]:
    with _started(release, arguments, gate, {}) as (process, output):
        return process.wait(), _read(output)


@contextmanager
def _started(
    release: Path, arguments: Sequence[str], gate: int | None, variables: Mapping[str, str]
) -> Iterator[tuple[subprocess.Popen[bytes], IO[bytes]]]:
    """Start a module of ``release`` as the service's user, and stop it after the block."""
    release = release.resolve()
    command = [*wrapper.setpriv(can_bind="run" in arguments), "--pdeathsig=TERM", "--"]
    command += [str(release / ".venv/bin/python"), "-P", "-m", *arguments]
    # The shell's own variables may name the servers of another Kindhours.
    environment = {"PATH": f"{os.defpath}:/usr/sbin:/sbin", "LANG": "C.UTF-8", "COLUMNS": "1000"}
    environment |= {**_settings(), **wrapper.USER_VARIABLES, "PYTHONPATH": str(release)}
    with tempfile.TemporaryFile() as output:
        process = subprocess.Popen(
            command,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            cwd="/",
            env={**environment, **variables},
            umask=0o077,
            pass_fds=() if gate is None else (gate,),
            start_new_session=True,
        )
        try:
            yield process, output
        finally:
            process.terminate()
            process.wait()


def _read(output: IO[bytes]) -> str:
    size = os.fstat(output.fileno()).st_size
    return os.pread(output.fileno(), size, 0).decode(errors="replace")


def _settings() -> dict[str, str]:
    return settings_file.parse(settings_file.read_text())
