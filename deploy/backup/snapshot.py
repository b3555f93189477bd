"""Read a consistent snapshot of all databases while writes continue.

MongoDB retains snapshot history for a few minutes (minSnapshotHistoryWindowInSeconds, 300). A
longer backup extends that window step by step and resets it afterwards.
"""

import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import cast

from pymongo import MongoClient
from pymongo.client_session import ClientSession
from pymongo.errors import OperationFailure, PyMongoError

from deploy.backup.contents import Document, DocumentBatch
from shared.storage.format import COLLECTION, FIRST, Unfit

Client = MongoClient[Document]
_WINDOW = "minSnapshotHistoryWindowInSeconds"
_DEFAULT_WINDOW = 300
# MongoDB's error codes SnapshotTooOld and SnapshotUnavailable.
_TOO_OLD = 239
_UNAVAILABLE = 246


class SnapshotExpired(Exception):
    """Raised when the snapshot has expired on the server; the message says what to do."""


class Snapshot:
    """A snapshot of ``collections``: [{database, name, options, indexes}], as listed by MongoDB."""

    def __init__(self, client: Client, session: ClientSession, collections: list[Document]) -> None:
        self.collections = collections
        self._client = client
        self._session = session
        self._history = _HistoryWindow(client)

    def formats(self) -> dict[str, int]:
        """Return each database's format version. Raises Unfit if one is partly restored."""
        versions = {}
        for collection in self.collections:
            if collection["name"] == COLLECTION:
                name = collection["database"]
                rows = self._client[name][COLLECTION].find({}, session=self._session)
                records = {record["_id"]: record for record in rows}
                if "restore" in records:
                    raise Unfit(
                        f"{name} is only partly restored: run `kindhours restore` again first"
                    )
                # ``towards`` is the format version, or the target of a migration in progress.
                versions[name] = int(records["data"]["towards"]) if "data" in records else FIRST
        return versions

    def parts(self) -> Iterator[DocumentBatch]:
        """Yield all documents of all collections, in batches. Raises SnapshotExpired."""
        try:
            for collection in self.collections:
                rows = self._client[collection["database"]][collection["name"]]
                batches = cast("Iterator[bytes]", rows.find_raw_batches({}, session=self._session))
                for data in batches:
                    self._history.extend()
                    yield DocumentBatch(rows.full_name, data)
        except OperationFailure as error:
            if error.code not in (_TOO_OLD, _UNAVAILABLE):
                raise
            raise SnapshotExpired(self._history.advice()) from None
        finally:
            self._history.reset()


@contextmanager
def open_snapshot(client: Client, databases: Sequence[str]) -> Iterator[Snapshot]:
    """Open a snapshot of the databases as they are now."""
    while True:
        before = _list_collections(client, databases)
        with client.start_session(snapshot=True) as session:
            client[databases[0]]["format"].find_one(session=session)  # pins the snapshot
            # Otherwise a collection or index changed meanwhile, and the loop tries again.
            if _list_collections(client, databases) == before:
                yield Snapshot(client, session, before)
                return


def _list_collections(client: Client, databases: Sequence[str]) -> list[Document]:
    return [
        {
            "database": name,
            "name": collection["name"],
            "options": collection["options"],
            "indexes": [*client[name][collection["name"]].list_indexes()],
        }
        for name in databases
        for collection in sorted(
            client[name].list_collections(), key=lambda collection: str(collection["name"])
        )
        if not collection["name"].startswith("system.")
    ]


class _HistoryWindow:
    """The server's snapshot history window, doubled whenever half of it has elapsed."""

    def __init__(self, client: Client) -> None:
        self._admin = client.admin
        self._started = time.monotonic()
        self._before = self._seconds = self._read()
        self._can_extend = True

    def extend(self) -> None:
        if self._can_extend and time.monotonic() - self._started > self._seconds / 2:
            try:
                self._set(self._seconds * 2)
            except OperationFailure:  # a hosted server, or insufficient privileges
                self._can_extend = False

    def reset(self) -> None:
        if self._seconds != self._before:
            with suppress(PyMongoError):
                self._set(self._before)

    def advice(self) -> str:
        if self._can_extend:
            return "the server changed during the backup: run the command again"
        return (
            "the backup took longer than the server's snapshot history of "
            f"{self._seconds} s: start mongod with --setParameter {_WINDOW}=7200, or "
            "connect as a user who may set it"
        )

    def _read(self) -> int:
        try:
            return int(self._admin.command({"getParameter": 1, _WINDOW: 1})[_WINDOW])
        except OperationFailure:
            return _DEFAULT_WINDOW

    def _set(self, seconds: int) -> None:
        self._admin.command({"setParameter": 1, _WINDOW: seconds})
        self._seconds = seconds
