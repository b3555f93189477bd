"""Find the first few people, teams and organisations for the office's search box.

People match as in the directory (people/store/conditions.py): by name, phone or number, by those of
a duplicate that was merged into them, or by a skill or qualification.
"""

from collections.abc import Sequence
from operator import itemgetter
from typing import cast

from pymongo.collection import Collection

from services.volunteers.core.organisations.store.queries import within
from services.volunteers.core.people.domain.search import Search
from services.volunteers.core.people.store.conditions import (
    abilities_named,
    listed,
    name_condition,
    phone_condition,
    survivor_ids,
)
from services.volunteers.core.people.store.indexes import BY_NAME, SCOPED_INDEXES
from services.volunteers.core.people.store.search import ROW_FIELDS, find_page
from services.volunteers.core.records.domain.types import Volunteer
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.names import contains_condition
from shared.storage.subtrees import in_subtrees

_FIELDS = (*ROW_FIELDS, "sort_name", "merged_into", "erased_at")
_ORDER = dict.fromkeys(BY_NAME, 1)
_UNSCOPED_INDEXES = {"name_pieces": "all_names", "phone_reversed": "all_phones"}
# If fewer people have an ability, sorting them is quicker than scanning everyone in name order.
_FEW = 200


def find_people(database: Db, filters: Search) -> list[Volunteer]:
    """Return the directory's first people for a name, phone or number, without reading the rest."""
    people = database["people"]
    abilities = list[Document]()
    if filters.q:
        condition = name_condition(filters.q)
        abilities = abilities_named(people, filters.q, filters)
    elif filters.phone_tail:
        condition = phone_condition(filters.phone_tail)
    else:
        return cast(list[Volunteer], find_page(people, filters)[: filters.limit])
    ids = survivor_ids(people, condition, in_subtrees("organisation_path", filters.paths))
    ids.update(key for ability in abilities for key in _holder_ids(people, ability, filters))
    rows = _first_named(people, condition, filters)
    if others := [*ids - {row["_id"] for row in rows}]:
        query = {"_id": {"$in": others}, **within(filters.paths), **listed(filters)}
        rows += people.find(query, _FIELDS, hint="_id_", limit=filters.limit).sort(_ORDER)
    return cast(list[Volunteer], sorted(rows, key=itemgetter(*BY_NAME))[: filters.limit])


def _first_named(
    people: Collection[Document], condition: Document, filters: Search
) -> list[Document]:
    """Sort the matches in their index, and load only the first."""
    [field] = condition  # the condition has one key
    paths = tuple(filters.paths)
    limit = filters.limit
    query = in_subtrees("organisation_path", paths) | condition
    index = SCOPED_INDEXES[field]
    if any("/" not in path.strip("/") for path in paths):  # "/<id>/" is the top organisation
        query = condition
        index = _UNSCOPED_INDEXES[field]
    keys: list[Document] = [{"$match": query}, {"$project": _ORDER}, {"$sort": _ORDER}]
    load: list[Document] = [
        {"$lookup": {"from": people.name, "localField": "_id", "foreignField": "_id", "as": "row"}},
        {"$replaceWith": {"$first": "$row"}},
        {"$project": dict.fromkeys(_FIELDS, 1)},
    ]
    while True:
        rows = aggregate_in_memory(people, [*keys, {"$limit": limit}, *load], hint=index)
        present = (row for row in rows if not (row.get("merged_into") or row.get("erased_at")))
        shown = [row for row in present if row["organisation_path"].startswith(paths)]
        if len(rows) < limit or len(shown) >= filters.limit:
            return shown
        limit *= 4  # too many were merged, deleted or out of scope to fill the list


def _holder_ids(people: Collection[Document], ability: Document, filters: Search) -> list[str]:
    """Return all holders of a rare ability, or the first of a common one."""
    scope = in_subtrees("organisation_path", filters.paths)
    rows = list[Document]()
    for part in ability.get("$or", [ability]):
        [field] = part
        query = {"$and": [scope, part, ability]}
        rows += people.find(query, ["_id"], hint=SCOPED_INDEXES[field], limit=_FEW)
    if len(rows) >= _FEW:
        query = {"$and": [within(filters.paths), ability, listed(filters)]}
        first = people.find(query, ["_id"], limit=filters.limit).sort(_ORDER)
        rows = list(first.hint([("ancestors", 1), *_ORDER.items()]))
    return [row["_id"] for row in rows]


def find_teams(
    database: Db, words: Sequence[str], paths: Sequence[str], limit: int
) -> list[Document]:
    query = {**in_subtrees("organisation_path", paths), "status": "active", **_named(words)}
    rows = database["teams"].find(query, ["name", "organisation_id"], hint="search")
    return list(rows.sort("name").limit(limit))


def _named(words: Sequence[str]) -> Document:
    """Match any of the words with one pattern, which MongoDB can test in an index."""
    conditions = [contains_condition(word) for word in words]
    pattern = "|".join(f"(?:{condition['$regex']})" for condition in conditions)
    return {"name": conditions[0] | {"$regex": pattern}}


def find_organisations(
    database: Db, words: Sequence[str], paths: Sequence[str], limit: int
) -> list[Document]:
    """Return active organisations by name or area code, in tree order."""
    scope = {**in_subtrees("path", paths), "status": "active"}
    code = words[0].replace(" ", "")
    fields = {"$project": dict.fromkeys(("name", "code", "parent_id", "path"), 1)}
    stages: list[Document] = [
        {"$match": scope | _named(words)},
        {"$sort": {"path": 1}},
        {"$limit": limit},
    ]
    if any(map(str.isdigit, code)):  # one filter for both would read every organisation
        coded = {"$match": scope | {"code": {"$eq": code, "$type": "string"}}}
        stages.append({"$unionWith": {"coll": "organisations", "pipeline": [coded]}})
    matches = database["organisations"].aggregate([*stages, fields], hint="search")
    rows = {row["path"]: row for row in matches}
    return [rows[path] for path in sorted(rows)[:limit]]
