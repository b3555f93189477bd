"""Test a migration step with ``check_migration``, which interrupts it between every two writes."""

from collections.abc import Callable, Mapping
from typing import Any
from unittest.mock import patch

from shared.storage import cache_version
from shared.storage import format as formats
from shared.storage.format import Migration, Progress
from shared.storage.mongo import Db, Document

Data = Mapping[str, list[Document]]
_WRITES = ("insert", "update", "replace", "delete", "bulk", "find_one_and", "rename", "drop")


class CutOff(Exception):
    """Simulates the process being killed."""


class Killed:
    """A database or collection that raises CutOff after ``left`` more writes."""

    def __init__(self, it: Any, left: list[int]) -> None:
        self._it, self._left = it, left

    def __getitem__(self, name: str) -> "Killed":
        return Killed(self._it[name], self._left)

    def __getattr__(self, name: str) -> Any:
        attribute = getattr(self._it, name)
        if not name.startswith(_WRITES):
            return attribute

        def write(*args: Any, **more: Any) -> Any:
            if not self._left[0]:
                raise CutOff
            self._left[0] -= 1
            return attribute(*args, **more)

        return write


def check_migration(database: Db, step: Migration, before: Data) -> dict[str, list[Document]]:
    """Return the documents, by collection, that ``step`` makes of ``before``.

    Fails if the result differs after an interruption between any two writes and a rerun, or if a
    rerun changes migrated data.
    """
    _fill(database, {})
    step.work(database, _ignore_progress)  # a new installation of an earlier release has no data
    _fill(database, before)
    with patch.object(formats, "_BATCH", 1):
        step.work(database, _ignore_progress)
        after = _all(database)
        step.work(database, _ignore_progress)
        assert _all(database) == after, "a rerun changes migrated data"
        for writes in range(1_000):
            _fill(database, before)
            try:
                step.work(Killed(database, [writes]), _ignore_progress)  # type: ignore[arg-type]
            except CutOff:
                step.work(database, _ignore_progress)
                assert _all(database) == after, f"cut off after {writes} writes"
            else:
                return after
    raise AssertionError("it writes more than a thousand times: take fewer documents")


def run_migration(database: Db, work: Callable[[Db, Progress], object]) -> None:
    """Migrate the data that a test has stored, and check that a rerun changes nothing."""
    work(database, _ignore_progress)
    after = _all(database)
    work(database, _ignore_progress)
    assert _all(database) == after, "a rerun changes migrated data"


def _fill(database: Db, documents: Data) -> None:
    for name in database.list_collection_names():
        database.drop_collection(name)
    for name, rows in documents.items():
        database[name].insert_many(rows)


def _all(database: Db) -> dict[str, list[Document]]:
    names = sorted({*database.list_collection_names()} - {cache_version.COLLECTION})  # random
    return {
        name: documents for name in names if (documents := list(database[name].find().sort("_id")))
    }


def _ignore_progress(_: int, __: int) -> None:
    """Discard progress messages."""
