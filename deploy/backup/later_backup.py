"""Learn from a later backup which access was ended after the one that is being restored."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from datetime import datetime
from itertools import dropwhile, takewhile
from pathlib import Path
from typing import NamedTuple

import bson
from bson import CodecOptions

from deploy.backup.contents import Document, Manifest, read
from deploy.backup.encryption import Unreadable, decrypt_blocks
from deploy.backup.folders import SUFFIX
from deploy.keys import secret_store
from services.registers.workspace.later_endings import store as case_endings
from services.volunteers.membership.later_endings import store as later_endings
from services.volunteers.membership.later_endings.domain import Erasure
from shared.storage import restore_hold
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db

_DECODED: CodecOptions[Document] = CodecOptions(tz_aware=True)


class LaterBackups(NamedTuple):
    """Where to look for them, and the secrets that open them."""

    folders: Iterable[Path]
    secrets: Mapping[str, str]


def store_later_endings(
    volunteers: Db, registers: Db, restored_at: datetime, backups: LaterBackups
) -> Manifest | None:
    """Compare the restored people and cases with the newest backup that continues their history.

    Return that backup's manifest, if there is one. Call this before the restore's hold starts.
    """
    earlier_restore = restore_hold.load(volunteers)
    earlier_restore_id = earlier_restore["restore_id"] if earlier_restore else None
    for manifest, path in _list_newest_first(backups, restored_at):
        try:  # reads all that is needed below, so a damaged file changes nothing
            restore, erasures, teams = _read_history(path, backups.secrets)
            later_cases = _read_service("registers", path, backups.secrets)
            of_cases = case_endings.compare(registers, later_cases)
        except (Unreadable, OSError):
            continue
        if (
            restore
            and restore["restore_id"] != earlier_restore_id
            and restore["backup_at"] < restored_at
        ):
            continue  # its data had gone back further, and so never was what is restored now
        case_endings.add(registers, of_cases)
        lost_teams = later_endings.find_lost_teams(volunteers, teams)
        for collection, rows in _read_service("volunteers", path, backups.secrets):
            if collection == "people":
                later_endings.compare(volunteers, rows, erasures, lost_teams)
        return manifest
    return None


def _list_newest_first(backups: LaterBackups, after: datetime) -> list[tuple[Manifest, Path]]:
    """List the later backups that the secrets open, which those of another office are not."""
    keys = secret_store.get_keys("BACKUP_KEYS", backups.secrets)
    found = []
    for path in (path for folder in backups.folders for path in folder.glob(f"*{SUFFIX}")):
        with suppress(Unreadable, OSError), path.open("rb") as file:
            manifest, _ = read(decrypt_blocks(file, keys))
            if manifest.at > after:
                found.append((manifest, path))
    return sorted(found, key=lambda backup: backup[0].at, reverse=True)


def _read_history(
    path: Path, secrets: Mapping[str, str]
) -> tuple[Document | None, dict[str, Erasure], list[Document]]:
    """Return the backup's own latest restore, its erasures by volunteer id, and its teams."""
    restore = None
    erasures: dict[str, Erasure] = {}
    teams = []
    for collection, rows in _read_service("volunteers", path, secrets):
        for row in rows:
            if collection == BUS_STATUS and "restore_id" in row:
                restore = row
            elif collection == "teams":
                teams.append(row)
            elif collection == "data_requests" and row["kind"] == "erasure":
                erasure = Erasure(by=row["by"], received=row["received"])
                erasures |= dict.fromkeys(row["record_ids"], erasure)
    return restore, erasures, teams


def _read_service(
    service: str, path: Path, secrets: Mapping[str, str]
) -> Iterator[tuple[str, list[Document]]]:
    """Yield the batches of a service's database, each with its collection's name."""
    prefix = f"kindhours_{service}."
    with path.open("rb") as file:
        _, parts = read(decrypt_blocks(file, secret_store.get_keys("BACKUP_KEYS", secrets)))
        parts = dropwhile(lambda part: not part.of.startswith(prefix), parts)
        for part in takewhile(lambda part: part.of.startswith(prefix), parts):
            yield part.of.removeprefix(prefix), bson.decode_all(part.data, _DECODED)
