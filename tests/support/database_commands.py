"""Count MongoDB commands, a measure that does not depend on the machine's load."""

import os
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any, NamedTuple
from unittest.mock import patch

import bson
from pymongo import MongoClient
from pymongo.monitoring import (
    CommandFailedEvent,
    CommandListener,
    CommandStartedEvent,
    CommandSucceededEvent,
)

from shared.storage.cached_collections import ServiceDatabase
from shared.storage.format import COLLECTION as FORMAT
from shared.storage.mongo import Db, Document, without_snapshots
from shared.storage.revocations import COLLECTION as REVOCATIONS

_last_profiled_in: dict[str, str] = {}  # the test, by database name


class Commands(CommandListener):
    """Records the commands sent, their names and their replies, in order."""

    def __init__(self) -> None:
        self.names: list[str] = []
        self.sent: list[Mapping[str, Any]] = []
        self.replies: list[Mapping[str, Any]] = []

    def count_bytes(self) -> int:
        """Return the size of everything sent and received."""
        return sum(len(bson.encode(message)) for message in (*self.sent, *self.replies))

    def started(self, event: CommandStartedEvent) -> None:
        self.names.append(event.command_name)
        self.sent.append(event.command)

    def succeeded(self, event: CommandSucceededEvent) -> None:
        self.replies.append(event.reply)

    def failed(self, event: CommandFailedEvent) -> None:
        pass


@contextmanager
def record_commands(
    mongo_uri: str, database: str, service: str = ""
) -> Iterator[tuple[Db, Commands]]:
    """Yield a database on a connection of its own, whose commands are recorded.

    Given its ``service``, it uses the read cache as that service does.
    """
    commands = Commands()
    with MongoClient[Document](
        mongo_uri, tz_aware=True, w="majority", event_listeners=[commands]
    ) as client:
        yield ServiceDatabase(client, database, service) if service else client[database], commands


class Examined(NamedTuple):
    keys: int
    documents: int


def count_examined(database: Db, work: Callable[[], object]) -> Examined:
    """Return how many index keys and documents MongoDB examines while ``work`` runs."""
    rows = _profile(database, work)
    keys, documents = (sum(row.get(n, 0) for row in rows) for n in ("keysExamined", "docsExamined"))
    return Examined(keys, documents)


def count_examined_by_collection(database: Db, work: Callable[[], object]) -> Counter[str]:
    """Return how many documents ``work`` examines in each collection that it reads.

    A change stream belongs to no collection: it reads what was written since its last call.
    """
    counts = Counter[str]()
    for row in _profile(database, work):
        collection = row["ns"].partition(".")[2]
        if row.get("docsExamined") and not collection.startswith("$cmd"):
            counts[collection] += row["docsExamined"]
    return counts


def count_queries(database: Db, work: Callable[[], object]) -> int:
    """Count the commands of ``work``, without the checks that a process repeats by the clock."""
    periodic = {f"{database.name}.{name}" for name in (FORMAT, REVOCATIONS)}
    with patch("shared.web.revocation_cache.RELOAD_SECONDS", 3_600):
        rows = [row for row in _profile(database, work) if "profile" not in row["command"]]
    return sum(row["ns"] not in periodic for row in rows)


def list_commands(database: Db, work: Callable[[], object]) -> list[Document]:
    """Return the commands of ``work`` as MongoDB received them."""
    return [row["command"] for row in _profile(database, work)]


def start_profiling(database: Db) -> None:
    """Record every command from now on.

    Tests share databases, and MongoDB keeps the plans that it chose for an earlier test's data.
    They are cleared once for each test, so that its measurements compare the same plans.
    """
    test = os.environ.get("PYTEST_CURRENT_TEST", "")
    if _last_profiled_in.get(database.name) != test:
        _last_profiled_in[database.name] = test
        for name in database.list_collection_names(filter={"type": "collection"}):
            database.command("planCacheClear", name)
    database.command("profile", 2)


def _profile(database: Db, work: Callable[[], object]) -> list[Document]:
    profile = without_snapshots(database)["system.profile"]
    start_profiling(database)
    try:
        work()
    finally:
        database.command("profile", 0)
    rows = list(profile.find())
    profile.drop()
    return rows
