"""Directory filters and sort orders, and their translation into queries on ``people``."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from pymongo import IndexModel

from services.volunteers.domain.directory import EXPIRING_DAYS, Period
from services.volunteers.domain.names import is_han, normalise_query
from services.volunteers.domain.organisations import split_path
from services.volunteers.domain.service_totals import period_keys
from services.volunteers.domain.unverified import UNVERIFIED
from services.volunteers.store.records import starts_with, within
from shared import paging
from shared.storage.mongo import Document
from shared.storage.names import normalise_name

PROVISIONAL = {"provisional_by": {"$type": "string"}}
UNLISTED = {
    "status": "left",
    "$or": [{"merged_into": {"$type": "string"}}, {"erased_at": {"$type": "date"}}],
}
"""Records that no longer stand for a person of their own."""
LEFT_INDEX = "left"
INDEXES = [
    IndexModel(["ancestors", "service.minutes", "_id"], name="hours"),
    IndexModel(["ancestors", "service.last", "_id", "status", "created_at"], name="last_service"),
    IndexModel(["ancestors", "birth_date", "status"], name="age"),
    IndexModel("ancestors", name=LEFT_INDEX, partialFilterExpression={"status": "left"}),
    IndexModel("skills"),
    IndexModel("qualifications"),
    IndexModel("earned.name"),
    IndexModel("availability", sparse=True),
]
_ROW_FIELDS = (
    "number",
    "name",
    "sex",
    "birth_date",
    "phone",
    "status",
    "organisation_id",
    "organisation_path",
    "team_ids",
    "skills",
    "qualifications",
    "qualification_expiry",
    "earned",
    "availability",
    "service.minutes",
    "service.last",
)
_SORTS = {
    "name": ("sort_name", 1),
    "newest": ("created_at", -1),
    "most_hours": ("service.minutes", -1),
    "fewest_hours": ("service.minutes", 1),
    "recent_service": ("service.last", -1),
    "oldest_service": ("service.last", 1),
}


@dataclass(frozen=True, slots=True)
class QualificationFilter:
    name: str | None  # None matches any
    validity: str  # one of VALIDITIES
    today: date


@dataclass(frozen=True, slots=True, kw_only=True)
class Search:
    """Volunteer search filters. ``paths`` are the subtrees that the caller may see."""

    paths: Sequence[str]
    organisation_path: str | None = None
    q: str | None = None
    phone_tail: str | None = None
    number: str | None = None
    status: str | None = None
    team_id: str | None = None
    unverified: bool = False
    provisional: bool = False
    sort: str = "name"
    cursor: str | None = None
    limit: int = 50
    volunteer_ids: Sequence[str] = ()
    skills: Sequence[str] = ()  # each must be part of a skill
    qualification: QualificationFilter | None = None
    available: str | None = None  # a weekly slot, or a weekday for any of its slots
    born_after: date | None = None
    born_until: date | None = None
    period: Period | None = None  # applies to the minutes and to sorting by hours
    min_minutes: int = 0
    max_minutes: int | None = None
    last_service_from: str | None = None
    last_service_before: str | None = None
    inactive_since: datetime | None = None  # local midnight


def build_conditions(filters: Search) -> list[Document]:
    """Build the query conditions. They do not exclude UNLISTED records."""
    return [
        *_identity_conditions(filters),
        *_profile_conditions(filters),
        *_service_conditions(filters),
    ]


def page_pipeline(filters: Search) -> list[Document]:
    """Build the aggregation for a page and one more row, each with its sort ``key``.

    Raises CursorInvalid.
    """
    field, direction = _SORTS[filters.sort]
    stages: list[Document] = [{"$match": {"$and": build_conditions(filters), "$nor": [UNLISTED]}}]
    if filters.period and field == "service.minutes":
        field = "key"
        stages.append({"$project": {field: _period_minutes(filters.period)}})
    if filters.cursor:
        stages.append({"$match": _after_cursor(filters.cursor, field, direction)})
    stages += [{"$sort": {field: direction, "_id": direction}}, {"$limit": filters.limit + 1}]
    if field == "key":  # only the keys were sorted
        lookup = {"from": "people", "localField": "_id", "foreignField": "_id", "as": "person"}
        merged = {"$mergeObjects": [{"$first": "$person"}, {"key": "$key"}]}
        stages += [{"$lookup": lookup}, {"$replaceWith": merged}]
    projection = dict.fromkeys(_row_fields(filters.period), 1)
    return [*stages, {"$project": {**projection, "key": f"${field}"}}]


def _row_fields(period: Period | None) -> list[str]:
    """Return the fields that a row of the directory needs."""
    keys = period_keys(*period) if period else ()
    return [*_ROW_FIELDS, *(f"service.periods.{key}" for key in keys)]


def _identity_conditions(filters: Search) -> Iterator[Document]:
    path = filters.organisation_path
    if path:
        yield {"ancestors": split_path(path)[-1]}
    if not (path and path.startswith(tuple(filters.paths))):  # two would need the documents
        yield within(filters.paths)
    if filters.q:
        yield _name_condition(filters.q)
    if filters.phone_tail:
        yield {"phone_reversed": starts_with(filters.phone_tail[::-1])}
    if filters.unverified:
        yield {"identity.kind": UNVERIFIED}
    if filters.provisional:
        yield PROVISIONAL
    if filters.volunteer_ids:
        yield {"_id": {"$in": list(filters.volunteer_ids)}}
    exact = {"number": filters.number, "status": filters.status, "team_ids": filters.team_id}
    yield from ({key: value} for key, value in exact.items() if value is not None)


def _name_condition(q: str) -> Document:
    """Build the name condition. Digits are dropped, so an ID number never reaches the database."""
    term = normalise_query(q)
    if not term:
        return {"_id": None}
    folded = normalise_name(term) or term
    alternatives = [
        {"name_pieces": starts_with(prefix)} for prefix in dict.fromkeys((term, folded))
    ]
    if not any(is_han(letter) for letter in term):
        alternatives.append({"pinyin": starts_with(folded)})
    return {"$or": alternatives}


def _profile_conditions(filters: Search) -> Iterator[Document]:
    for skill in filters.skills:
        yield {"skills": {"$regex": re.escape(skill), "$options": "i"}}
    if filters.qualification:
        yield _qualification_condition(filters.qualification)
    if filters.available:
        yield {"availability": starts_with(filters.available)}
    if filters.born_after:
        yield {"birth_date": {"$gt": filters.born_after.isoformat()}}
    if filters.born_until:
        yield {"birth_date": {"$lte": filters.born_until.isoformat()}}


def _qualification_condition(query: QualificationFilter) -> Document:
    """Match by the longest validity, so that a renewed qualification is not listed as expired."""
    names = _names_valid_on(query.today)
    if query.validity == "expiring":
        horizon = query.today + timedelta(days=EXPIRING_DAYS + 1)
        names = {"$setDifference": [names, _names_valid_on(horizon)]}
    elif query.validity == "expired":
        names = {"$setDifference": [_names_valid_on(date.min), names]}
    name = query.name or {"$gt": ""}
    return {
        "$or": [{"qualifications": name}, {"earned.name": name}],
        "$expr": {"$in": [{"$literal": name}, names]} if query.name else {"$ne": [names, []]},
    }


def _names_valid_on(day: date) -> Document:
    """Build an expression for the names of the qualifications that have not expired by ``day``."""

    def names(field: str, operator: str) -> Document:
        condition = {operator: [{"$ifNull": ["$$this.until", "9"]}, day.isoformat()]}
        entries = {"$filter": {"input": {"$ifNull": [field, []]}, "cond": condition}}
        return {"$map": {"input": entries, "in": "$$this.name"}}

    attested = {"$setDifference": ["$qualifications", names("$qualification_expiry", "$lt")]}
    return {"$concatArrays": [attested, names("$earned", "$gte")]}


def _service_conditions(filters: Search) -> Iterator[Document]:
    if filters.min_minutes:
        yield _has_minutes(filters.min_minutes, filters.period)
        if filters.period:  # implied, but indexed
            yield {"service.last": {"$gte": period_keys(*filters.period)[0]}}
    if filters.max_minutes is not None:
        yield {"$nor": [_has_minutes(filters.max_minutes + 1, filters.period)]}
    if filters.last_service_from:
        start = re.sub(r"(-01)+$", "", filters.last_service_from)  # includes a whole month or year
        yield {"service.last": {"$gte": start}}
    if filters.last_service_before:
        yield _last_served_before(filters.last_service_before)
    if since := filters.inactive_since:
        never_served = {"service.last": None, "created_at": {"$lt": since}}
        yield {"$or": [_last_served_before(since.date().isoformat()), never_served]}


def _last_served_before(day: str) -> Document:
    """Leave out service known only by a month or year that includes ``day``."""
    return {"service.last": {"$lt": day, "$nin": [day[:4], day[:7]]}}


def _has_minutes(minimum: int, period: Period | None) -> Document:
    if period is None:
        return {"service.minutes": {"$gte": minimum}}
    key, *other_keys = period_keys(*period)
    if other_keys:
        return {"$expr": {"$gte": [_period_minutes(period), minimum]}}
    return {f"service.periods.{key}": {"$gte": minimum}}


def _period_minutes(period: Period) -> Document:
    return {"$sum": [f"$service.periods.{key}" for key in period_keys(*period)]}


def _after_cursor(cursor: str, field: str, direction: int) -> Document:
    """Match the rows after the cursor. People without service have no key, which sorts lowest."""
    key, last_id = paging.decode(cursor, 2)
    operator = "$gt" if direction == 1 else "$lt"
    alternatives: list[Document] = [{field: key, "_id": {operator: last_id}}]
    if key is not None:
        alternatives.append({field: {operator: key}})
    if field.startswith("service.") and (key is None) == (direction == 1):
        alternatives.append({field: {"$ne": None} if key is None else None})
    return {"$or": alternatives}
