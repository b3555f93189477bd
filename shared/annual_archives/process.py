"""Build annual archive packages in a child process of the background worker.

Drawing PDFs in the worker would hold up its event loop, and leave the font in its memory.
"""

import os
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from shared import settings
from shared.background.jobs import Job
from shared.garbage_collection import freeze_loaded_objects
from shared.ids import new_id
from shared.observability import logs
from shared.storage import leases
from shared.storage.archives import ArchiveStore
from shared.storage.mongo import Db, connect
from shared.storage.read_cache import cached_reads
from shared.time.clock import Clock

_LEASE_SECONDS = 15


def archive_job(service: str, database: Db, clock: Clock) -> Job:
    """Build the job that starts the service's ``archiver`` module whenever there is work."""
    store = ArchiveStore(database)
    child: subprocess.Popen[bytes] | None = None

    def start_if_needed() -> None:
        nonlocal child
        if (child is None or child.poll() is not None) and store.has_work(clock()):
            child = subprocess.Popen(
                [sys.executable, "-m", f"services.{service}.archiver"],
                stdin=subprocess.PIPE,
                env={**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)},
            )

    return Job("build_archives", 2, start_if_needed)


@contextmanager
def builder_process(service: str) -> Iterator[tuple[settings.Settings, Db]]:
    """In the child: wait for any other builder, run at low priority and end with the worker."""

    def exit_with_worker() -> None:
        os.read(sys.stdin.fileno(), 1)
        os._exit(1)

    os.nice(max(0, 5 - os.nice(0)))  # the worker may have lowered it already
    freeze_loaded_objects()  # the builder collects after each item with photos
    logs.configure(service)
    general = settings.read(service)
    database = connect(general)
    threading.Thread(target=exit_with_worker, daemon=True).start()
    with leases.held(database, "archives", new_id(), _LEASE_SECONDS), cached_reads():
        yield general, database
