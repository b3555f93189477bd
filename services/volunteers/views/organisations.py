"""List, search and serialise organisations."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from services.volunteers.domain.organisations import ids_of
from services.volunteers.store import Store
from services.volunteers.store.records import beginning
from shared import paging
from shared.storage.mongo import Document

_SHOWN = ("name", "level", "code", "parent_id", "path", "status", "revision")


@dataclass(frozen=True, slots=True, kw_only=True)
class Listing:
    """List filters. ``under`` selects a whole subtree and ``parent_id`` only direct children."""

    parent_id: str | None = None
    under: str | None = None
    level: str | None = None
    code: str | None = None
    status: str | None = "active"
    q: str | None = None
    cursor: str | None = None
    limit: int = 50


def shown(node: Document) -> dict[str, Any]:
    return {"organisation_id": node["_id"], **{key: node[key] for key in _SHOWN}}


def organisations(filters: Listing, store: Store) -> dict[str, Any]:
    """Return a page of organisations, parents before children. Raises UnknownOrganisation."""
    query: dict[str, Any] = {
        key: value
        for key, value in (
            ("parent_id", filters.parent_id),
            ("level", filters.level),
            ("code", filters.code),
            ("status", filters.status),
        )
        if value is not None
    }
    conditions: list[dict[str, Any]] = [query]
    if filters.under:
        conditions.append({"path": beginning(store.organisations.get(filters.under)["path"])})
    if filters.q:
        conditions.append({"name": beginning(filters.q)})
    if filters.cursor:
        conditions.append({"path": {"$gt": str(paging.decode(filters.cursor, 1)[0])}})
    results = store.organisations.collection.find({"$and": conditions}, {"outbox": 0})
    rows = list(results.sort("path", 1).limit(filters.limit + 1))
    has_more, rows = len(rows) > filters.limit, rows[: filters.limit]
    next_cursor = paging.encode([rows[-1]["path"]]) if has_more else None
    return {"items": [shown(row) for row in rows], "next_cursor": next_cursor}


def branches(store: Store, ids: Sequence[str] | None, *, most: int) -> list[dict[str, Any]]:
    """Return the active organisations in these subtrees (None for all), in tree order."""
    rows: list[dict[str, Any]] = []
    for root_id in [None] if ids is None else ids:
        remaining = most - len(rows)
        if remaining > 0:
            rows += organisations(Listing(under=root_id, limit=remaining), store)["items"]
    unique = {row["path"]: row for row in rows}
    return [unique[path] for path in sorted(unique)]


def found(
    store: Store, term: str, paths: Sequence[str] | None, *, most: int
) -> list[dict[str, Any]]:
    """Search active organisations by name prefix or area code, within ``paths`` if given."""
    conditions: list[dict[str, Any]] = [
        {"status": "active", "$or": [{"name": beginning(term)}, {"code": term}]}
    ]
    if paths is not None:
        conditions.append({"$or": [{"path": beginning(path)} for path in paths]})
    rows = store.organisations.collection.find({"$and": conditions}, {"outbox": 0})
    return [shown(row) for row in rows.sort("path", 1).limit(most)]


def named(store: Store, ids: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Map IDs to serialised organisations, skipping unknown IDs."""
    query = {"_id": {"$in": list(set(ids))}}
    rows = store.organisations.collection.find(query, {"outbox": 0})
    return {row["_id"]: shown(row) for row in rows}


def trails(store: Store, nodes: Sequence[dict[str, Any]]) -> dict[str, str]:
    """Map each organisation's ID to its breadcrumb, such as 试点市 › 东区 › 东一镇."""
    ancestors = named(store, [key for node in nodes for key in ids_of(node["path"])])
    return {
        node["organisation_id"]: " › ".join(
            ancestors[key]["name"] for key in ids_of(node["path"]) if key in ancestors
        )
        for node in nodes
    }


def tops(store: Store, paths: Sequence[str]) -> list[dict[str, Any]]:
    """Return the root organisation of each subtree in ``paths``."""
    if "/" in paths:
        rows = store.organisations.collection.find({"parent_id": None}, {"outbox": 0})
        return [shown(row) for row in rows]
    return list(named(store, [ids_of(path)[-1] for path in paths]).values())


def children(store: Store, parent_id: str, status: str, most: int = 500) -> list[dict[str, Any]]:
    """Return an organisation's direct children with this status."""
    nodes: list[dict[str, Any]] = organisations(
        Listing(parent_id=parent_id, status=status, limit=most), store
    )["items"]
    return nodes


def with_people(store: Store, paths: Sequence[str]) -> list[dict[str, Any]]:
    """Return the subtree roots, plus the children of a single root, with volunteer counts.

    ``people`` counts active volunteers, including those in sub-organisations.
    """
    nodes = tops(store, paths)
    if len(nodes) == 1:
        nodes += children(store, nodes[0]["organisation_id"], "active", most=100)
    count = store.people.collection.count_documents
    return [
        node | {"people": count({"ancestors": node["organisation_id"], "status": "active"})}
        for node in nodes
    ]


def above(store: Store, node: dict[str, Any]) -> list[dict[str, Any]]:
    """Return an organisation's ancestors, root first."""
    ids = ids_of(node["path"])[:-1]
    nodes = named(store, ids)
    return [nodes[key] for key in ids if key in nodes]
