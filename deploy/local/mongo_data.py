"""Upgrade MongoDB's data files, one major version at a time as MongoDB requires."""

from pathlib import Path

from deploy.local import mongo, programs

_FIRST = "6.0"
"""The version assumed for data that has no version file."""
_CURRENT = programs.VERSIONS["mongodb"]
_NEXT = {"6.0": "7.0", "7.0": "8.0"}


def upgrade(folder: Path, log: Path, port: int, key_file: Path, root: tuple[str, str]) -> None:
    """Upgrade the data in ``folder`` to the current version.

    Resumes after an interruption. Raises StartFailed, FileNotFoundError.
    """
    version_file = folder / "version"
    if not (folder / "data").exists():
        folder.mkdir(parents=True, exist_ok=True)
        version_file.write_text(_CURRENT)
    written_by = version_file.read_text() if version_file.exists() else _FIRST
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
        version_file.write_text(written_by)
