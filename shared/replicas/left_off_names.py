"""The people whose names are left off shared lists, as published by the activities service."""

from collections.abc import Callable, Iterable, Mapping
from typing import TypedDict

from shared.people.profiles import merged_profile_ids
from shared.replicas.replica import TypedReplica
from shared.storage.mongo import Db, Document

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

    def load_people(
        self, get_many: Callable[[Iterable[str]], Mapping[str, Document]]
    ) -> Mapping[str, Document]:
        """Return by id their profiles and those merged with them, from a replica of people."""
        ids = self.ids()
        if not ids:
            return {}
        return get_many({key for row in get_many(ids).values() for key in merged_profile_ids(row)})
