"""Unpack the parts of an Excel or Word file, and no more of them than the limits allow."""

import io
import posixpath
import zipfile

from shared.spreadsheets.sheets import MAX_UNCOMPRESSED, too_large_uncompressed


class Package:
    """The ZIP archive of an Office file, whose main parts are in ``folder``."""

    def __init__(self, data: bytes, folder: str) -> None:
        self._archive = zipfile.ZipFile(io.BytesIO(data))
        self._folder = folder
        self._entries = {
            entry.filename.replace("\\", "/").lower(): entry for entry in self._archive.infolist()
        }
        self._remaining = MAX_UNCOMPRESSED

    @property
    def paths(self) -> list[str]:
        """Return the paths of all parts, in lower case."""
        return list(self._entries)

    def read(self, name: str, *, required: bool = True) -> bytes:
        """Unpack a part, named from the main folder. Raises KeyError and TableTooLarge."""
        name = name.removeprefix(f"{self._folder}/")
        path = posixpath.normpath(posixpath.join("/", self._folder, name)).lower()[1:]
        if path not in self._entries and not required:
            return b""
        entry = self._entries[path]
        self._remaining -= entry.file_size
        is_bounded = entry.compress_type in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
        if self._remaining < 0 or not is_bounded:
            raise too_large_uncompressed()
        with self._archive.open(entry) as part:
            return part.read(entry.file_size + 1)  # the declared size may be false
