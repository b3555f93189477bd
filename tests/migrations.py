"""Proves a step from one format to the next: ``carried`` is all that its test needs."""

from collections.abc import Mapping
from typing import Any
from unittest.mock import patch

from shared.storage import format as formats
from shared.storage.format import Migration
from shared.storage.mongo import Db, Document

Data = Mapping[str, list[Document]]
_WRITES = ("insert", "update", "replace", "delete", "bulk", "find_one_and", "rename", "drop")


class CutOff(Exception):
    """The process was killed."""


class Killed:
    """A database, or a collection of it, that takes ``left`` more writes."""

    def __init__(self, it: Any, left: list[int]) -> None:
        self._it, self._left = it, left

    def __getitem__(self, name: str) -> "Killed":
        return Killed(self._it[name], self._left)

    def __getattr__(self, name: str) -> Any:
        found = getattr(self._it, name)
        if not name.startswith(_WRITES):
            return found

        def write(*args: Any, **more: Any) -> Any:
            if not self._left[0]:
                raise CutOff
            self._left[0] -= 1
            return found(*args, **more)

        return write


def carried(database: Db, step: Migration, before: Data) -> dict[str, list[Document]]:
    """What ``step`` makes of the documents ``before``, by collection.

    Fails when it makes something else of them after it was cut off, between any two writes, and
    run again; or when it changes what it has made.
    """
    _fill(database, {})
    step.work(database, _nobody)  # a new installation of an earlier release has no data
    _fill(database, before)
    with patch.object(formats, "_BATCH", 1):
        step.work(database, _nobody)
        after = _all(database)
        step.work(database, _nobody)
        assert _all(database) == after, "a second time it changes what it has made"
        for writes in range(1_000):
            _fill(database, before)
            try:
                step.work(Killed(database, [writes]), _nobody)  # type: ignore[arg-type]
            except CutOff:
                step.work(database, _nobody)
                assert _all(database) == after, f"cut off after {writes} writes"
            else:
                return after
    raise AssertionError("it writes more than a thousand times: take fewer documents")


def _fill(database: Db, documents: Data) -> None:
    for name in database.list_collection_names():
        database.drop_collection(name)
    for name, rows in documents.items():
        database[name].insert_many(rows)


def _all(database: Db) -> dict[str, list[Document]]:
    names = sorted(database.list_collection_names())
    return {name: found for name in names if (found := list(database[name].find().sort("_id")))}


def _nobody(_: int, __: int) -> None:
    """Hears the progress."""
