"""The nightly backup's status, stored in MongoDB so that ``doctor`` needs no files."""

from dataclasses import astuple
from datetime import datetime
from typing import NotRequired, TypedDict, cast

from shared.pages import Bilingual
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db

_ID = {"_id": "nightly_backup"}


class LastBackup(TypedDict):
    """The latest checked backup; ``secrets`` is the digest of the secrets that it needs."""

    name: str
    at: datetime
    size: int
    secrets: str


class BackupStatus(TypedDict):
    """The stored status. Each failure is a [Chinese, English] text.

    since      when backups were first expected
    attempts   the scheduled runs that have started since the last flawless one
    copied_to  the addresses of the folder and bucket that have a copy of ``last``
    failure    why the latest run could not write a backup, or did not finish
    """

    since: datetime
    is_enabled: bool
    attempts: NotRequired[int]
    attempted_at: NotRequired[datetime]
    last: NotRequired[LastBackup]
    copied_to: NotRequired[list[str]]
    is_copy_on_same_disk: NotRequired[bool]
    failure: NotRequired[list[str] | None]
    later_failures: NotRequired[list[list[str]]]
    """Failures of copying and pruning."""


def load(database: Db) -> BackupStatus | None:
    return cast("BackupStatus | None", database[BUS_STATUS].find_one(_ID))


def register(database: Db, now: datetime, *, is_enabled: bool) -> BackupStatus:
    """Note since when backups are expected, and return the status."""
    change = {"$min": {"since": now}, "$set": {"is_enabled": is_enabled}}
    status = database[BUS_STATUS].find_one_and_update(
        _ID, change, upsert=True, return_document=True
    )
    return cast("BackupStatus", status)


def forget(database: Db) -> None:
    database[BUS_STATUS].delete_one(_ID)


def record_attempt(database: Db, now: datetime) -> None:
    database[BUS_STATUS].update_one(_ID, {"$inc": {"attempts": 1}, "$set": {"attempted_at": now}})


def record_failure(database: Db, cause: Bilingual) -> None:
    database[BUS_STATUS].update_one(_ID, {"$set": {"failure": astuple(cause)}})


def record_backup(database: Db, last: LastBackup) -> None:
    database[BUS_STATUS].update_one(_ID, {"$set": {"last": last, "failure": None, "copied_to": []}})


def record_completion(
    database: Db, copied_to: list[str], failures: list[Bilingual], *, is_copy_on_same_disk: bool
) -> None:
    values = {
        "failure": None,
        "copied_to": copied_to,
        "later_failures": [astuple(cause) for cause in failures],
        "is_copy_on_same_disk": is_copy_on_same_disk,
    }
    database[BUS_STATUS].update_one(_ID, {"$set": values if failures else values | {"attempts": 0}})
