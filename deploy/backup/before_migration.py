"""Back up data that is about to be migrated."""

from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path

from pymongo import MongoClient

from deploy.backup.contents import Document
from deploy.backup.folders import new_file
from deploy.backup.snapshot import open_snapshot
from deploy.backup.writer import DATABASES, open_atomic, write
from deploy.keys import secret_store
from deploy.local.upgrade_backup import read_pending, write_pending
from shared.health.clock import office_zone
from shared.storage.client import PrimaryClient


def back_up(mongo_uri: str, folder: Path) -> Path:
    """Write a backup into ``folder`` and return it, unless the migration has already begun.

    Raises OSError, SnapshotExpired, Unfit.
    """
    secrets = secret_store.load_secrets()
    keys = secret_store.get_keys("BACKUP_KEYS", secrets)
    with PrimaryClient(mongo_uri, appname="backup") as client:
        pending = read_pending(folder)
        if pending and _read_formats(client) != pending["formats"]:
            return Path(pending["backup"])
        folder.mkdir(mode=0o700, exist_ok=True)
        file = new_file(folder, datetime.now(UTC), office_zone())
        with open_atomic(file) as out:
            manifest, _ = write(out, client, keys, secret_store.fingerprints(secrets), lambda *_: 0)
    write_pending(folder, file, manifest.formats)
    if pending:  # a start that keeps failing must not fill the disk with copies
        Path(pending["backup"]).unlink(missing_ok=True)
    return file


def _read_formats(client: MongoClient[Document]) -> Mapping[str, int]:
    with open_snapshot(client, DATABASES) as snapshot:
        return snapshot.formats()
