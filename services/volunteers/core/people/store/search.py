"""Sort, page and count the results of a directory search, with the index that suits it.

conditions.py builds the query.
"""

from dataclasses import dataclass, replace
from typing import NamedTuple

from pymongo.collection import Collection

from services.volunteers.core.people.domain.search import Period, Search
from services.volunteers.core.people.store.conditions import build_query, listed, minutes_field
from services.volunteers.core.people.store.indexes import SCOPE_KEYS, SCOPED_INDEXES, UNLISTED
from shared.contracts.volunteer_background import BACKGROUND_NAMES
from shared.storage import paging
from shared.storage.mongo import Document

ROW_FIELDS = (
    "number",
    "name",
    "sex",
    "birth_date",
    "by_name_only",
    "from_list",
    "entry_confirmed",
    "adult",
    "stated_age",
    "guardian",
    "guardian_links",
    "phone",
    "status",
    "organisation_id",
    "organisation_path",
    "team_ids",
    "skills",
    "qualifications",
    "qualification_expiry",
    "expiry_periods",
    "earned",
    "availability",
    *BACKGROUND_NAMES,
    "merged_ids",
    "service.minutes",
    "service.last",
)


class SortOrder(NamedTuple):
    field: str
    direction: int  # 1 ascending, -1 descending


SORTS = {
    "name": SortOrder("sort_name", 1),
    "newest": SortOrder("created_at", -1),
    "most_hours": SortOrder("service.minutes", -1),
    "fewest_hours": SortOrder("service.minutes", 1),
    "recent_service": SortOrder("service.last", -1),
    "oldest_service": SortOrder("service.last", 1),
}


@dataclass(frozen=True, slots=True)
class IndexedSearch:
    """A search over all time, a calendar month or a year. See date_ranges.py for other periods."""

    people: Collection[Document]
    filters: Search

    def page(self) -> list[Document]:
        return find_page(self.people, self.filters)

    def count(self, limit: int | None = None) -> int:
        return count_matches(self.people, self.filters, limit)

    def query(self) -> Document:
        return build_query(self.people, self.filters)


def find_page(people: Collection[Document], filters: Search) -> list[Document]:
    """Return a page and one more row, each with its sort ``key``. Raises CursorInvalid."""
    if filters.sort == "most_hours" and filters.period and not filters.min_minutes:
        rows = find_page(people, replace(filters, min_minutes=1))  # these come first, from an index
        if len(rows) > filters.limit:
            return rows
    field, direction = SORTS[filters.sort]
    period = filters.period if field == "service.minutes" else None
    query = build_query(people, filters, by_path=period is not None)
    stages: list[Document] = [{"$match": query | listed(filters)}]
    # Sort by a stored field where an index has it, and otherwise by a computed ``key``.
    if period and filters.min_minutes:
        field = minutes_field(period)
    elif period:
        field = "key"
        stages.append({"$project": {field: _period_minutes(period)}})
    elif filters.q:  # otherwise the planner also tries reading everyone in the order of the sort
        stages.append({"$project": {"key": f"${field}"}})
        field = "key"
    order = order_by(field, direction)
    if position := order.position(filters.cursor):
        stages.append({"$match": order.after(position)})
    stages += [{"$sort": dict(order.sort)}, {"$limit": filters.limit + 1}]
    if field == "key":  # only the keys were sorted, so load the page's records
        lookup = {"from": people.name, "localField": "_id", "foreignField": "_id", "as": "person"}
        merged = {"$mergeObjects": [{"$first": "$person"}, {"key": "$key"}]}
        stages += [{"$lookup": lookup}, {"$replaceWith": merged}]
    projection: Document = {**dict.fromkeys(ROW_FIELDS, 1), "key": f"${field}"}
    if filters.period:
        projection["period_minutes"] = _period_minutes(filters.period)
    return list(people.aggregate([*stages, {"$project": projection}], **_search_hint(query)))


def count_matches(people: Collection[Document], filters: Search, limit: int | None = None) -> int:
    """Count the matches. Exclusions are subtracted, so that each count can use an index alone."""
    if limit is None and filters.period and filters.max_minutes is not None:
        unbounded = replace(filters, max_minutes=None)
        above = replace(unbounded, min_minutes=max(filters.min_minutes, filters.max_minutes + 1))
        return count_matches(people, unbounded) - count_matches(people, above)
    by_path = filters.skills or filters.available or (filters.period and filters.min_minutes)
    query = build_query(people, filters, by_path=bool(by_path))
    may_be_unlisted = filters.status in (None, "left")
    if limit is not None:
        return people.count_documents(query | listed(filters), limit=limit)
    if filters.number:
        return people.count_documents(query | listed(filters))
    unlisted = people.count_documents(query | UNLISTED, hint="unlisted") if may_be_unlisted else 0
    return people.count_documents(query, **_covering_hint(query)) - unlisted


def fields_beyond_scope(query: Document) -> set[str]:
    """Return the fields by which a ``by_path`` query filters, besides status and organisation."""
    return {field for condition in query["$and"] for field in condition} - set(SCOPE_KEYS)


def _covering_hint(query: Document) -> Document:
    """Name the index that holds all the query's fields; the planner often prefers another."""
    fields = fields_beyond_scope(query)
    indexes = ["period_hours" if name.startswith("service.periods.") else name for name in fields]
    is_covered = indexes in (["period_hours"], ["skills"], ["availability"])
    return {"hint": indexes[0]} if is_covered else _search_hint(query)


def _search_hint(query: Document) -> Document:
    """Name the index for a name or phone, so that the planner tries no others on the subtree."""
    fields = fields_beyond_scope(query) & {"name_pieces", "phone_reversed"}
    return {"hint": SCOPED_INDEXES[min(fields)]} if fields else {}


def _period_minutes(period: Period) -> Document:
    return {"$ifNull": [f"${minutes_field(period)}", 0]}


def order_by(field: str, direction: int) -> paging.Keyset:
    """Declare the order of a search. People without service have no key, which sorts lowest."""
    nullable = ("service.minutes", "service.last", "key")
    return paging.Keyset(direction, {field: paging.unchecked, "_id": paging.unchecked}, nullable)
