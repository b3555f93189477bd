"""List, search and serialise teams."""

from collections.abc import Iterable, Sequence
from typing import Any

from services.volunteers.domain.organisations import split_path
from services.volunteers.store import Store
from services.volunteers.store.records import starts_with
from shared import paging
from shared.storage.mongo import Document

_PUBLIC_FIELDS = (
    "name",
    "organisation_id",
    "organisation_path",
    "leader_ids",
    "status",
    "revision",
)


def serialise_team(team: Document) -> dict[str, Any]:
    return {"team_id": team["_id"], **{key: team[key] for key in _PUBLIC_FIELDS}}


def teams(
    store: Store,
    *,
    organisation_id: str | None,
    status: str | None,
    cursor: str | None,
    limit: int,
    paths: Sequence[str] = ("/",),
) -> dict[str, Any]:
    """Return a page of teams in an organisation's subtree and within ``paths``, by name.

    Raises CursorInvalid.
    """
    conditions: list[dict[str, Any]] = [{}]
    if "/" not in paths:
        conditions.append({"ancestors": {"$in": [split_path(path)[-1] for path in paths]}})
    if organisation_id:
        path = store.organisations.get(organisation_id)["path"]
        conditions.append({"ancestors": split_path(path)[-1]})
    if status:
        conditions.append({"status": status})
    if cursor:
        name, last = paging.decode(cursor, 2)
        conditions.append({"$or": [{"name": {"$gt": name}}, {"name": name, "_id": {"$gt": last}}]})
    results = store.teams.collection.find({"$and": conditions}, {"outbox": 0})
    rows = list(results.sort([("name", 1), ("_id", 1)]).limit(limit + 1))
    has_more, rows = len(rows) > limit, rows[:limit]
    next_cursor = paging.encode([rows[-1]["name"], rows[-1]["_id"]]) if has_more else None
    return {"items": [serialise_team(row) for row in rows], "next_cursor": next_cursor}


def search_teams(
    store: Store, term: str, paths: Sequence[str], *, most: int
) -> list[dict[str, Any]]:
    """Search the active teams within ``paths`` by name prefix."""
    within = {"$in": [split_path(path)[-1] for path in paths]}
    query = {"ancestors": within, "name": starts_with(term), "status": "active"}
    rows = store.teams.collection.find(query, {"outbox": 0})
    return [serialise_team(row) for row in rows.sort("name", 1).limit(most)]


def names(store: Store, ids: Iterable[str]) -> dict[str, str]:
    """Map team IDs to names, skipping dissolved teams."""
    query = {"_id": {"$in": list(ids)}, "status": "active"}
    return {row["_id"]: row["name"] for row in store.teams.collection.find(query, {"name": 1})}
