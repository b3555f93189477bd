"""Synchronise MongoDB indexes with their declarations: create missing ones, update changed ones."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from typing import Any

from pymongo import IndexModel
from pymongo.errors import OperationFailure

from shared.storage.mongo import Db, Document

Indexes = Mapping[str, Sequence[IndexModel]]
"""The indexes of each collection."""

_EXPIRY = "expireAfterSeconds"
_ADDED_BY_THE_SERVER = {"v", "ns", "background", "2dsphereIndexVersion"}
_NOT_FOUND = 27


def merge_indexes(*parts: Indexes) -> Indexes:
    """Merge index declarations. A collection may appear in several."""
    names = dict.fromkeys(chain.from_iterable(parts))
    return {name: [*chain.from_iterable(part.get(name, ()) for part in parts)] for name in names}


def sync_indexes(database: Db, declared: Indexes, *, dry_run: bool = False) -> list[str]:
    """Create or update the ``declared`` indexes and describe the changes. Idempotent.

    Undeclared indexes are left alone.
    """
    return [
        f"{collection}.{change}"
        for collection, models in declared.items()
        for change in _sync_collection(database, collection, models, dry_run)
    ]


def undeclared(database: Db, declared: Indexes) -> list[str]:
    """Return ``collection.index`` for each existing index that is not declared."""
    return [
        f"{collection}.{name}"
        for collection in sorted(database.list_collection_names())
        for name in _existing_indexes(database, collection)
        if name not in {"_id_", *_names(declared.get(collection, ()))}
    ]


def _sync_collection(
    database: Db, collection: str, models: Sequence[IndexModel], dry_run: bool
) -> Iterator[str]:
    present = _existing_indexes(database, collection)
    missing = []
    for index in models:
        name = index.document["name"]
        new = _options(index.document)
        old = present.get(name, {})
        if new == old:
            continue
        conflicts = [name] if old else _find_conflicts(present, new, _names(models))
        yield _describe_change(name, old, conflicts)
        if dry_run:
            continue
        for conflict in conflicts:
            _drop(database, collection, conflict)
        missing.append(IndexModel(new.pop("key"), name=name, **new))
    if missing:
        database[collection].create_indexes(missing)


def _existing_indexes(database: Db, collection: str) -> dict[str, Document]:
    return {index["name"]: _options(index) for index in database[collection].list_indexes()}


def _names(models: Sequence[IndexModel]) -> set[str]:
    return {index.document["name"] for index in models}


def _options(index: Mapping[str, Any]) -> Document:
    """Return an index's options and ordered keys, without its name, for comparison."""
    options = {k: v for k, v in index.items() if k not in _ADDED_BY_THE_SERVER | {"name"}}
    return {**options, "key": [*index["key"].items()]}


def _find_conflicts(present: Mapping[str, Document], new: Document, names: set[str]) -> list[str]:
    """Return the differently named indexes that equal ``new``, apart from any expiry time."""
    return [
        name
        for name, index in present.items()
        if name not in names and {**index, _EXPIRY: 0} == {**new, _EXPIRY: 0}
    ]


def _drop(database: Db, collection: str, name: str) -> None:
    """Drop an index, unless another process has already dropped it."""
    try:
        database[collection].drop_index(name)
    except OperationFailure as error:
        if error.code != _NOT_FOUND:
            raise


def _describe_change(name: str, old: Document, conflicts: Sequence[str]) -> str:
    if old:
        return f"{name}: rebuilt with new options"
    if conflicts:
        return f"{name}: replaces {', '.join(conflicts)}"
    return f"{name}: created"
