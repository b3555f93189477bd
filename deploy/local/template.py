"""A fork server that preloads the code shared by web or worker processes.

Forked processes start in a tenth of the time and need a third of the memory. ``python -m
deploy.local.template web 7`` reads one JSON request per line from file descriptor 7 and replies
with the new PID.
"""

import ctypes
import io
import json
import os
import runpy
import signal
import sys
from importlib import import_module
from pathlib import Path
from typing import Any

from setproctitle import setproctitle

from shared.garbage_collection import collect_rarely, freeze_loaded_objects

# Only what several services use. A page of memory is copied as soon as a child runs the code on it,
# so preloading one service's modules would store them twice.
_SHARED = {
    "web": (
        *(
            "shared.web",
            "shared.pages",
            "shared.health.pages",
            "shared.replicas.volunteers",
            "shared.replicas.merges",
        ),
        *("shared.imports.http", "shared.imports.pages", "shared.imports.people"),
        *(
            "shared.exports.pages",
            "shared.exports.routes",
            "shared.annual_archives.pages",
            "shared.pictures",
            "shared.context",
        ),
        *("shared.cases.pages", "shared.cases.routes", "shared.replicas.office_calendar", "segno"),
        *("shared.office.routes", "shared.imports.base", "shared.replicas.moves"),
        *("gunicorn.app.wsgiapp", "gunicorn.workers.gthread", "gunicorn.glogging"),
    ),
    "worker": (
        "shared.background.worker",  # imported first, to patch for eventlet
        *(
            "shared.privacy.handler",
            "shared.replicas.volunteers",
            "shared.replicas.merges",
            "shared.context",
        ),
        *("shared.imports.processing", "shared.imports.base", "shared.imports.people"),
        *(
            "shared.cases",
            "shared.pages",
            "shared.replicas.office_calendar",
            "kombu.transport.pyamqp",
        ),
    ),
}
_DIE_WITH_PARENT = 1  # PR_SET_PDEATHSIG


def load(kind: str) -> None:
    """Import the shared modules. Settings are read only after the fork."""
    if kind == "web":  # must be set at import; its value is read after each fork
        os.environ["PROMETHEUS_MULTIPROC_DIR"] = "/"
    collect_rarely()
    for name in _SHARED[kind]:
        import_module(name)
    freeze_loaded_objects()


def serve(line: io.FileIO) -> None:
    """Fork a process for each request until the socket closes."""
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # reap children automatically
    while request := line.readline():
        if pid := os.fork():
            line.write(f"{pid}\n".encode())
        else:
            line.close()
            run_child(**json.loads(request))


def run_child(
    name: str,
    command: list[str],
    environment: dict[str, str],
    log: str,
    folder: str,
    parent: int,
    output: str = "",
    exit_code: str = "",
) -> None:
    """Continue as ``python -m command…`` in a new process group.

    The optional files receive the standard output, instead of ``log``, and the exit code.
    """
    setproctitle(f"kindhours {name}")
    _die_with(parent)
    os.setsid()
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    for stream, path in ((1, output or log), (2, log)):
        descriptor = os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)
        os.dup2(descriptor, stream)
        os.close(descriptor)
    if exit_code:
        _record_exit_code(exit_code)
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    sys.argv[1:] = command[1:]
    runpy.run_module(command[0], run_name="__main__", alter_sys=True)
    sys.exit()


def _die_with(parent: int) -> None:
    ctypes.CDLL(None).prctl(_DIE_WITH_PARENT, signal.SIGTERM)
    if os.getppid() != parent:  # the parent died before prctl took effect
        os._exit(1)


def _record_exit_code(path: str) -> None:
    """Fork, and return only in the child. The parent writes the child's exit code and exits."""
    parent = os.getpid()
    if child := os.fork():
        _, status = os.waitpid(child, 0)
        Path(path).write_text(str(os.waitstatus_to_exitcode(status)))
        os._exit(0)
    _die_with(parent)


def main(kind: str, number: str) -> None:
    load(kind)
    serve(io.FileIO(int(number), "r+"))


if __name__ == "__main__":
    arguments: Any = sys.argv[1:]
    main(*arguments)
