"""A log of one file a day, compressed and deleted by age, which never makes its caller wait."""

import atexit
import errno
import fcntl
import gzip
import os
import re
import shutil
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import date, timedelta
from itertools import groupby
from operator import itemgetter
from pathlib import Path

from shared.observability.logs import logger

MAX_WAITING_LINES = 20_000
_RESERVE_BYTES = 2 * 1024**3
_FLUSH_SECONDS = 1
_TIDY_SECONDS = 3600
_FILE_NAME = re.compile(r"(\d{4}-\d\d-\d\d)\.jsonl(\.gz)?")


def require_space(folder: Path) -> None:
    """Raise OSError on a nearly full disk, to leave space for the database and the broker."""
    usage = shutil.disk_usage(folder)
    if usage.free <= min(_RESERVE_BYTES, usage.total // 10):
        raise OSError(errno.ENOSPC, "the disk is full or nearly full")


class DailyLog:
    """The writer of one process. Several may share a folder.

    ``trusted_today`` returns None while the clock is in doubt, and nothing is deleted then.
    """

    def __init__(self, folder: Path, days: int, trusted_today: Callable[[], date | None]) -> None:
        self._folder = folder
        self._days = days
        self._trusted_today = trusted_today
        self._waiting: deque[tuple[date, bytes]] = deque()
        self._flushing = threading.Lock()
        self._started = threading.Lock()
        self._lost_lines = 0
        self._is_failing = False

    def start(self) -> None:
        """Start the writing thread unless it runs. Call this after the process has forked."""
        if self._started.acquire(blocking=False):  # never released, so only one call succeeds
            threading.Thread(target=self._run, name="daily-log", daemon=True).start()
            atexit.register(self.flush)

    def add(self, day: date, line: bytes) -> None:
        """Queue a line, or count it as lost if too many are waiting for the disk."""
        if len(self._waiting) < MAX_WAITING_LINES:
            self._waiting.append((day, line))
        else:
            self._lost_lines += 1

    def _run(self) -> None:
        next_tidy = 0.0
        while True:
            time.sleep(_FLUSH_SECONDS)
            self.flush()
            if time.monotonic() >= next_tidy:
                next_tidy = time.monotonic() + _TIDY_SECONDS
                self.tidy()

    def flush(self) -> None:
        """Write the waiting lines, or keep them. Log the start and the end of a fault once each."""
        with self._flushing:
            if not self._waiting:
                return
            try:
                self._write_waiting()
            except OSError as error:
                if not self._is_failing:
                    self._report("request log cannot be written", error)
                self._is_failing = True
                return
            if self._is_failing or self._lost_lines:
                logger().warning("request log is written again", lost_lines=self._lost_lines)
                self._lost_lines = 0
                self._is_failing = False

    def _report(self, event: str, error: OSError) -> None:
        logger().error(event, folder=str(self._folder), reason=error.strerror)

    def _write_waiting(self) -> None:
        with self._locked():
            require_space(self._folder)
            for day, entries in groupby(self._waiting.copy(), itemgetter(0)):
                lines = [line for _, line in entries]
                _append(self._folder / f"{day}.jsonl", b"".join(lines))
                for _ in lines:
                    self._waiting.popleft()

    def tidy(self) -> None:
        """Delete the days that are too old, and compress the other past days."""
        if (today := self._trusted_today()) is None:
            return
        first_day = today - timedelta(days=self._days)
        try:
            with self._locked():
                for file in sorted(self._folder.iterdir()):
                    match = _FILE_NAME.fullmatch(file.name)
                    if match and match[1] < str(first_day):
                        file.unlink()
                    elif match and match[1] < str(today) and not match[2]:
                        _compress(file)
        except OSError as error:
            if not self._is_failing:
                self._report("request log cannot be compressed or deleted", error)

    @contextmanager
    def _locked(self) -> Iterator[None]:
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        with (self._folder / ".lock").open("ab") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield


def _append(file: Path, lines: bytes) -> None:
    """Append all the lines or none."""
    size = file.stat().st_size if file.exists() else 0
    try:
        with file.open("ab") as output:
            output.write(lines)
    except OSError:
        with suppress(OSError):
            os.truncate(file, size)
        raise


def _compress(file: Path) -> None:
    """Move the lines to the end of the day's archive. A crash may repeat lines, but loses none."""
    archive = file.with_suffix(".jsonl.gz")
    draft = file.with_name(".compressing")
    try:
        with draft.open("wb") as output, file.open("rb") as lines:
            if archive.exists():
                output.write(archive.read_bytes())
            with gzip.GzipFile(file.name, "wb", 6, output) as compressed:
                shutil.copyfileobj(lines, compressed)
            output.flush()
            os.fsync(output.fileno())
        draft.replace(archive)
        file.unlink()
    finally:
        draft.unlink(missing_ok=True)
