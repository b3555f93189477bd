"""The ``remembered_names`` collection: the volunteer whom an office means by a written name."""

from collections.abc import Sequence
from datetime import datetime
from typing import TypedDict, cast

from pymongo import IndexModel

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

    def find(self, organisation_ids: Sequence[str], key: str) -> list[RememberedName]:
        query = {"_id": {"$in": _ids(organisation_ids, key)}}
        return cast(list[RememberedName], list(self.rows.find(query)))

    def save(
        self, organisation_id: str, key: str, name: str, volunteer_id: str, at: datetime
    ) -> None:
        row = RememberedName(
            _id=id_from(organisation_id, key),
            organisation_id=organisation_id,
            name=name,
            name_start=name_start(name),
            volunteer_id=volunteer_id,
            at=at,
        )
        self.rows.replace_one({"_id": row["_id"]}, row, upsert=True)

    def delete(self, organisation_ids: Sequence[str], key: str) -> None:
        self.rows.delete_many({"_id": {"$in": _ids(organisation_ids, key)}})


def _ids(organisation_ids: Sequence[str], key: str) -> list[str]:
    return [id_from(organisation_id, key) for organisation_id in organisation_ids]
