"""A city that consists of copies of one county, on which the county's queries are replayed.

The copies differ only in their ids, so each county has the same share of every collection. A query
that reads more documents than that share has read other counties'.
"""

import re
from collections.abc import Mapping
from typing import Any

import bson
from bson import Regex
from bson.raw_bson import RawBSONDocument
from pymongo import IndexModel
from pymongo.collection import Collection

from shared.storage.mongo import Db, Document

COUNTIES = 30
_ASKING_COUNTY = COUNTIES // 2
_ID = re.compile(rb"(?<![0-9a-f])([0-9a-f]{8})([0-9a-f]{2})([0-9a-f]{14})(?![0-9a-f])")
_REPEATS_TO_CACHE = 3  # MongoDB uses a cached plan once a later query has confirmed it
_NEWEST = [("$natural", -1)]


def names_a_record(document: Mapping[str, Any]) -> bool:
    """Return whether a document contains an id, alone or as part of a path."""
    return _ID.search(bson.encode(document)) is not None


def copy_to_counties(source: Collection[Document], target: Collection[Document]) -> int:
    """Give ``target`` the indexes, and the documents for each county. Return a county's share."""
    indexes = [dict(index) for index in source.list_indexes() if index["name"] != "_id_"]
    for index in indexes:
        index.pop("unique", None)  # the copies keep their numbers and phones
    if indexes:
        target.create_indexes([IndexModel([*row.pop("key").items()], **row) for row in indexes])
    rows = list(source.find())
    copies = []
    for row in rows:
        has_id = names_a_record({"_id": row["_id"]})
        for county in range(COUNTIES):
            copy = row if has_id else row | {"_id": f"{row['_id']} {county}"}
            copies.append(RawBSONDocument(_move(bson.encode(copy), county)))
    if copies:
        target.insert_many(copies)
    return len(rows)


def count_read_after_the_city(city: Db, collection: str, command: Document) -> int:
    """Count the documents that a county's command reads with the plan cached for the city."""
    city.command("planCacheClear", collection)
    for _ in range(_REPEATS_TO_CACHE):
        _run(city, _widen(command))
    # An explanation would ignore the cached plan, so the profiler must count.
    city.command("profile", 2)
    _run(city, _move_value(command, _ASKING_COUNTY))
    city.command("profile", 0)
    latest = city["system.profile"].find_one({"docsExamined": {"$exists": True}}, sort=_NEWEST)
    return latest["docsExamined"]


def _run(database: Db, command: Document) -> None:
    """Run a command to its end in one batch."""
    if "find" in command:
        command = command | {"batchSize": 10**6}
    elif "aggregate" in command:
        command = command | {"cursor": {"batchSize": 10**6}}
    database.command(command)


def _move(encoded: bytes, county: int) -> bytes:
    """Replace the ids by those of a county. Each keeps its length and the time in its start."""
    return _ID.sub(lambda id_: b"%s%02x%s" % (id_[1], int(id_[2], 16) ^ county, id_[3]), encoded)


def _move_value(value: Any, county: int) -> Any:
    return bson.decode(_move(bson.encode({"value": value}), county))["value"]


def _widen(value: Any) -> Any:
    """Return a query's form for the city: subtrees match all, and lists name every county."""
    if isinstance(value, Regex) and value.pattern.startswith("^"):
        return Regex(re.sub(r"/[0-9a-f]{24}/.*", "/", value.pattern), value.flags)
    if isinstance(value, list):
        return [_widen(item) for item in value]
    if not isinstance(value, Mapping):
        return value
    widened = {key: _widen(item) for key, item in value.items()}
    listed = widened.get("$in", [])
    if len(listed) > 1 and all(isinstance(item, str) for item in listed):
        copies = (_move_value(listed, county) for county in range(COUNTIES))
        widened["$in"] = [item for copy in copies for item in copy]
    return widened
