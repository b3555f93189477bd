"""Write the backup file of a running installation."""

import os
import stat
import sys
import tempfile
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO

from deploy.backup import contents
from deploy.backup.contents import Manifest
from deploy.backup.encryption import EncryptingWriter
from deploy.backup.snapshot import Client, open_snapshot
from shared.contracts.catalogue import SERVICES
from shared.settings import Keys
from shared.time.clock import system_clock

DATABASES = tuple(f"kindhours_{service}" for service in SERVICES)
Progress = Callable[[int, int], object]
"""A callback that receives the bytes done and the estimated total."""


def write(
    out: BinaryIO, client: Client, keys: Keys, secrets: Mapping[str, str], progress: Progress
) -> tuple[Manifest, int]:
    """Write a backup; return its manifest and document count. Raises SnapshotExpired, Unfit."""
    with open_snapshot(client, DATABASES) as snapshot:
        size = sum(int(client[name].command("dbStats")["dataSize"]) for name in DATABASES)
        now = system_clock()
        formats = snapshot.formats()
        manifest = Manifest(now, snapshot.collections, size, dict(secrets), formats)
        writer = EncryptingWriter(out, keys)
        writer.write(contents.encode_manifest(manifest))
        done = documents = 0
        for part in snapshot.parts():
            writer.write(contents.encode_batch(part))
            documents += contents.count_documents(part.data)
            done += len(part.data)
            progress(done, size)
        writer.write(contents.encode_trailer(documents), last=True)
    return manifest, documents


def make_output_private() -> None:
    """Close a file to other users if standard output goes to one, as after ``> secrets.env``."""
    # Standard output may have no descriptor, or the file may belong to the caller of sudo.
    with suppress(OSError):
        descriptor = sys.stdout.fileno()
        if stat.S_ISREG(os.fstat(descriptor).st_mode):
            os.fchmod(descriptor, 0o600)


@contextmanager
def open_atomic(path: Path) -> Iterator[BinaryIO]:
    """Open a temporary file that is renamed to ``path`` on success; ``-`` is standard output.

    Raises FileExistsError rather than overwrite a backup.
    """
    if str(path) == "-":
        make_output_private()
        yield sys.stdout.buffer
        sys.stdout.buffer.flush()
        return
    if path.exists():
        raise FileExistsError(f"{path} already exists")
    handle, name = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.", suffix=".part")
    try:
        with os.fdopen(handle, "wb") as out:
            yield out
            out.flush()
            os.fsync(handle)
        Path(name).rename(path)
    finally:
        Path(name).unlink(missing_ok=True)
