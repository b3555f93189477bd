"""Reuse test databases: creating a service's indexes takes longer than most tests."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from hashlib import md5

from bson.raw_bson import RawBSONDocument
from pymongo import DeleteMany, InsertOne, MongoClient

from shared.ids import new_id
from shared.storage.mongo import Db

Snapshot = dict[str, list[RawBSONDocument]]

_EMPTY = md5(usedforsecurity=False).hexdigest()
_spare: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
_built: dict[tuple[str, str], Snapshot] = {}


@contextmanager
def borrowed_database(mongo_uri: str, service: str) -> Iterator[str]:
    """Yield the name of an empty database. It may have the service's indexes already."""
    spare = _spare[mongo_uri, service]
    name = spare.pop() if spare else f"test_{service}_{new_id()}"
    yield name
    with MongoClient(mongo_uri, w="majority") as client:
        restore(client[name], {})
    spare.append(name)


def drop_spare_databases(mongo_uri: str) -> None:
    with MongoClient(mongo_uri) as client:
        for key in [key for key in _spare if key[0] == mongo_uri]:
            for name in _spare.pop(key):
                client.drop_database(name)


def filled_collections(database: Db) -> list[str]:
    """Return the names of the data collections that have documents, in one round trip."""
    digests = database.command("dbHash")["collections"]
    return [
        name
        for name, digest in digests.items()
        if digest != _EMPTY and name != "format" and not name.startswith("system")
    ]


def take_snapshot(database: Db) -> Snapshot:
    raw = database.codec_options.with_options(document_class=RawBSONDocument)
    return {
        name: list(database.get_collection(name, raw).find())
        for name in filled_collections(database)
    }


def restore(database: Db, snapshot: Snapshot) -> None:
    """Replace all documents with those of the snapshot. Indexes and the format stay."""
    writes = [
        *(DeleteMany({}, namespace=f"{database.name}.{n}") for n in filled_collections(database)),
        *(
            InsertOne(row, namespace=f"{database.name}.{name}")
            for name, rows in snapshot.items()
            for row in rows
        ),
    ]
    if writes:
        database.client.bulk_write(writes)


def build_once(database: Db, name: str, build: Callable[[], object]) -> None:
    """Run ``build``, or restore what it made of the same documents in an earlier test.

    ``build`` must depend on nothing but ``name`` and the database, and change nothing else.
    """
    key = (name, database.command("dbHash")["md5"])
    if key in _built:
        restore(database, _built[key])
    else:
        build()
        _built[key] = take_snapshot(database)
