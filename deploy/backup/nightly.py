"""One run of the nightly backup: write, check, copy and prune. ``watch`` runs this module.

If tonight's backup exists already, a run only makes its missing copies and prunes. A restored
installation neither copies nor prunes until somebody confirms that it is the live one. Nothing is
pruned while the clock looks wrong either.
"""

import fcntl
import os
import sys
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from datetime import datetime, time, timedelta
from pathlib import Path
from typing import Protocol

from deploy.backup import settings as backup_settings
from deploy.backup import status
from deploy.backup.catalogue import Catalogue, Destination, Entry
from deploy.backup.contents import read
from deploy.backup.encryption import decrypt_blocks
from deploy.backup.failures import BackupFailed, explain, not_mounted
from deploy.backup.folders import CopyFolder, Folder, new_file, require_space, rewind_to_disk
from deploy.backup.settings import BackupSettings
from deploy.backup.snapshot import Client
from deploy.backup.status import BackupStatus, LastBackup
from deploy.backup.upgrade_pruning import prune_upgrade_backups
from deploy.backup.writer import write
from deploy.keys import secret_store
from deploy.local import upgrade_backup
from deploy.local.discovery import STATE, database_of, get_mongo_uri
from deploy.signals import interruptible
from shared.health.store import SERVICE
from shared.observability import logs
from shared.pages import Bilingual
from shared.storage import clock_guard, restore_hold
from shared.storage.client import PrimaryClient
from shared.storage.mongo import Db
from shared.time.clock import Clock, system_clock

START = time(2, 0)
"""When the night's backup becomes due, in the office's time zone."""
REPORTED = 3
"""The exit code of a run that recorded its own failure, or found another run in progress."""
_LOCK = ".nightly.lock"
_NO_KEY = Bilingual("缺少 BACKUP_KEYS。", "BACKUP_KEYS is not set.")
_NAME_TAKEN = Bilingual(
    "存放副本的位置已有同名文件，每套系统须使用单独的文件夹或前缀。",
    "A file of the same name is there: each installation needs its own folder or prefix.",
)


class AlreadyRunning(Exception):
    """Raised when another nightly backup is in progress."""


class CopyDestination(Destination, Protocol):
    def require_available(self, *, was_used: bool) -> None: ...
    def store(self, file: Path) -> None: ...


def current_backup(
    state: BackupStatus, settings: BackupSettings, secrets: Mapping[str, str], now: datetime
) -> LastBackup | None:
    """Return the backup made since the last night began, if it exists and has today's keys."""
    night = datetime.combine(now.astimezone(settings.zone).date(), START, settings.zone)
    if night > now:
        night -= timedelta(days=1)
    last = state.get("last")
    if (
        not last
        or not night <= last["at"] <= now
        or last["secrets"] != secret_store.digest(secrets)
    ):
        return None
    try:
        return last if Folder(settings.folder).size_of(last["name"]) == last["size"] else None
    except OSError:  # the run reports the cause
        return None


@dataclass(frozen=True)
class NightlyBackup:
    """``database`` holds the status; ``client`` has the operator's access to all databases."""

    settings: BackupSettings
    secrets: Mapping[str, str]
    client: Client
    database: Db
    clock: Clock
    upgrades_folder: Path | None = None

    def run(self, *, force: bool = False) -> Path:
        """Make the backup if it is due, and its missing copies. Records the result.

        Raises AlreadyRunning and BackupFailed.
        """
        state = status.register(self.database, self.clock(), is_enabled=self.settings.is_enabled)
        folder = Folder(self.settings.folder)
        with ExitStack() as held:
            try:
                held.enter_context(self._lock())
                catalogue = Catalogue(folder.path)
                last = current_backup(state, self.settings, self.secrets, self.clock())
                copied_to = state.get("copied_to", [])
                if force or not last:
                    self._prune(catalogue, folder)  # makes room
                    last = self._write(catalogue, folder)
                    copied_to = []
                    status.record_backup(self.database, last)
            except AlreadyRunning:
                raise
            except Exception as error:
                cause = explain(error, folder.path)
                status.record_failure(self.database, cause)
                raise BackupFailed(cause) from None
            self._copy_and_prune(catalogue, last, copied_to)
        return folder.path / last["name"]

    @contextmanager
    def _lock(self) -> Iterator[None]:
        folder = self.settings.folder
        if self.settings.creates_folder:
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if not folder.is_dir():
            raise BackupFailed(not_mounted(folder))
        with (folder / _LOCK).open("w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise AlreadyRunning("the nightly backup is already running") from None
            yield

    def _write(self, catalogue: Catalogue, folder: Folder) -> LastBackup:
        if "BACKUP_KEYS" not in self.secrets:
            raise BackupFailed(_NO_KEY)
        keys = secret_store.get_keys("BACKUP_KEYS", self.secrets)
        now = self.clock()
        earlier = catalogue.entries(folder)
        with folder.open_partial() as file:
            require_space(folder.path, earlier[-1]["size"] if earlier else 0)
            fingerprints = secret_store.fingerprints(self.secrets)
            write(file, self.client, keys, fingerprints, lambda *_: require_space(folder.path, 0))
            size = file.tell()
            rewind_to_disk(file)
            _manifest, batches = read(decrypt_blocks(file, keys))
            for _ in batches:
                pass  # reading authenticates every block and counts the documents
            name = new_file(folder.path, now, self.settings.zone).name
            last = LastBackup(
                name=name, at=now, size=size, secrets=secret_store.digest(self.secrets)
            )
            catalogue.add(folder, self._entry(last, is_checked=True))
            folder.publish(name)
        return last

    def _copy_and_prune(self, catalogue: Catalogue, last: LastBackup, done: list[str]) -> None:
        copied_to = []
        failures = []
        is_on_same_disk = False
        for destination in self._copy_destinations():
            try:
                destination.require_available(was_used=bool(catalogue.entries(destination)))
                self._prune(catalogue, destination)
                if destination.address not in done:
                    self._copy(catalogue, destination, last)
                copied_to.append(destination.address)
                self._prune(catalogue, destination)
                is_on_same_disk |= (
                    isinstance(destination, CopyFolder) and destination.is_on_server_disk()
                )
            except Exception as error:
                cause = explain(error, destination.address)
                zh = f"异地副本（{destination.address}）出错："
                en = f"The copy at {destination.address} failed."
                failures.append(Bilingual(zh + cause.zh, f"{en} {cause.en}"))
        try:
            self._prune(catalogue, Folder(self.settings.folder))
            if self.upgrades_folder and self._may_prune(now := self.clock()):
                prune_upgrade_backups(self.settings.folder, self.upgrades_folder, now)
        except Exception as error:
            cause = explain(error, self.settings.folder)
            failures.append(
                Bilingual(f"未能删除旧备份：{cause.zh}", f"Old backups remain. {cause.en}")
            )
        status.record_completion(
            self.database, copied_to, failures, is_copy_on_same_disk=is_on_same_disk
        )
        if failures:
            zh = "".join(text.zh for text in failures)
            en = " ".join(text.en for text in failures)
            raise BackupFailed(Bilingual(zh, f"{last['name']} was written. {en}"))

    def _is_held(self) -> bool:
        """Return whether this is a restored copy, which could prune the live one's backups."""
        return restore_hold.is_held(self.client[f"kindhours_{restore_hold.OWNER}"])

    def _copy_destinations(self) -> Iterator[CopyDestination]:
        if self._is_held():
            return
        if self.settings.copy_folder:
            yield CopyFolder(self.settings.copy_folder, self.settings.folder)
        if self.settings.s3:
            from deploy.backup.bucket import Bucket  # spares `watch` the library's memory

            yield Bucket(self.settings.s3)

    def _copy(self, catalogue: Catalogue, destination: CopyDestination, last: LastBackup) -> None:
        is_own = any(entry["name"] == last["name"] for entry in catalogue.entries(destination))
        if not is_own and destination.size_of(last["name"]) is not None:
            raise BackupFailed(_NAME_TAKEN)
        # List the file first, so that a retry recognises an interrupted copy as its own.
        catalogue.add(destination, self._entry(last, is_checked=False))
        destination.store(self.settings.folder / last["name"])
        catalogue.add(destination, self._entry(last, is_checked=True))

    def _entry(self, last: LastBackup, *, is_checked: bool) -> Entry:
        is_trusted = clock_guard.is_trusted(self.database, self.clock())
        at = last["at"].timestamp() if is_trusted else None
        return Entry(name=last["name"], size=last["size"], written_at=at, is_checked=is_checked)

    def _prune(self, catalogue: Catalogue, destination: Destination) -> None:
        if self._may_prune(now := self.clock()):
            catalogue.prune(destination, now)

    def _may_prune(self, now: datetime) -> bool:
        return clock_guard.is_trusted(self.database, now) and not self._is_held()


def run(*, force: bool) -> Path:
    """Run with the operator's settings. Raises AlreadyRunning, BackupFailed and BadSettings."""
    settings = backup_settings.read(os.environ)
    secrets = secret_store.load_secrets()
    with (
        interruptible("interrupted: no partial backup was kept"),
        PrimaryClient(get_mongo_uri(), appname="backup") as client,
    ):
        upgrades = STATE / upgrade_backup.FOLDER
        backup = NightlyBackup(
            settings, secrets, client, database_of(SERVICE), system_clock, upgrades
        )
        return backup.run(force=force)


def main() -> int:
    logs.configure("backup")
    os.nice(10)
    try:
        logs.logger().info("backup complete", file=str(run(force=False)))
    except (AlreadyRunning, BackupFailed) as error:
        logs.logger().error("backup failed", reason=str(error))
        return REPORTED
    return 0


if __name__ == "__main__":
    sys.exit(main())
