"""The tag files of a BagIt 1.0 bag (RFC 8493), and its streaming as a ZIP.

A *bag* is a folder with the archived files, its *payload*, under data/. The *tag files* beside that
folder describe the bag and list every file's checksum.
"""

from collections.abc import Iterable, Iterator, Sequence
from hashlib import sha256
from io import BytesIO
from os import SEEK_SET
from zipfile import ZipFile, ZipInfo

from shared.storage.archives import BagFile, Package

TAG_MANIFEST = "tagmanifest-sha256.txt"


def bag_name(package: Package) -> str:
    """Return J001-2026-office, or 2026-office for an organisation without a fonds number."""
    return f"{package['fonds']}-{package['year']}-{package['kind']}".removeprefix("-")


def tag_files(package: Package, payload: Sequence[BagFile]) -> dict[str, bytes]:
    """Return the tag files by name. They hold no date, so equal payloads give equal digests."""
    info = {
        "Source-Organization": " ".join(package["organisation"].split()),
        "External-Identifier": bag_name(package),
        "Payload-Oxum": f"{sum(file['size'] for file in payload)}.{len(payload)}",
    }
    files = {
        "bagit.txt": b"BagIt-Version: 1.0\nTag-File-Character-Encoding: UTF-8\n",
        "bag-info.txt": "".join(f"{label}: {value}\n" for label, value in info.items()).encode(),
        "manifest-sha256.txt": _manifest((file["path"], file["sha256"]) for file in payload),
    }
    digests = [(name, sha256(content).hexdigest()) for name, content in files.items()]
    return files | {TAG_MANIFEST: _manifest(digests)}


def _manifest(digests: Iterable[tuple[str, str]]) -> bytes:
    return "".join(f"{digest}  {path}\n" for path, digest in sorted(digests)).encode()


def stream_zip(package: Package, files: Iterable[tuple[str, bytes]]) -> Iterator[bytes]:
    """Yield a ZIP of the bag's folder, holding one file in memory at a time."""
    buffer = _UnsentBytes()
    with ZipFile(buffer, "w") as archive:
        for path, content in files:
            member = ZipInfo(f"{bag_name(package)}/{path}", (package["year"], 1, 1, 0, 0, 0))
            archive.writestr(member, content)
            yield buffer.drain()
    yield buffer.drain()


class _UnsentBytes(BytesIO):
    """A buffer of the bytes since the last ``drain``, with positions counted from the ZIP's start.

    ZipFile can thus seek back to put each file's size in its header, which some readers need.
    """

    _sent = 0

    def tell(self) -> int:
        return self._sent + super().tell()

    def seek(self, offset: int, whence: int = SEEK_SET, /) -> int:
        start = self._sent if whence == SEEK_SET else 0
        return self._sent + super().seek(offset - start, whence)

    def drain(self) -> bytes:
        content = self.getvalue()
        self._sent += len(content)
        self.truncate(super().seek(0))
        return content
