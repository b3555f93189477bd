"""Start and stop the installed service. Needs root.

Without systemd, the service runs as a background process, which nothing starts again at boot.
"""

import os
import signal
import subprocess
import time
from contextlib import suppress
from pathlib import Path

from deploy import layout
from deploy.local import readiness, run_file
from deploy.local.processes import StartFailed
from shared.contracts.catalogue import SERVICES

_OUTPUT = Path("/var/log/kindhours.log")
"""Receives the service's output where there is no journal."""
_STOP_SECONDS = 120
_background: subprocess.Popen[bytes] | None = None


def has_systemd() -> bool:
    return Path("/run/systemd/system").is_dir()


def systemctl(*arguments: str) -> str:
    """Run systemctl and return its output. Raises StartFailed."""
    command = ["systemctl", *arguments]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        raise StartFailed(f"{' '.join(command)} failed: {' '.join(result.stderr.split())}")
    return result.stdout.strip()


def is_running() -> bool:
    return run_file.is_running(layout.DATA)


def start() -> None:
    """Start the service unless it is running, without waiting for it."""
    global _background  # noqa: PLW0603 - there is one service on a machine
    if has_systemd():
        systemctl("start", layout.UNIT.name)
    elif not is_running():
        with _OUTPUT.open("wb") as output:
            _OUTPUT.chmod(0o600)  # it holds the set-up link
            _background = subprocess.Popen(
                [layout.COMMAND, "run", "--setup"],
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                cwd="/",
                env={"PATH": f"{os.defpath}:/usr/sbin:/sbin"},
                start_new_session=True,
            )


def restart() -> None:
    """Stop the service and start it. systemd completes both even if this process is killed."""
    if has_systemd():
        systemctl("restart", layout.UNIT.name)
    else:
        stop()
        start()


def stop() -> None:
    """Stop the service and wait until its servers have exited. Raises StartFailed."""
    if has_systemd() and layout.UNIT.exists():
        systemctl("stop", layout.UNIT.name)
    elif _background is not None and _background.poll() is None:
        _background.terminate()
        _background.wait()
    elif pid := run_file.launcher_pid(layout.DATA):  # without one, its children are exiting
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGTERM)
    deadline = time.monotonic() + _STOP_SECONDS
    while is_running():
        if time.monotonic() > deadline:
            raise StartFailed(f"Kindhours did not stop within {_STOP_SECONDS} s")
        time.sleep(0.2)


def is_serving() -> bool:
    """Check whether every service answers through nginx and consumes its queues."""
    if not is_running():
        return False
    run = run_file.read(layout.DATA)  # an upgrade also asks of releases that do not lock it
    return bool(run.url) and all(
        readiness.is_ready(f"{run.url}/{service}/readyz")
        and not readiness.queues_without_consumer(run.amqp_uri, service)
        for service in SERVICES
    )


def wait_until_serving(seconds: float = 600) -> None:
    """Wait after ``start``. Raises StartFailed if the service exits or the time runs out."""
    deadline = time.monotonic() + seconds
    while not is_serving():
        if _has_exited():
            raise StartFailed(f"Kindhours did not start: {_last_error()}")
        if time.monotonic() > deadline:
            raise StartFailed(f"Kindhours was not ready within {seconds:.0f} s: {_last_error()}")
        time.sleep(0.5)


def _has_exited() -> bool:
    if has_systemd():
        return systemctl("show", "--value", "-p", "SubState", layout.UNIT.name) != "running"
    return _background is not None and _background.poll() is not None


def _last_error() -> str:
    if has_systemd():
        command = ["journalctl", "--no-pager", "-o", "cat", "-n", "40", "-t", "kindhours"]
        output = subprocess.run(command, capture_output=True, text=True, check=False).stdout
    else:
        output = _OUTPUT.read_text(errors="replace") if _OUTPUT.exists() else ""
    return error_in(output)


def error_in(output: str) -> str:
    """Return the last error message in a command's output, or else its last line."""
    _, marker, error = f"\n{output.strip()}".rpartition("\nError: ")
    lines = error.splitlines() or ["it printed nothing"]
    return f"{lines[0]} {lines[-1]}" if marker and len(lines) > 1 else lines[-1]
