"""Directory filters and sort orders, and their translation into queries on ``people``.

Terms used here:

- An *ability* is a skill or a qualification. A qualification is *attested* by a coordinator
  (``qualifications``) or *earned* in a course (``earned``).
- A *survivor* is a profile into which a duplicate was merged. A search for the duplicate's name,
  phone or number finds the survivor.
- ``by_path`` limits a query to a subtree by ``organisation_path`` instead of ``ancestors``. The
  result is the same, but other indexes can serve it.

Birth and service dates are ISO texts, which may be only a month or year. So "last served before
2026-05-20" must exclude "2026" and "2026-05", although both sort before that day.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta

from bson import Regex
from pymongo import IndexModel
from pymongo.collection import Collection

from services.volunteers.organisations.store.queries import starts_with, within
from services.volunteers.people.domain.attributes import lower_bound, period_key
from services.volunteers.people.domain.documents import UNVERIFIED
from services.volunteers.people.domain.search import EXPIRING_DAYS, Period
from services.volunteers.records.domain.formats import normalise_query
from services.volunteers.records.store.spelling import given_name_piece
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.parsing.keywords import Keywords
from shared.replicas.merges import MERGED_INDEX
from shared.storage import paging
from shared.storage.mongo import Document
from shared.storage.names import normalise_name
from shared.storage.subtrees import in_subtrees

# Staff helped to set the password, and nobody has confirmed the account's owner in person yet.
PROVISIONAL = {"provisional_by": {"$type": "string"}}
# An upgrade ended the password that a reset code had set on a listed record.
_WRONGLY_OPENED = {"unconfirmed.step": "opened"}
UNLISTED = {"$or": [{"merged_into": {"$type": "string"}}, {"erased_at": {"$type": "date"}}]}
"""Records that no longer stand for a person of their own. Their status is "left"."""
_HAS_DUPLICATES = {"merged_ids": {"$type": "string"}}
_HAS_EARNED = {"earned.name": {"$exists": True}}
# An index can hold only one array, so these are scoped by path instead of by ``ancestors``.
_SCOPE_KEYS = ("status", "organisation_path")
BY_NAME = ("sort_name", "_id")
INDEXES = [
    IndexModel(["ancestors", "service.minutes", "_id"], name="hours"),
    IndexModel(["ancestors", "service.last", "_id", "status", "created_at"], name="last_service"),
    IndexModel(["ancestors", "birth_date", "status"], name="age"),
    IndexModel(["service.periods.$**", "_id", *_SCOPE_KEYS], name="period_hours"),
    IndexModel(["service.last", *_SCOPE_KEYS, "_id", "service_days"], name="service_days"),
    IndexModel(["skills", *_SCOPE_KEYS], name="skills"),
    IndexModel(["availability", *_SCOPE_KEYS], name="availability"),
    # A prefix is a range, so the path comes first: other subtrees' names are then never read.
    # The names are those of earlier releases' indexes, which these replace.
    IndexModel(["organisation_path", "name_pieces", *BY_NAME], name="name_pieces_1"),
    IndexModel(["organisation_path", "phone_reversed"], name="phone_tail"),
    # For the top organisation, which would otherwise look into each one below it.
    IndexModel(["name_pieces", *BY_NAME], name="all_names"),
    IndexModel(["phone_reversed", *BY_NAME], name="all_phones"),
    IndexModel(["qualifications", "organisation_path"], name="qualifications_1"),
    IndexModel(["earned.name", "earned.until"]),
    IndexModel(
        ["organisation_path", "earned.name"], name="earned", partialFilterExpression=_HAS_EARNED
    ),
    IndexModel(
        ["organisation_path", "_id"], name="survivors", partialFilterExpression=_HAS_DUPLICATES
    ),
    IndexModel("qualification_expiry.until", sparse=True),
    IndexModel("erased_at", name="unlisted", partialFilterExpression=UNLISTED),
    MERGED_INDEX,
]
SCOPED_INDEXES = {
    "name_pieces": "name_pieces_1",
    "phone_reversed": "phone_tail",
    "skills": "skills",
    "qualifications": "qualifications_1",
    "earned.name": "earned",
    "number": "number",
}
"""For each searched field, the index that finds it without reading other subtrees."""
ROW_FIELDS = (
    "number",
    "name",
    "sex",
    "birth_date",
    "by_name_only",
    *("from_list", "entry_confirmed", "adult", "stated_age", "guardian", "guardian_links"),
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
    "service.minutes",
    "service.last",
)
SORTS = {
    "name": ("sort_name", 1),
    "newest": ("created_at", -1),
    "most_hours": ("service.minutes", -1),
    "fewest_hours": ("service.minutes", 1),
    "recent_service": ("service.last", -1),
    "oldest_service": ("service.last", 1),
}


@dataclass(frozen=True, slots=True)
class MemberTotals:
    members: int
    minutes: int  # all their service, with the team or not


@dataclass(frozen=True, slots=True)
class QualificationFilter:
    name: str | None  # None matches any
    validity: str  # "valid", "expiring" (within EXPIRING_DAYS) or "expired"
    today: date


@dataclass(frozen=True, slots=True)
class FreeFilter:
    """Matches those who are not busy, and who stated either this time or no availability at all."""

    slot: str  # a weekly slot, or a weekday for any of its slots
    busy_ids: Sequence[str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Search:
    """Volunteer search filters. ``paths`` are the subtrees that the caller may see."""

    paths: Sequence[str]
    organisation_path: str | None = None
    q: str | None = None  # part of a name, its pinyin or its initials
    phone_tail: str | None = None
    number: str | None = None
    status: str | None = None
    team_id: str | None = None
    unverified: bool = False  # has a placeholder instead of an ID document
    incomplete: bool = False  # also was entered or imported by name only
    unconfirmed_entry: bool = False  # with ``incomplete``: entered on site by an organiser
    age_unknown: bool = False  # no birth date, guardian or statement of adulthood
    provisional: bool = False
    # The people whose permissions are on hold until staff confirm them, as after a password reset.
    closed_power_ids: Sequence[str] = ()  # ``provisional`` matches these volunteers too
    sort: str = "name"
    cursor: str | None = None
    limit: int = 50
    volunteer_ids: Sequence[str] = ()
    skills: Sequence[str] = ()  # each must be part of a skill
    abilities_on: date | None = None
    """With a day, ``skills`` also match the qualifications valid then, and ``q`` matches both."""
    ability_names: Sequence[str] = ()
    """Stored names in the example data whose English translation matches ``q``."""
    qualification: QualificationFilter | None = None
    available: str | None = None  # a weekly slot, or a weekday for any of its slots
    free: FreeFilter | None = None
    born_after: date | None = None
    born_until: date | None = None
    period: Period | None = None  # applies to the minutes and to sorting by hours
    min_minutes: int = 0
    max_minutes: int | None = None
    last_service_from: str | None = None
    last_service_before: str | None = None
    inactive_since: datetime | None = None  # local midnight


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
    if period and filters.min_minutes:
        field = _minutes_field(period)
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
    if field == "key":  # only the keys were sorted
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


def listed(filters: Search) -> Document:
    """Exclude UNLISTED records, except that a deleted account can be found by its number."""
    return {"merged_into": None} if filters.number else {"$nor": [UNLISTED]}


def fields_beyond_scope(query: Document) -> set[str]:
    """Return the fields by which a ``by_path`` query filters, besides status and organisation."""
    return {field for condition in query["$and"] for field in condition} - set(_SCOPE_KEYS)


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


def build_query(
    people: Collection[Document], filters: Search, *, by_path: bool = False
) -> Document:
    """Build the query, which does not exclude UNLISTED records."""
    conditions = [
        *_scope_conditions(filters, by_path=by_path or bool(filters.q or filters.phone_tail)),
        *_identity_conditions(people, filters),
        *_profile_conditions(filters),
        *_service_conditions(filters),
        *(_skill_condition(people, term, filters) for term in filters.skills),
    ]
    return {"$and": conditions}


def _skill_condition(people: Collection[Document], term: str, filters: Search) -> Document:
    """Match the abilities whose names contain ``term``, or nobody if there are none."""
    matches = _ability_conditions(people, lambda name: term.casefold() in name.casefold(), filters)
    return {"$or": matches} if matches[1:] else next(iter(matches), {"skills": {"$in": []}})


def _ability_conditions(
    people: Collection[Document],
    is_match: Callable[[str], bool],
    filters: Search,
) -> list[Document]:
    """Return a condition for the matching skills, and one for each valid qualification."""
    skills = [name for name in people.distinct("skills") if name and is_match(name)]
    conditions: list[Document] = [{"skills": {"$in": skills}}] if skills else []
    if day := filters.abilities_on:
        earned = people.distinct("earned.name")
        names = {name for name in (*people.distinct("qualifications"), *earned) if name}
        conditions += [
            _qualification_condition(QualificationFilter(name, "valid", day))
            for name in sorted(filter(is_match, names))
        ]
    return conditions


def _scope_conditions(filters: Search, *, by_path: bool) -> Iterator[Document]:
    """Intersect the caller's subtrees with the chosen organisation."""
    paths = filters.paths
    chosen = filters.organisation_path
    if chosen:
        below = [path for path in paths if path.startswith(chosen)]
        paths = [chosen] if chosen.startswith(tuple(paths)) else below
    yield in_subtrees("organisation_path", paths) if by_path else within(paths)


def _identity_conditions(people: Collection[Document], filters: Search) -> Iterator[Document]:
    if filters.q:
        by_ability = abilities_named(people, filters.q, filters)
        yield _widen(people, name_condition(filters.q), filters.paths, by_ability)
    if filters.phone_tail:
        yield _widen(people, phone_condition(filters.phone_tail), filters.paths)
    if filters.number is not None:
        yield _widen(people, {"number": filters.number}, filters.paths)
    if filters.unverified:
        yield {"identity.kind": UNVERIFIED}
    if filters.incomplete:
        yield {"identity.kind": UNVERIFIED, "by_name_only": True}
    if filters.unconfirmed_entry:
        yield {"from_list": {"$ne": True}, "entry_confirmed": None}
    if filters.age_unknown:
        yield {"birth_date": "", "adult": None, "guardian": None}
        yield {"guardian_links.0": {"$exists": False}, "stated_age": None}
    if filters.provisional:
        has_closed_powers = {"_id": {"$in": list(filters.closed_power_ids)}}
        yield {"$or": [PROVISIONAL, _WRONGLY_OPENED, has_closed_powers]}
    if filters.volunteer_ids:
        yield {"_id": {"$in": list(filters.volunteer_ids)}}
    exact = {"status": filters.status, "team_ids": filters.team_id}
    yield from ({key: value} for key, value in exact.items() if value is not None)


def abilities_named(people: Collection[Document], q: str, filters: Search) -> list[Document]:
    """Return the conditions for the abilities that ``q`` names; none without ``abilities_on``.

    A match starts at the start of a word, so that the surname "lin" does not find "cycling".
    """
    keywords = Keywords(q)
    day = filters.abilities_on
    names = filters.ability_names
    if day is None or not keywords.is_specific:
        return []
    return _ability_conditions(
        people,
        lambda name: name in names or keywords.is_phrase_in(name),
        filters,
    )


def _widen(
    people: Collection[Document],
    condition: Document,
    paths: Sequence[str],
    alternatives: Sequence[Document] = (),
) -> Document:
    """Widen a condition to ``alternatives``, and to those whose merged duplicate matches it.

    Each part is looked up by itself: given an ``$or``, the planner often reads the whole subtree.
    """
    scope = in_subtrees("organisation_path", paths)
    ids = survivor_ids(people, condition, scope)
    if not (ids or alternatives):
        return condition
    for alternative in (condition, *alternatives):
        for part in alternative.get("$or", [alternative]):
            # Each part must test one field of SCOPED_INDEXES. Repeating ``alternative`` keeps its
            # other conditions, such as a qualification's validity.
            [field] = part
            query = {"$and": [scope, part, alternative]}
            ids.update(
                row["_id"] for row in people.find(query, ["_id"], hint=SCOPED_INDEXES[field])
            )
    return {"_id": {"$in": sorted(ids)}}


def survivor_ids(people: Collection[Document], condition: Document, scope: Document) -> set[str]:
    """Return the profiles that match only through a duplicate that was merged into them."""
    unmatched = {**scope, **_HAS_DUPLICATES, "$nor": [condition]}
    survivors = people.find(unmatched, ["merged_ids"], hint="survivors")
    if not (ids := [key for row in survivors for key in row["merged_ids"]]):
        return set()
    rows = people.find({"_id": {"$in": ids}, **condition}, ["merged_into"], hint="_id_")
    return {row["merged_into"] for row in rows if row.get("merged_into")}


def phone_condition(tail: str) -> Document:
    return {"phone_reversed": starts_with(tail[::-1])}


def name_condition(q: str) -> Document:
    """Build the name condition. Digits are dropped, so an ID number never reaches the database."""
    term = normalise_query(q)
    prefixes = filter(None, dict.fromkeys((term, normalise_name(term))))
    starts = [Regex(f"^{re.escape(prefix)}") for prefix in prefixes]
    given = [given_name_piece(normalise_name(term))] if normalise_name(term).isascii() else []
    return {"name_pieces": {"$in": [*starts, *given]}}


def _profile_conditions(filters: Search) -> Iterator[Document]:
    if filters.qualification:
        yield _qualification_condition(filters.qualification)
    if filters.available:
        yield {"availability": {"$in": _list_slots(filters.available)}}
    if filters.free:
        yield {"availability": {"$in": [*_list_slots(filters.free.slot), None, []]}}
        yield {"_id": {"$nin": list(filters.free.busy_ids)}}
    if filters.born_after:
        yield {"birth_date": {"$gt": filters.born_after.isoformat()}}
    if filters.born_until:
        # A birth month or year matches only if all of it does, and an unknown one never.
        next_day = (filters.born_until + timedelta(days=1)).isoformat()
        yield {"birth_date": {"$gt": "", "$lt": next_day, "$nin": [next_day[:4], next_day[:7]]}}


def _list_slots(slot_or_weekday: str) -> list[str]:
    return [slot for slot in WEEKLY_SLOTS if slot.startswith(slot_or_weekday)]


def _qualification_condition(query: QualificationFilter) -> Document:
    """Match by the longest validity, so that a renewed qualification is not listed as expired."""
    name = query.name or {"$gt": ""}  # any name
    names = _names_valid_on(query.today)
    candidates: list[Document] = [{"qualifications": name}, {"earned.name": name}]
    # The others end within a period: they are valid on ``first``, but no longer on ``end``.
    if query.validity != "valid":
        horizon = query.today + timedelta(days=EXPIRING_DAYS + 1)
        first, end = (
            (query.today, horizon) if query.validity == "expiring" else (date.min, query.today)
        )
        names = {"$setDifference": [_names_valid_on(first), _names_valid_on(end)]}
        entry = {"name": name, "until": {"$gte": first.isoformat(), "$lt": end.isoformat()}}
        candidates = [
            {field: {"$elemMatch": entry}} for field in ("qualification_expiry", "earned")
        ]
    return {
        "$or": candidates,
        "$expr": {"$in": [{"$literal": name}, names]} if query.name else {"$ne": [names, []]},
    }


def _names_valid_on(day: date) -> Document:
    """Build an expression for the names of the qualifications that have not expired by ``day``."""

    def names(field: str, operator: str) -> Document:
        # "9" sorts after every real date, so an entry without ``until`` never expires.
        condition = {operator: [{"$ifNull": ["$$this.until", "9"]}, day.isoformat()]}
        entries = {"$filter": {"input": {"$ifNull": [field, []]}, "cond": condition}}
        return {"$map": {"input": entries, "in": "$$this.name"}}

    attested = {"$setDifference": ["$qualifications", names("$qualification_expiry", "$lt")]}
    return {"$concatArrays": [attested, names("$earned", "$gte")]}


def _service_conditions(filters: Search) -> Iterator[Document]:
    if filters.min_minutes:
        yield _has_minutes(filters.min_minutes, filters.period)
    if filters.max_minutes is not None:
        yield {"$nor": [_has_minutes(filters.max_minutes + 1, filters.period)]}
    if filters.last_service_from:
        yield {"service.last": {"$gte": lower_bound(filters.last_service_from)}}
    if filters.last_service_before:
        yield _last_served_before(filters.last_service_before)
    if since := filters.inactive_since:
        # Every text is >= "", so the negation matches a missing or null date.
        never_served = {"service.last": {"$not": {"$gte": ""}}, "created_at": {"$lt": since}}
        yield {"$or": [_last_served_before(since.date().isoformat()), never_served]}


def _last_served_before(day: str) -> Document:
    """Leave out service known only by a month or year that includes ``day``."""
    return {"service.last": {"$lt": day, "$nin": [day[:4], day[:7]]}}


def _has_minutes(minimum: int, period: Period | None) -> Document:
    return {_minutes_field(period): {"$gte": minimum}}


def _minutes_field(period: Period | None) -> str:
    if period is None:
        return "service.minutes"
    if not (key := period_key(*period)):
        raise ValueError("only calendar months and years have a stored total")
    return f"service.periods.{key}"


def _period_minutes(period: Period) -> Document:
    return {"$ifNull": [f"${_minutes_field(period)}", 0]}


def order_by(field: str, direction: int) -> paging.Keyset:
    """Declare the order of a search. People without service have no key, which sorts lowest."""
    nullable = ("service.minutes", "service.last", "key")
    return paging.Keyset(direction, {field: paging.unchecked, "_id": paging.unchecked}, nullable)
