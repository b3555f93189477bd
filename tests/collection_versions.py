"""Give each collection a version, which changes when this process may have changed its documents.

A reset names the version after the documents that it wrote. A collection that two tests start with
in the same state therefore has the same version in both.
"""

from collections import defaultdict
from collections.abc import Hashable, Mapping
from dataclasses import dataclass, field
from hashlib import md5
from itertools import count
from threading import Lock

from bson import Timestamp
from bson.raw_bson import RawBSONDocument
from pymongo import monitoring

from shared.storage.format import COLLECTION as FORMAT

Collection = tuple[str, str]
"""A database's name and the name of one of its collections."""

WRITES = frozenset({"insert", "update", "delete", "findAndModify"})
_ANY = ""  # stands for the collections of a database that are not named
_EMPTY = md5(usedforsecurity=False).digest()
_WRITING_STAGES = frozenset({"$out", "$merge"})
_CHANGE_NOTHING = frozenset(
    {
        *("find", "aggregate", "count", "distinct", "getMore", "killCursors", "explain"),
        *("listCollections", "listIndexes", "dbHash", "dbStats", "collStats"),
        *("hello", "ping", "getParameter", "abortTransaction", "endSessions"),
    }
)
# After one of these, a test may count the server's queries or expect one to fail.
_WATCH_THE_SERVER = frozenset({"profile", "serverStatus", "top", "configureFailPoint"})


@dataclass
class _Transaction:
    """A session's latest transaction: the number of the last change before it, and its writes."""

    began_after: int | None
    written: set[Collection] = field(default_factory=set)


class CollectionVersions(monitoring.CommandListener):
    """Follows the commands of all clients.

    ``running`` has the collections of each write that is under way, and ``last_write`` the cluster
    time of the last one that has ended.
    """

    def __init__(self) -> None:
        self.running: dict[tuple[object, int], set[Collection]] = {}
        self.last_write = Timestamp(0, 0)
        self.is_server_watched = False
        self._numbers = count(1)
        self._lock = Lock()
        self._versions: defaultdict[str, dict[str, Hashable]] = defaultdict(dict)
        self._generations: defaultdict[str, int] = defaultdict(int)
        self._changes = 0
        self._transactions: dict[bytes, _Transaction] = {}

    def of(self, collection: Collection) -> Hashable:
        database, name = collection
        known = self._versions[database]
        return self._generations[database], known.get(name, known.get(_ANY))

    def is_empty(self, collection: Collection) -> bool:
        """Return whether the collection has been empty since a reset."""
        return self.of(collection)[1] == _EMPTY

    def note_documents(self, collection: Collection, documents: list[RawBSONDocument]) -> None:
        """Note that the collection holds just these documents."""
        database, name = collection
        self._versions[database][name] = _digest(documents)

    def note_database(self, database: str, documents: Mapping[str, list[RawBSONDocument]]) -> None:
        """Note that the database holds just these documents, apart from its format."""
        format_version = self._versions[database].get(FORMAT)
        self._versions[database] = {name: _digest(rows) for name, rows in documents.items()}
        self._versions[database] |= {FORMAT: format_version, _ANY: _EMPTY}

    def renew(self, database: str) -> None:
        """Change the version of all collections of a database, or with "admin" of all databases."""
        for name in list(self._generations) if database == "admin" else [database]:
            self._generations[name] = next(self._numbers)
            self._versions[name].clear()  # a digest may have become untrue

    def is_unchanged_for(self, session_id: bytes, collection: Collection) -> bool:
        """Return whether a session's transaction sees the collection's present documents."""
        transaction = self._transactions.get(session_id)
        if transaction is None or transaction.began_after != self._changes:
            return False
        return collection not in transaction.written

    def started(self, event):
        command = event.command
        collections = _written_collections(event)
        self.is_server_watched |= event.command_name in _WATCH_THE_SERVER
        if "autocommit" in command:
            session_id = command["lsid"]["id"]
            if command.get("startTransaction"):
                began_after = None if self.running else self._changes
                self._transactions[session_id] = _Transaction(began_after)
            written = self._transactions[session_id].written
            if event.command_name != "commitTransaction":
                written |= collections
                return
            collections = written
        if collections:
            self.running[event.connection_id, event.request_id] = collections

    def succeeded(self, event):
        reply = event.reply
        if "writeErrors" in reply:
            self._changes = next(self._numbers)  # the server has aborted a transaction
        is_changed = event.command_name not in WRITES or had_effect(reply)
        self._end(event, is_changed, reply.get("operationTime"))

    def failed(self, event):
        self._changes = next(self._numbers)
        self._end(event, True, None)

    def _end(self, event, is_changed: bool, at: Timestamp | None) -> None:
        key = (event.connection_id, event.request_id)
        if key in self.running and is_changed:
            self._note_change(self.running[key], at)
        self.running.pop(key, None)

    def _note_change(self, collections: set[Collection], at: Timestamp | None) -> None:
        self._changes = next(self._numbers)
        for database, name in collections:
            if name == _ANY:
                self.renew(database)
            else:
                self._versions[database][name] = next(self._numbers)
        with self._lock:
            self.last_write = max(self.last_write, at or self.last_write)


def _digest(documents: list[RawBSONDocument]) -> bytes:
    return md5(b"".join(row.raw for row in documents), usedforsecurity=False).digest()


def _written_collections(event) -> set[Collection]:
    command = event.command
    name = event.command_name
    if name in WRITES:
        return {(event.database_name, command[name])}
    if name == "bulkWrite":
        return {tuple(row["ns"].split(".", 1)) for row in command["nsInfo"]}
    if name in _CHANGE_NOTHING and not _writes_its_result(command):
        return set()
    return {(event.database_name, _ANY)}


def had_effect(reply) -> bool:
    """Return whether a write changed a document, judging by its reply."""
    matched = reply.get("lastErrorObject", reply).get("n")
    return bool(reply.get("nModified", matched) or reply.get("upserted"))


def _writes_its_result(command) -> bool:
    last_stages = command.get("pipeline", ())[-1:]
    return any(not _WRITING_STAGES.isdisjoint(stage) for stage in last_stages)
