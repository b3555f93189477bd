"""The people whose names are left off shared lists, as published by the activities service."""

from typing import TypedDict

from shared.replicas.replica import TypedReplica
from shared.storage.mongo import Db

COLLECTION = "left_off_names"
LIST_ID = "left_off_names"


class LeftOffList(TypedDict):
    volunteer_ids: list[str]


class LeftOffNames(TypedReplica[LeftOffList]):
    """The one document that holds the last published list."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "list_id", ("volunteer_ids",))

    def ids(self) -> frozenset[str]:
        stored = self.get(LIST_ID)
        return frozenset(stored["volunteer_ids"] if stored else ())
