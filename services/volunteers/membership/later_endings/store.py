"""The endings that wait to be carried out: the documents "later_ending.<id>" of ``bus_seen``."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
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


def find_lost_teams(database: Db, later: Iterable[Document]) -> dict[str, list[str]]:
    """Return, by volunteer id, the restored teams that she no longer leads among these later."""
    leader_ids = {
        row["_id"]: row["leader_ids"] if row["status"] == "active" else [] for row in later
    }
    lost = defaultdict(list)
    for team in database["teams"].find({"status": "active"}, ["leader_ids"]):
        restored_ids: list[str] = team["leader_ids"]
        for key in set(restored_ids).difference(leader_ids.get(team["_id"], restored_ids)):
            lost[key].append(team["_id"])
    return lost


def compare(
    database: Db,
    later: Iterable[Document],
    erasures: Mapping[str, Erasure],
    lost_teams: Mapping[str, Sequence[str]],
) -> None:
    """Store the endings of these later records, and withhold each password until its job has run.

    ``erasures`` are the later ones, by volunteer id.
    """
    later_by_id = {row["_id"]: cast(Volunteer, row) for row in later}
    endings = []
    withheld = []
    for row in database[people.COLLECTION].find({"_id": {"$in": list(later_by_id)}}):
        key = row["_id"]
        team_ids = list(lost_teams.get(key, ()))
        if ending := find_ending(
            cast(Volunteer, row), later_by_id[key], erasures.get(key), team_ids
        ):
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
