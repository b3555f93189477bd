"""The endings that wait to be carried out: the documents "later_ending.<id>" of ``bus_seen``."""

from collections.abc import Iterable, Sequence
from typing import cast

from pymongo import UpdateOne
from pymongo.client_session import ClientSession

from services.registers.workspace.later_endings.store.differences import (
    CaseEnding,
    find_ending,
    may_have_ending,
)
from services.registers.workspace.later_endings.store.pauses import LaterPause, LaterPauses
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db, Document

Ending = CaseEnding | LaterPause
_PENDING = {"_id": {"$regex": "^later_ending[.]"}}


def compare(database: Db, later: Iterable[tuple[str, list[Document]]]) -> list[Ending]:
    """Return the endings that a later backup's batches, each with its collection, show.

    Nothing is written.
    """
    endings: list[Ending] = []
    pauses = LaterPauses()
    for collection, rows in later:
        endings += _compare_cases(database, collection, rows)
        pauses.read(collection, rows)
    return [*endings, *pauses.list_lost(database)]


def _compare_cases(database: Db, collection: str, later: Iterable[Document]) -> list[CaseEnding]:
    later_by_id = {row["_id"]: row for row in later if may_have_ending(collection, row)}
    if not later_by_id:
        return []
    restored = database[collection].find({"_id": {"$in": list(later_by_id)}})
    endings = (find_ending(collection, row, later_by_id[row["_id"]]) for row in restored)
    return list(filter(None, endings))


def add(database: Db, endings: Sequence[Ending]) -> None:
    if endings:
        writes = [UpdateOne(_match(row), {"$set": row}, upsert=True) for row in endings]
        database[BUS_STATUS].bulk_write(writes)


def list_pending(database: Db) -> list[Ending]:
    return cast(list[Ending], list(database[BUS_STATUS].find(_PENDING)))


def count_pending(database: Db) -> int:
    return database[BUS_STATUS].count_documents(_PENDING)


def complete(database: Db, ending: Ending, session: ClientSession) -> bool:
    """Remove an ending. Return False if another worker has done so."""
    return bool(database[BUS_STATUS].delete_one(_match(ending), session=session).deleted_count)


def _match(ending: Ending) -> Document:
    return {"_id": f"later_ending.{ending['collection']}.{ending['case_id']}"}
