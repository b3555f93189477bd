"""Database format versions and the migrations between them.

The collection ``format`` has one record, which only ``migrate`` writes:

_id       "data"
version   the current format; data of the first release has no record and counts as FIRST
towards   the target of a running migration, otherwise equal to version

A record with the _id "restore" exists while a backup is being restored. Services do not serve
requests during a migration or a restore.
"""

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from itertools import islice
from typing import Any, NamedTuple

from pymongo import UpdateOne
from pymongo.collection import Collection

from shared.ids import new_id
from shared.storage import cache_version, kernel, leases
from shared.storage.indexes import Indexes, sync_indexes
from shared.storage.mongo import Db, Document, without_snapshots

COLLECTION = "format"
FIRST = 1
Progress = Callable[[int, int], None]
"""A progress callback that takes (done, total)."""
Report = Callable[[str], None]

_ID = "data"
_LEASE_SECONDS = 15.0
_STOP_TIMEOUT_SECONDS = 30.0
_BATCH = 1_000


class Unfit(Exception):
    """Raised when the data is incompatible with this release. The message says what to do."""


@dataclass(frozen=True, slots=True)
class Migration:
    """A migration from the previous format to ``version``. ``says`` describes it to the operator.

    ``work`` must be idempotent, because it restarts from the beginning after an interruption.
    ``rewrite`` provides this for document updates.
    """

    version: int
    says: str
    work: Callable[[Db, Progress], object]


@dataclass(frozen=True, slots=True)
class Format:
    """The indexes and migrations that a release defines for one service's database."""

    indexes: Indexes
    steps: Sequence[Migration] = field(default=())

    def __post_init__(self) -> None:
        if [step.version for step in self.steps] != [*range(FIRST + 1, self.version + 1)]:
            raise ValueError(f"the steps must be numbered from {FIRST + 1} on, without a gap")

    @property
    def version(self) -> int:
        return FIRST + len(self.steps)


class _State(NamedTuple):
    """A database's format. An empty database has version 0."""

    version: int
    towards: int
    is_restoring: bool


def cache_migration(version: int) -> Migration:
    """Build the migration that stops earlier releases, whose writes no cache would notice.

    The new format alone does that, and ``migrate`` then stores the first version.
    """
    return Migration(version, "slow-changing data has a version", lambda _, __: None)


def rewrite(
    rows: Collection[Document],
    old: Document,
    change: Callable[[Document], Any],
    progress: Progress,
) -> None:
    """Apply the update returned by ``change`` to each document that matches ``old``.

    An updated document must no longer match, which lets an interrupted run resume.
    """
    total = rows.count_documents(old)
    done = 0
    cursor = rows.find(old, batch_size=_BATCH)
    while batch := list(islice(cursor, _BATCH)):
        rows.bulk_write([UpdateOne({"_id": row["_id"]}, change(row)) for row in batch])
        done += len(batch)
        progress(done, total)
    if rows.find_one(old):
        raise ValueError(f"{rows.name}: an updated document still matches {old}")


def find_incompatibility(database: Db, target: Format) -> str | None:
    """Return why this release cannot use the database now, or None if it can."""
    state = _read_state(database)
    if blocker := _find_blocker(database, state, target):
        return blocker
    if state.version < state.towards:
        return (
            f"{database.name} is being migrated to format {state.towards}: "
            "wait for `kindhours migrate`. If that was interrupted, starting again finishes it"
        )
    if state.version < target.version:
        return (
            f"{database.name} has format {state.version}, this release needs {target.version}: "
            "run `kindhours migrate`"
        )
    return None


def is_restoring(database: Db) -> bool:
    """Return whether a restore is running or was interrupted."""
    return database[COLLECTION].find_one({"_id": "restore"}) is not None


def describe_pending(database: Db, target: Format) -> list[str]:
    """Describe the pending migrations. Raises Unfit if migration is impossible."""
    version = _require_migratable(database, target)
    return [_describe(step) for step in _pending_migrations(version, target)]


def migrate(
    database: Db,
    target: Format,
    *,
    tell: Report = lambda _: None,
    progress: Progress = lambda _, __: None,
) -> list[str]:
    """Migrate the data and indexes, and return the index changes. Idempotent.

    ``tell`` is called before each migration. Raises Unfit if the data is from a newer release or an
    earlier release is still running.
    """
    version = _require_migratable(database, target)
    if 0 < version < target.version:
        with leases.held(database, COLLECTION, new_id(), _LEASE_SECONDS):
            _run_migrations(database, target, tell, progress)
    else:
        _write_state(database, target.version, target.version)
    cache_version.renew(database)  # migrations and restores write without recording changes
    return sync_indexes(database, target.indexes)


def _require_migratable(database: Db, target: Format) -> int:
    """Return the database's version. Raises Unfit if migration is impossible."""
    state = _read_state(database)
    if blocker := _find_blocker(database, state, target):
        raise Unfit(blocker)
    return state.version


def _run_migrations(database: Db, target: Format, tell: Report, progress: Progress) -> None:
    version = _read_state(database).version  # another process may have migrated meanwhile
    if pending := _pending_migrations(version, target):
        _write_state(database, version, target.version)
        _wait_for_workers(database, version, tell)
    for step in pending:
        tell(_describe(step))
        step.work(without_snapshots(database), progress)  # the services have stopped
        _write_state(database, step.version, target.version)
    _write_state(database, target.version, target.version)


def _pending_migrations(version: int, target: Format) -> Sequence[Migration]:
    """Return the migrations that this version needs. A new database needs none."""
    return target.steps[version - FIRST :] if version else ()


def _describe(step: Migration) -> str:
    return f"format {step.version}: {step.says}"


def _wait_for_workers(database: Db, version: int, tell: Report) -> None:
    """Wait until the service's workers have stopped. Raises Unfit on timeout.

    Workers stop by themselves when a migration starts, except those of the first release.
    """
    deadline = time.monotonic() + _STOP_TIMEOUT_SECONDS
    if kernel.live_workers(database):
        tell("waiting for the earlier release to stop")
    while workers := kernel.live_workers(database):
        if time.monotonic() > deadline:
            _write_state(database, version, version)
            raise Unfit(f"{workers[0]['_id']} of the earlier release is running: stop it first")
        time.sleep(0.5)


def _read_state(database: Db) -> _State:
    records = {row["_id"]: row for row in database[COLLECTION].find()}
    has_restore = "restore" in records
    if record := records.get(_ID):
        return _State(record["version"], record["towards"], is_restoring=has_restore)
    version = FIRST if database.list_collection_names() else 0
    return _State(version, towards=version, is_restoring=has_restore)


def _write_state(database: Db, version: int, towards: int) -> None:
    changes = {"version": version, "towards": towards}
    database[COLLECTION].update_one({"_id": _ID}, {"$set": changes}, upsert=True)


def _find_blocker(database: Db, state: _State, target: Format) -> str | None:
    """Return why migration is impossible, or None."""
    if state.towards > target.version:
        return (
            f"{database.name} has format {state.towards}, made by a newer release; "
            f"this one supports {target.version}: start the newer one, "
            "or restore the backup made before it"
        )
    if state.is_restoring:
        return f"{database.name} is partly restored: wait for `kindhours restore`, or run it again"
    return None
