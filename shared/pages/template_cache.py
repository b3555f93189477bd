"""Keep compiled templates beside Python's own bytecode, where that folder is writable."""

from contextlib import suppress
from pathlib import Path

from jinja2.bccache import Bucket, FileSystemBytecodeCache

from shared.version import VERSION

_FOLDER = Path(__file__).with_name("__pycache__")


class TemplateCache(FileSystemBytecodeCache):
    """A cache that all processes share. Jinja compiles a template again when its text changes."""

    def __init__(self, folder: Path = _FOLDER) -> None:
        super().__init__(str(folder), f"%s.{VERSION}.jinja")

    def get_cache_key(self, name: str, filename: str | None = None) -> str:
        """Ignore symbolic links: a release is compiled in its folder, but runs through a link."""
        return super().get_cache_key(name, filename and str(Path(filename).resolve()))

    def dump_bytecode(self, bucket: Bucket) -> None:
        with suppress(OSError):  # a read-only installation, or a full disk
            super().dump_bytecode(bucket)
