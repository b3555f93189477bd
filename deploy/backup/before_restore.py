"""Back up the data that ``kindhours restore --replace`` is about to replace."""

from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path

from deploy.backup.contents import read
from deploy.backup.encryption import decrypt_blocks
from deploy.backup.folders import new_file
from deploy.backup.snapshot import Client
from deploy.backup.writer import DATABASES, open_atomic, write
from deploy.keys import secret_store
from shared.health.clock import office_zone
from shared.storage.format import is_restoring

PREFIX = "before-restore-"


def back_up_present_data(client: Client, folder: Path, secrets: Mapping[str, str]) -> Path | None:
    """Write a backup into the folder, read it back and return it. Raises OSError, Unreadable.

    After an interrupted restore there is nothing to save: its first attempt did that.
    """
    if all(is_restoring(client[name]) for name in DATABASES):
        return None
    keys = secret_store.get_keys("BACKUP_KEYS", secrets)
    folder.mkdir(mode=0o700, exist_ok=True)
    file = new_file(folder, datetime.now(UTC), office_zone(), PREFIX)
    with open_atomic(file) as out:
        write(out, client, keys, secret_store.fingerprints(secrets), lambda *_: 0)
    with file.open("rb") as written:
        _manifest, batches = read(decrypt_blocks(written, keys))
        for _ in batches:
            pass  # reading authenticates every block and counts the documents
    return file
