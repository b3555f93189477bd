"""Gunicorn settings for every service, in containers and in the local run."""

import glob
import os
import tempfile
from typing import Any

from shared.garbage_collection import collect_as_usual, freeze_loaded_objects

bind = os.environ.get("BIND", "127.0.0.1:8000")
workers = int(os.environ.get("WEB_WORKERS", "1"))
worker_class = "gthread"
threads = int(os.environ.get("WEB_THREADS", "16"))
backlog = 2048
limit_request_line = 8190  # matches nginx, which rejects longer URLs
# Longer than nginx's idle timeout, so that nginx always closes first.
keepalive = 75
graceful_timeout = 10
timeout = 60
accesslog = None
loglevel = "warning"
# Two masters in one folder would share the socket file.
control_socket_disable = True
# Preloading lets workers share memory, and is safe because connections open lazily. With a single
# worker it would only enlarge the master.
preload_app = workers > 1

# prometheus_client aggregates the workers' counters through files in this folder. It maps them into
# memory, so on a full disk, counting a request would kill the worker with SIGBUS.
_IN_MEMORY = "/dev/shm"  # noqa: S108 - the folder made in it is private
_counters = tempfile.TemporaryDirectory(
    prefix="kindhours-metrics-", dir=_IN_MEMORY if os.access(_IN_MEMORY, os.W_OK) else None
)
os.environ["PROMETHEUS_MULTIPROC_DIR"] = _counters.name


def when_ready(_: Any) -> None:
    """Freeze shared objects, so that garbage collection does not trigger copy-on-write."""
    freeze_loaded_objects()


def post_worker_init(_: Any) -> None:
    """Exempt the loaded application from garbage collection, which would scan it repeatedly."""
    freeze_loaded_objects()
    collect_as_usual()


def child_exit(server: Any, worker: Any) -> None:
    """Remove a dead worker's gauges from the metrics."""
    from prometheus_client import multiprocess  # reads PROMETHEUS_MULTIPROC_DIR on import

    pattern = glob.escape(_counters.name)  # the library uses the folder's path as a pattern
    multiprocess.mark_process_dead(worker.pid, pattern)  # type: ignore[no-untyped-call]
