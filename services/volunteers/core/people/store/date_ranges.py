"""Directory searches over a date range that is not one calendar month or year.

No stored total answers these. MongoDB would load every volunteer's record to add up their days, so
the days are read from an index instead and added up here, once for both the page and the count.

The days are in ``service_days``, a text of dates and minutes: "2026-05-20 90,2026-06-02 60" gives
90 minutes for the range from 15 to 31 May.

With a minimum of minutes, the results are the ``_matches``. Without one, people who did not serve
match too, so the results are all who pass the other filters except ``_too_many``.
"""

from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property
from heapq import nlargest, nsmallest
from itertools import chain, islice

from pymongo.collection import Collection

from services.volunteers.core.people.domain.attributes import lower_bound, period_key, range_total
from services.volunteers.core.people.domain.search import Period, Search
from services.volunteers.core.people.store import search
from services.volunteers.core.people.store.conditions import build_query, listed
from services.volunteers.core.people.store.indexes import UNLISTED
from shared.storage import paging
from shared.storage.mongo import Document

_MAX_IDS_IN_QUERY = 2_000  # more matches are found sooner by walking the sort index
_BATCH_SIZE = 500


class DateRangeSearch:
    """A search with the same interface as ``search.IndexedSearch``."""

    def __init__(self, people: Collection[Document], filters: Search, period: Period) -> None:
        self._people = people
        self._filters = filters
        self._other_filters = replace(
            filters, period=None, min_minutes=0, max_minutes=None, cursor=None
        )
        self._total = range_total(*period)
        # 2025-01-01 becomes "2025", so that service dated only by that year or month is included.
        self._first = lower_bound(period.first.isoformat())

    def page(self) -> list[Document]:
        """Return a page and one more row, each with its sort ``key``. Raises CursorInvalid."""
        field, direction = search.SORTS[self._filters.sort]
        by_minutes = field == "service.minutes"
        ordered = self._by_minutes(direction) if by_minutes else self._by_field(field, direction)
        keys = dict(islice(ordered, self._filters.limit + 1))
        rows = self._people.find({"_id": {"$in": list(keys)}}, [*search.ROW_FIELDS, "service_days"])
        by_id = {row["_id"]: row for row in rows}
        for row in by_id.values():
            row["period_minutes"] = self._total(row.pop("service_days", ""))
        return [by_id[person] | {"key": key} for person, key in keys.items() if person in by_id]

    def count(self, limit: int | None = None) -> int:
        if self._filters.min_minutes:
            total = len(self._matches)
        else:
            total = search.count_matches(self._people, self._other_filters) - len(self._too_many)
        return total if limit is None else min(total, limit)

    def query(self) -> Document:
        ids = (
            {"$in": list(self._matches)}
            if self._filters.min_minutes
            else {"$nin": list(self._too_many)}
        )
        return self._other_query | {"_id": ids}

    @cached_property
    def _other_query(self) -> Document:
        return build_query(self._people, self._other_filters)

    @cached_property
    def _unlisted(self) -> set[str]:
        """The ids of the merged and deleted profiles, which results leave out."""
        query = UNLISTED | {"$nor": [listed(self._filters)]}
        return {row["_id"] for row in self._people.find(query, ["_id"], hint="unlisted")}

    @cached_property
    def _minutes(self) -> dict[str, int]:
        """The minutes of everyone who served in the range and matches the other filters."""
        query = build_query(self._people, self._other_filters, by_path=True)
        # ``service.last`` is the latest date of service. The index holds it with the days, status
        # and path, so it is forced only if no other field is filtered.
        hint = None if search.fields_beyond_scope(query) else "service_days"
        query["service.last"] = {"$gte": self._first}
        total = self._total
        unlisted = self._unlisted
        return {
            row["_id"]: minutes
            for row in self._people.find(query, ["service_days"], hint=hint)
            if (minutes := total(row["service_days"])) and row["_id"] not in unlisted
        }

    @cached_property
    def _too_many(self) -> set[str]:
        """The ids of the people who served more than the maximum in the range."""
        if (maximum := self._filters.max_minutes) is None:
            return set()
        return {person for person, minutes in self._minutes.items() if minutes > maximum}

    @cached_property
    def _matches(self) -> dict[str, int]:
        """The minutes of the people who served in the range and match every filter."""
        minimum = self._filters.min_minutes
        excluded = self._too_many
        if minimum <= 1 and not excluded:
            return self._minutes
        return {
            person: minutes
            for person, minutes in self._minutes.items()
            if minutes >= minimum and person not in excluded
        }

    def _by_field(self, field: str, direction: int) -> Iterator[tuple[str, object]]:
        """Yield the id and sort key of each match after the cursor."""
        must_have_served = self._filters.min_minutes > 0
        query = self._other_query
        if must_have_served and len(self._matches) <= _MAX_IDS_IN_QUERY:
            query = {"_id": {"$in": list(self._matches)}}
        order = search.order_by(field, direction)
        query = order.after(order.position(self._filters.cursor), query)
        for person, key in self._walk(query, field, direction):
            if person in self._matches if must_have_served else person not in self._too_many:
                yield person, key

    def _by_minutes(self, direction: int) -> Iterator[tuple[str, object]]:
        """Return the ids and minutes of at least a page of matches after the cursor.

        People who served are ranked in memory. Those with no minutes in the range are read from the
        database in id order, and come first in an ascending sort and last otherwise.
        """
        ascending = direction == 1
        query = self._other_query
        pairs: Iterator[tuple[int, str]] = zip(self._matches.values(), self._matches, strict=True)
        with_zeros = not self._filters.min_minutes
        order = paging.Keyset(direction, {"key": paging.checked(int), "_id": paging.checked(str)})
        if position := order.position(self._filters.cursor):
            last = (position["key"], position["_id"])
            pairs = (pair for pair in pairs if (pair > last if ascending else pair < last))
            if not position["key"]:  # the cursor is among the people with no minutes
                query = paging.Keyset(direction, {"_id": str}).after(position, query)
            elif ascending:  # the cursor has passed them all
                with_zeros = False
        ranked = (nsmallest if ascending else nlargest)(self._filters.limit + 1, pairs)
        served = [(person, minutes) for minutes, person in ranked]
        everyone = self._walk(query, "_id", direction) if with_zeros else ()
        zeros = ((person, 0) for person, _ in everyone if person not in self._minutes)
        return chain(zeros, served) if ascending else chain(served, zeros)

    def _walk(self, query: Document, field: str, direction: int) -> Iterator[tuple[str, object]]:
        """Yield the id and ``field`` of the listed people who match ``query``, in that order."""
        with self._people.find(query, {"key": f"${field}"}, batch_size=_BATCH_SIZE) as rows:
            for row in rows.sort({field: direction, "_id": direction}):
                if row["_id"] not in self._unlisted:
                    yield row["_id"], row.get("key")


def prepare_search(
    people: Collection[Document], filters: Search
) -> DateRangeSearch | search.IndexedSearch:
    """Choose how to run a search."""
    if filters.period and not period_key(*filters.period):
        return DateRangeSearch(people, filters, filters.period)
    return search.IndexedSearch(people, filters)
