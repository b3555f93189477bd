"""Upgrade MongoDB's data files, one major version at a time as MongoDB requires."""

import re
from pathlib import Path

import psutil

from deploy.local import keys, mongo, programs

_FIRST = "6.0"
"""The version assumed for data that has no version file."""
_CURRENT = programs.VERSIONS["mongodb"]
_NEXT = {"6.0": "7.0", "7.0": "8.0"}

_MIN_CACHE_BYTES = 2**28
_MAX_CACHE_BYTES = 2**30


def upgrade(folder: Path, log: Path, port: int, key_file: Path, root: tuple[str, str]) -> None:
    """Upgrade the data in ``folder`` to the current version.

    Resumes after an interruption. Raises StartFailed, FileNotFoundError.
    """
    version_file = folder / "version"
    if not (folder / "data").exists():
        keys.write_private(version_file, _CURRENT)
    written_by = _read_version(version_file)
    while written_by != _CURRENT:
        written_by = _NEXT[written_by]
        server = mongo.process(folder, log, port, key_file=key_file, version=written_by)
        server.start()
        try:
            mongo.make_ready(server, port, root=root)
            with mongo.connect_direct(port, root) as client:
                client.admin.command("setFeatureCompatibilityVersion", written_by, confirm=True)
        finally:
            server.end()
        keys.write_private(version_file, written_by)


def _read_version(version_file: Path) -> str:
    """Return the data's version. If the file is damaged, the last upgrade step is repeated.

    That step accepts data of both versions, and MongoDB refuses any other without changing it.
    """
    if not version_file.exists():
        return _FIRST
    version = version_file.read_text(errors="replace").strip()
    return version if re.fullmatch(r"\d+\.\d+", version) else list(_NEXT)[-1]


def choose_cache_size(folder: Path) -> str:
    """Return the cache's size in gigabytes: half the size of the tables, within limits."""
    tables = sum(file.stat().st_size for file in folder.glob("data/*.wt"))
    largest = min(_MAX_CACHE_BYTES, psutil.virtual_memory().total // 8)
    return f"{max(_MIN_CACHE_BYTES, min(tables // 2, largest)) / 2**30:.2f}"
