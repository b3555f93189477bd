"""The ``remembered_names`` collection: the volunteer whom an office means by a written name."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import TypedDict, cast

from pymongo import IndexModel, ReplaceOne
from pymongo.client_session import ClientSession

from shared.ids import id_from
from shared.people.shared_text import name_start
from shared.storage.mongo import Db

COLLECTION = "remembered_names"
INDEXES = {COLLECTION: [IndexModel("volunteer_id"), IndexModel("name_start")]}


class RememberedName(TypedDict):
    _id: str  # derived from the office and the written name's key
    organisation_id: str
    name: str
    name_start: str  # the index key by which a shared text finds the name
    volunteer_id: str
    at: datetime


class RememberedNames:
    """Repository of the answers. An office has at most one for each key."""

    def __init__(self, database: Db) -> None:
        self.rows = database[COLLECTION]

    def find(
        self, organisation_ids: Sequence[str], keys: Collection[str]
    ) -> dict[str, list[RememberedName]]:
        """Return these offices' answers for each of the keys."""
        keys_by_id = _keys_by_id(organisation_ids, keys)
        found: dict[str, list[RememberedName]] = {key: [] for key in keys}
        if keys_by_id:
            for row in self.rows.find({"_id": {"$in": [*keys_by_id]}}):
                found[keys_by_id[row["_id"]]].append(cast(RememberedName, row))
        return found

    def save(
        self, organisation_id: str, answers: Sequence[tuple[str, str, str]], at: datetime
    ) -> None:
        """Store answers, each of which is a key, the written name and the volunteer's id."""
        rows = [
            RememberedName(
                _id=id_from(organisation_id, key),
                organisation_id=organisation_id,
                name=name,
                name_start=name_start(name),
                volunteer_id=volunteer_id,
                at=at,
            )
            for key, name, volunteer_id in answers
        ]
        if writes := [ReplaceOne({"_id": row["_id"]}, dict(row), upsert=True) for row in rows]:
            self.rows.bulk_write(writes)

    def delete(self, organisation_ids: Sequence[str], keys: Collection[str]) -> None:
        self.rows.delete_many({"_id": {"$in": [*_keys_by_id(organisation_ids, keys)]}})

    def lock_names(self, session: ClientSession) -> None:
        """Make transactions that register people by name run one after the other."""
        # Concurrent transactions conflict on this document, which is never committed.
        self.rows.insert_one({"_id": "lock"}, session=session)
        self.rows.delete_one({"_id": "lock"}, session=session)


def _keys_by_id(organisation_ids: Sequence[str], keys: Collection[str]) -> dict[str, str]:
    return {id_from(office_id, key): key for office_id in organisation_ids for key in keys}
