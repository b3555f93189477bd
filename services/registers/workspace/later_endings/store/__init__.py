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
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db, Document

_PENDING = {"_id": {"$regex": "^later_ending[.]"}}


def compare(database: Db, collection: str, later: Iterable[Document]) -> list[CaseEnding]:
    """Return the endings that these later documents show. Nothing is written."""
    later_by_id = {row["_id"]: row for row in later if may_have_ending(collection, row)}
    if not later_by_id:
        return []
    restored = database[collection].find({"_id": {"$in": list(later_by_id)}})
    endings = (find_ending(collection, row, later_by_id[row["_id"]]) for row in restored)
    return list(filter(None, endings))


def add(database: Db, endings: Sequence[CaseEnding]) -> None:
    if endings:
        writes = [UpdateOne(_match(row), {"$set": row}, upsert=True) for row in endings]
        database[BUS_STATUS].bulk_write(writes)


def list_pending(database: Db) -> list[CaseEnding]:
    return cast(list[CaseEnding], list(database[BUS_STATUS].find(_PENDING)))


def count_pending(database: Db) -> int:
    return database[BUS_STATUS].count_documents(_PENDING)


def complete(database: Db, ending: CaseEnding, session: ClientSession) -> bool:
    """Remove an ending. Return False if another worker has done so."""
    return bool(database[BUS_STATUS].delete_one(_match(ending), session=session).deleted_count)


def _match(ending: CaseEnding) -> Document:
    return {"_id": f"later_ending.{ending['collection']}.{ending['case_id']}"}
