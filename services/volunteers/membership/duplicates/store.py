"""Find the volunteers whose names sound alike, as candidates for merging."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from operator import itemgetter
from typing import cast

from pymongo.collection import Collection

from services.volunteers.core.organisations.store.queries import within
from services.volunteers.core.people.store.people import People
from services.volunteers.core.records.domain.types import Volunteer
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Document

_FIELDS = (
    *("name", "sort_name", "sex", "birth_date", "phone", "status", "organisation_path"),
    *("identity.kind", "by_name_only", "from_list", "not_duplicates"),
)


def iter_namesakes(people: People, paths: Sequence[str]) -> Iterator[list[Volunteer]]:
    """Yield the unmerged records in these subtrees, grouped by pinyin, with only some fields.

    The names are counted in the index, so the records of people with unique names are not read.
    """
    scope = within(paths)
    repeated = aggregate_in_memory(
        cast(Collection[Document], people.collection),
        [
            {"$match": scope},
            {"$group": {"_id": "$sort_name", "count": {"$sum": 1}}},
            {"$match": {"count": {"$gt": 1}}},
        ],
    )
    names = [row["_id"] for row in repeated]
    query = {**scope, "sort_name": {"$in": names}, "merged_into": None, "closed": None}
    rows = people.collection.find(query, _FIELDS, batch_size=5_000, allow_disk_use=True)
    for _, group in groupby(rows.sort([("sort_name", 1), ("_id", 1)]), itemgetter("sort_name")):
        yield list(group)
