"""Find teams and organisations by any part of their names."""

from collections.abc import Sequence

from services.volunteers.organisations.store.queries import within
from shared.storage.mongo import Db, Document
from shared.storage.names import contains_any
from shared.storage.subtrees import in_subtrees


def find_teams(
    database: Db, words: Sequence[str], paths: Sequence[str], limit: int
) -> list[Document]:
    query = {**within(paths), "status": "active", **contains_any("name", words)}
    return list(
        database["teams"].find(query, ["name", "organisation_id"]).sort("name").limit(limit)
    )


def find_organisations(
    database: Db, words: Sequence[str], paths: Sequence[str], limit: int
) -> list[Document]:
    """Return active organisations by name or area code, in tree order."""
    in_scope = in_subtrees("path", paths)
    matching = {"$or": [contains_any("name", words), {"code": words[0].replace(" ", "")}]}
    rows = database["organisations"].find(
        {"status": "active", "$and": [in_scope, matching]}, ["name", "code", "parent_id"]
    )
    return list(rows.sort("path").limit(limit))
