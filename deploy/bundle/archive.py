"""Write a bundle's folder as a ``.tar.gz`` file."""

import gzip
import tarfile
from pathlib import Path
from typing import IO, cast

from deploy.bundle.release import PACKAGES

_STORED = 0
_FASTEST = 1


class _GzipMembers:
    """A gzip file of several members, each with its own level. They unpack as one stream."""

    def __init__(self, file: IO[bytes]) -> None:
        self._file = file
        self._level = _FASTEST
        self._member = gzip.GzipFile("", "wb", self._level, file)
        self._position = 0

    def set_level(self, level: int) -> None:
        if level != self._level:
            self._member.close()
            self._level = level
            self._member = gzip.GzipFile("", "wb", level, self._file)

    def write(self, content: bytes) -> int:
        self._position += len(content)
        return self._member.write(content)

    def tell(self) -> int:
        return self._position

    def close(self) -> None:
        self._member.close()


def write_archive(folder: Path, archive: Path) -> None:
    """Pack ``folder`` under its own name.

    The conda packages are compressed already. Compressing them again would be most of the work.
    """
    packages = f"{folder.name}/{PACKAGES}/"
    with archive.open("wb") as file:
        output = _GzipMembers(file)

        def prepare(member: tarfile.TarInfo) -> tarfile.TarInfo:
            output.set_level(_STORED if member.name.startswith(packages) else _FASTEST)
            return _normalise(member)

        with tarfile.open(mode="w", fileobj=cast("IO[bytes]", output)) as tar:
            tar.add(folder, folder.name, filter=prepare)
        output.close()


def _normalise(member: tarfile.TarInfo) -> tarfile.TarInfo:
    member.uid = member.gid = 0
    member.uname = member.gname = "root"
    member.mode = 0o755 if member.mode & 0o100 else 0o644
    member.mtime = int(member.mtime)  # a fraction would need a second header for each file
    return member
