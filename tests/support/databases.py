"""Reuse test databases: creating a service's indexes takes longer than most tests."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from hashlib import md5
from secrets import token_hex
from typing import Any, NamedTuple

from bson import Timestamp, encode
from bson.raw_bson import RawBSONDocument
from pymongo import DeleteMany, InsertOne, MongoClient

from deploy.local.embedded import temporary_mongo
from shared.ids import new_id
from shared.storage import cache_version
from shared.storage.mongo import Db, Document
from tests.support.oplog import COMMANDS, OplogReader

Collection = tuple[str, str]
"""A database's name and the name of one of its collections."""

Snapshot = dict[str, list[RawBSONDocument]]

_EMPTY = md5(usedforsecurity=False).hexdigest()


class _Reset(NamedTuple):
    """The documents that ``restore`` left in a database.

    ``checked_at`` is the oplog's position before the reset. ``written_at`` has, for each collection
    that the reset replaced, the time of the reset's own last write.
    """

    snapshot: Snapshot
    checked_at: Timestamp
    written_at: dict[str, Timestamp]


@dataclass
class _Server:
    """A server's oplog, and the last reset of each of its databases."""

    oplog: OplogReader = field(default_factory=OplogReader)
    resets: dict[str, _Reset] = field(default_factory=dict)


_clients: dict[str, MongoClient[Document]] = {}
_servers: defaultdict[Any, _Server] = defaultdict(_Server)
_spare: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
_built: dict[tuple[str, frozenset[tuple[str, str]]], Snapshot] = {}


def shared_client(mongo_uri: str) -> MongoClient[Document]:
    """Return this process's client for resetting and dropping databases. Do not close it."""
    if mongo_uri not in _clients:
        _clients[mongo_uri] = MongoClient(mongo_uri, w="majority")
    return _clients[mongo_uri]


@contextmanager
def temporary_test_mongo() -> Iterator[str]:
    """Yield the URI of a new server. It expires nothing, as the tests have their own clock."""
    with temporary_mongo(durable=False) as uri:
        # Its data is thrown away, so checkpoints only need to keep the journal short.
        shared_client(uri).admin.command("setParameter", ttlMonitorEnabled=False, syncdelay=300)
        yield uri
        close_shared_client(uri)


def close_shared_client(mongo_uri: str) -> None:
    if client := _clients.pop(mongo_uri, None):
        client.close()


@contextmanager
def borrowed_database(mongo_uri: str, service: str) -> Iterator[str]:
    """Yield the name of an empty database. It may have the service's indexes already."""
    spare = _spare[mongo_uri, service]
    name = spare.pop() if spare else f"test_{service}_{new_id()}"
    yield name
    restore(shared_client(mongo_uri)[name], {})
    spare.append(name)


def drop_spare_databases(mongo_uri: str) -> None:
    for key in [key for key in _spare if key[0] == mongo_uri]:
        for name in _spare.pop(key):
            shared_client(mongo_uri).drop_database(name)


def filled_collections(database: Db) -> list[str]:
    """Return the names of the data collections that have documents, in one round trip."""
    return list(_hash_filled_collections(database))


def take_snapshot(database: Db) -> Snapshot:
    raw = database.codec_options.with_options(document_class=RawBSONDocument)
    return {
        name: list(database.get_collection(name, raw).find())
        for name in filled_collections(database)
    }


def restore(database: Db, snapshot: Snapshot) -> None:
    """Replace all documents with those of the snapshot. Indexes and the format stay.

    Collections that still hold the snapshot's documents from the last call are left alone.
    """
    snapshot = _with_cache_version(snapshot)
    stale = _find_differences(database, snapshot)
    server = _servers[database.client.address]
    documents = {(database.name, name): snapshot.get(name, []) for name in stale}
    written_at = dict.fromkeys(stale, replace_documents(database.client, documents))
    copy = {name: list(rows) for name, rows in snapshot.items()}
    server.resets[database.name] = _Reset(copy, server.oplog.position, written_at)


def replace_documents(
    client: MongoClient[Document], documents: Mapping[Collection, list[RawBSONDocument]]
) -> Timestamp | None:
    """Leave just these documents in their collections. Return the time of the last write."""
    if not documents:
        return None
    writes: list[Any] = []
    for collection, rows in documents.items():
        namespace = ".".join(collection)
        writes.append(DeleteMany({}, namespace=namespace))
        writes.extend(InsertOne(row, namespace=namespace) for row in rows)
    with client.start_session() as session:
        client.bulk_write(writes, session=session)
        return session.operation_time


def _with_cache_version(snapshot: Snapshot) -> Snapshot:
    """Add the token that a migration leaves, so that services cache as they do in production."""
    tokens = snapshot.get(cache_version.COLLECTION, [])
    if any(row["_id"] == cache_version.ALL for row in tokens):
        return snapshot
    token = RawBSONDocument(encode({"_id": cache_version.ALL, "token": token_hex(12)}))
    return {**snapshot, cache_version.COLLECTION: [*tokens, token]}


def build_once(database: Db, name: str, build: Callable[[], object]) -> None:
    """Run ``build``, or restore what it made of the same documents in an earlier test.

    ``build`` must depend on nothing but ``name`` and the database, and change nothing else.
    """
    candidates = _find_differences(database, {}) - {cache_version.COLLECTION}
    digests = _hash_filled_collections(database, collections=[*candidates]) if candidates else {}
    key = (name, frozenset(digests.items()))
    if key in _built:
        restore(database, _built[key])
    else:
        build()
        _built[key] = take_snapshot(database)


def _find_differences(database: Db, snapshot: Snapshot) -> set[str]:
    """Return the collections whose documents may differ from the snapshot's."""
    server = _servers[database.client.address]
    if not server.oplog.catch_up(database.client):
        server.resets.clear()
    if reset := server.resets.get(database.name):
        written = {
            name
            for name, at in server.oplog.last_writes[database.name].items()
            if at > reset.written_at.get(name, reset.checked_at)
        }
        if COMMANDS not in written:  # a command may have dropped or replaced any collection
            names = {*snapshot, *reset.snapshot}
            changed = {name for name in names if snapshot.get(name) != reset.snapshot.get(name)}
            return changed | set(filter(_holds_data, written))
    return {*filled_collections(database), *snapshot}


def _hash_filled_collections(database: Db, **options: Any) -> dict[str, str]:
    digests = database.command("dbHash", **options)["collections"]
    return {
        name: digest for name, digest in digests.items() if digest != _EMPTY and _holds_data(name)
    }


def _holds_data(collection: str) -> bool:
    return collection != "format" and not collection.startswith("system")
