"""Write backups to a folder without filling its disk or leaving a partial file."""

import hashlib
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import datetime
from itertools import count
from pathlib import Path
from typing import BinaryIO
from zoneinfo import ZoneInfo

from deploy.backup.failures import DAMAGED, BackupFailed, no_space, not_mounted

SUFFIX = ".kindhours"
PARTIAL = ".nightly.part"
COPY_MARKER = ".kindhours-copies"
_MAX_RESERVE = 2 * 1024**3


def new_file(folder: Path, now: datetime, zone: ZoneInfo, prefix: str = "") -> Path:
    """Return an unused path for a backup made at ``now``. Every name has the office's time."""
    stem = f"{prefix}{now.astimezone(zone):%Y-%m-%d-%H%M}"
    paths = (folder / f"{stem}{f'_{n}' if n > 1 else ''}{SUFFIX}" for n in count(1))
    return next(path for path in paths if not path.exists())


def newest_file(folder: Path, now: datetime) -> Path | None:
    """Return the latest backup, preferring those that are not dated in the future."""
    times = {path: path.stat().st_mtime for path in folder.glob(f"*{SUFFIX}")}
    return max(times, key=lambda path: (times[path] <= now.timestamp(), times[path]), default=None)


def require_space(folder: Path, size: int) -> None:
    """Raise BackupFailed unless ``size`` bytes leave 2 GB, or a tenth of a small disk, free."""
    disk = shutil.disk_usage(folder)
    if disk.free - size < min(_MAX_RESERVE, disk.total // 10):
        raise BackupFailed(no_space(folder))


@dataclass(frozen=True, slots=True)
class Folder:
    path: Path

    @property
    def address(self) -> str:
        return str(self.path)

    def size_of(self, name: str) -> int | None:
        try:
            return (self.path / name).stat().st_size
        except FileNotFoundError:
            return None

    def delete(self, name: str) -> None:
        (self.path / name).unlink(missing_ok=True)

    @contextmanager
    def open_partial(self) -> Iterator[BinaryIO]:
        """Open a hidden file, which replaces a killed run's and is deleted unless published."""
        self.delete(PARTIAL)
        try:
            handle = os.open(self.path / PARTIAL, os.O_RDWR | os.O_CREAT | os.O_EXCL, 0o600)
            with os.fdopen(handle, "w+b") as file:
                yield file
        finally:
            self.delete(PARTIAL)

    def publish(self, name: str) -> None:
        """Give the partial file its name, durably."""
        (self.path / PARTIAL).rename(self.path / name)
        handle = os.open(self.path, os.O_RDONLY)
        with suppress(OSError):  # some network file systems cannot sync a folder
            os.fsync(handle)
        os.close(handle)


@dataclass(frozen=True, slots=True)
class CopyFolder(Folder):
    """The second folder, which is never created: it may be on a disk that is not mounted."""

    source: Path

    def is_on_server_disk(self) -> bool:
        return self.path.stat().st_dev in {path.stat().st_dev for path in (self.source, Path("/"))}

    def require_available(self, *, was_used: bool) -> None:
        """Raise BackupFailed if the folder is missing, or has become an empty mount point.

        Otherwise leave a marker file in it. If the folder ``was_used`` for earlier copies, but is
        now on the server's own disk and has no marker, its disk is taken to be unmounted.
        """
        if not self.path.is_dir() or (
            was_used and self.is_on_server_disk() and not (self.path / COPY_MARKER).exists()
        ):
            raise BackupFailed(not_mounted(self.path))
        (self.path / COPY_MARKER).touch()

    def store(self, file: Path) -> None:
        """Copy the file and read the copy back."""
        with self.open_partial() as copy, file.open("rb") as original:
            require_space(self.path, file.stat().st_size)
            shutil.copyfileobj(original, copy)
            rewind_to_disk(copy)
            original.seek(0)
            if sha256(copy) != sha256(original):
                raise BackupFailed(DAMAGED)
            self.publish(file.name)


def rewind_to_disk(file: BinaryIO) -> None:
    """Sync the file and drop it from the page cache, so that reading it tests the disk."""
    file.flush()
    os.fsync(file.fileno())
    os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
    file.seek(0)


def sha256(file: BinaryIO) -> str:
    digest = hashlib.sha256()
    while chunk := file.read(2**20):
        digest.update(chunk)
    return digest.hexdigest()
