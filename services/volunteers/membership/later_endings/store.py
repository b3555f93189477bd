"""The endings that wait to be carried out: the documents "later_ending.<id>" of ``bus_seen``."""

from collections.abc import Iterable, Mapping
from typing import cast

from pymongo import UpdateOne
from pymongo.client_session import ClientSession

from services.volunteers.core.people.store import people
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.later_endings.domain import (
    Erasure,
    LaterEnding,
    find_ending,
)
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db, Document

_PREFIX = "later_ending."
_PENDING = {"_id": {"$regex": "^later_ending[.]"}}


def compare(database: Db, later: Iterable[Document], erasures: Mapping[str, Erasure]) -> None:
    """Store the endings of these later records, and withhold each password until its job has run.

    ``erasures`` are the later ones, by volunteer id.
    """
    later_by_id = {row["_id"]: cast(Volunteer, row) for row in later}
    endings = []
    withheld = []
    for row in database[people.COLLECTION].find({"_id": {"$in": list(later_by_id)}}):
        key = row["_id"]
        if ending := find_ending(cast(Volunteer, row), later_by_id[key], erasures.get(key)):
            ending["sign_in"].setdefault("password_hash", row["password_hash"])
            endings.append(UpdateOne({"_id": _PREFIX + key}, {"$set": ending}, upsert=True))
            withheld.append(key)
    if endings:
        database[BUS_STATUS].bulk_write(endings)
        change = {"$set": {"password_hash": None}}
        database[people.COLLECTION].update_many({"_id": {"$in": withheld}}, change)


def list_pending(database: Db) -> list[LaterEnding]:
    return cast(list[LaterEnding], list(database[BUS_STATUS].find(_PENDING)))


def count_pending(database: Db) -> int:
    return database[BUS_STATUS].count_documents(_PENDING)


def complete(database: Db, volunteer_id: str, session: ClientSession) -> None:
    database[BUS_STATUS].delete_one({"_id": _PREFIX + volunteer_id}, session=session)
