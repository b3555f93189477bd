"""Translate the directory's filters into a query on ``people``.

A search for a merged duplicate's name, phone or number finds its survivor.

Birth and service dates are ISO texts, which may be only a month or year. So "last served before
2026-05-20" must exclude "2026" and "2026-05", although both sort before that day.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from datetime import date, timedelta

from bson import Regex
from pymongo.collection import Collection

from services.volunteers.core.organisations.store.queries import starts_with, within
from services.volunteers.core.people.domain.attributes import lower_bound, period_key
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.people.domain.search import (
    EXPIRING_DAYS,
    Period,
    QualificationFilter,
    Search,
    StarRequirement,
)
from services.volunteers.core.people.store.indexes import (
    HAS_DUPLICATES,
    PROVISIONAL,
    SCOPED_INDEXES,
    UNLISTED,
)
from services.volunteers.core.records.domain.formats import normalise_query
from services.volunteers.core.records.store.spelling import given_name_piece
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.parsing.keywords import Keywords
from shared.storage.mongo import Document
from shared.storage.names import normalise_name
from shared.storage.subtrees import in_subtrees

# An upgrade ended the password that a reset code had set on a listed record.
_WRONGLY_OPENED = {"unconfirmed.step": "opened"}


def listed(filters: Search) -> Document:
    """Exclude UNLISTED records, except that a deleted account can be found by its number."""
    return {"merged_into": None} if filters.number else {"$nor": [UNLISTED]}


def build_query(
    people: Collection[Document], filters: Search, *, by_path: bool = False
) -> Document:
    """Build the query, which does not exclude UNLISTED records.

    ``by_path`` limits it to the subtrees by ``organisation_path`` instead of ``ancestors``. The
    result is the same, but other indexes can serve it.
    """
    conditions = [
        *_scope_conditions(filters, by_path=by_path or bool(filters.q or filters.phone_tail)),
        *_identity_conditions(people, filters),
        *_membership_conditions(filters),
        *_profile_conditions(filters),
        *_personal_conditions(filters),
        *_service_conditions(filters),
        *_star_conditions(filters),
        *(_skill_condition(people, term, filters) for term in filters.skills),
    ]
    return {"$and": conditions}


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


def _membership_conditions(filters: Search) -> Iterator[Document]:
    if filters.status is not None:
        yield {"status": filters.status}
    if filters.team_id is not None:
        yield {"team_ids": filters.team_id}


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
    unmatched = {**scope, **HAS_DUPLICATES, "$nor": [condition]}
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


def _skill_condition(people: Collection[Document], term: str, filters: Search) -> Document:
    """Match the abilities whose names contain ``term``, or nobody if there are none."""
    matches = _ability_conditions(people, lambda name: term.casefold() in name.casefold(), filters)
    if not matches:
        return {"skills": {"$in": []}}
    return matches[0] if len(matches) == 1 else {"$or": matches}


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


def _profile_conditions(filters: Search) -> Iterator[Document]:
    if filters.qualification:
        yield _qualification_condition(filters.qualification)
    if filters.available:
        yield {"availability": {"$in": _list_slots(filters.available)}}
    if filters.free:
        yield {"availability": {"$in": [*_list_slots(filters.free.slot), None, []]}}
        yield {"_id": {"$nin": list(filters.free.busy_ids)}}


def _personal_conditions(filters: Search) -> Iterator[Document]:
    """Match by age and background, or else those of whom it cannot be said."""
    tests = list(_list_personal_tests(filters))
    if not filters.undecided:
        yield from (matching for matching, _ in tests)
    elif tests:
        yield from ({"$or": [matching, undecided]} for matching, undecided in tests)
        yield {"$or": [undecided for _, undecided in tests]}
    else:
        yield {"_id": {"$in": []}}


def _list_personal_tests(filters: Search) -> Iterator[tuple[Document, Document]]:
    """Yield each filter's condition for a match, and that for a value that does not decide it."""
    if filters.born_after:
        matching = {"birth_date": {"$gt": filters.born_after.isoformat()}}
        yield matching, _born_around(filters.born_after)
    if filters.born_until:
        # A birth month or year matches only if all of it does, and an unknown one never.
        next_day = (filters.born_until + timedelta(days=1)).isoformat()
        before = {"$gt": "", "$lt": next_day, "$nin": [next_day[:4], next_day[:7]]}
        yield {"birth_date": before}, _born_around(filters.born_until)
    for name, values in filters.background.items():
        yield {name: {"$in": values.matching}}, {name: {"$in": values.undecided}}
    if filters.workplace:
        part = Regex(re.escape(filters.workplace), "i")
        yield {"workplace": part}, {"workplace": {"$in": [None, ""]}}


def _born_around(day: date) -> Document:
    """Match an unknown birth date, and a month or year that has both this day and the next."""
    next_day = (day + timedelta(days=1)).isoformat()
    spans = [span for span in (next_day[:4], next_day[:7]) if day.isoformat().startswith(span)]
    return {"birth_date": {"$in": ["", *spans]}}


def _list_slots(slot_or_weekday: str) -> list[str]:
    return [slot for slot in WEEKLY_SLOTS if slot.startswith(slot_or_weekday)]


def _qualification_condition(query: QualificationFilter) -> Document:
    """Match by the longest validity, so that a renewed qualification is not listed as expired."""
    name = query.name or {"$gt": ""}  # any name
    candidates: list[Document]  # a wider condition that an index can serve
    if query.validity == "valid":
        names = _names_valid_on(query.today)
        candidates = [{"qualifications": name}, {"earned.name": name}]
    else:
        first, end = _expiry_range(query)
        names = {"$setDifference": [_names_valid_on(first), _names_valid_on(end)]}
        entry = {"name": name, "until": {"$gte": first.isoformat(), "$lt": end.isoformat()}}
        candidates = [
            {field: {"$elemMatch": entry}} for field in ("qualification_expiry", "earned")
        ]
    return {
        "$or": candidates,
        "$expr": {"$in": [{"$literal": name}, names]} if query.name else {"$ne": [names, []]},
    }


def _expiry_range(query: QualificationFilter) -> tuple[date, date]:
    """Return a day on which the wanted qualifications are valid, and one on which they are not."""
    if query.validity == "expiring":
        return query.today, query.today + timedelta(days=EXPIRING_DAYS + 1)
    return date.min, query.today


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


def _star_conditions(filters: Search) -> Iterator[Document]:
    if filters.with_star:
        yield {"$or": [_meets(requirement) for requirement in filters.with_star]}
    elif filters.with_star is not None:  # no organisation has such a star
        yield {"_id": {"$in": []}}
    if filters.without_star:
        yield {"$nor": [_meets(requirement) for requirement in filters.without_star]}


def _meets(requirement: StarRequirement) -> Document:
    query = in_subtrees("organisation_path", [requirement.path])
    query |= _has_minutes(requirement.minutes, None)
    if requirement.excluded_paths:
        query["$nor"] = [in_subtrees("organisation_path", requirement.excluded_paths)]
    if requirement.awarded_ids is not None:
        ids = {"$in": list(requirement.awarded_ids)}
        query["$or"] = [{"_id": ids}, {"merged_ids": ids}]
    return query


def _last_served_before(day: str) -> Document:
    """Leave out service known only by a month or year that includes ``day``."""
    return {"service.last": {"$lt": day, "$nin": [day[:4], day[:7]]}}


def _has_minutes(minimum: int, period: Period | None) -> Document:
    return {minutes_field(period): {"$gte": minimum}}


def minutes_field(period: Period | None) -> str:
    if period is None:
        return "service.minutes"
    if not (key := period_key(*period)):
        raise ValueError("only calendar months and years have a stored total")
    return f"service.periods.{key}"
