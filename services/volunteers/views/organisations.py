"""List, search and serialise organisations."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from services.volunteers.domain.organisations import split_path
from services.volunteers.store import Store
from services.volunteers.store.records import starts_with
from shared import paging
from shared.storage.mongo import Document

_PUBLIC_FIELDS = ("name", "level", "code", "parent_id", "path", "status", "revision")


@dataclass(frozen=True, slots=True, kw_only=True)
class OrganisationFilter:
    """List filters. ``under`` selects a whole subtree and ``parent_id`` only direct children."""

    parent_id: str | None = None
    under: str | None = None
    level: str | None = None
    code: str | None = None
    status: str | None = "active"
    q: str | None = None
    cursor: str | None = None
    limit: int = 50


def serialise_organisation(node: Document) -> dict[str, Any]:
    return {"organisation_id": node["_id"], **{key: node[key] for key in _PUBLIC_FIELDS}}


def list_organisations(filters: OrganisationFilter, store: Store) -> dict[str, Any]:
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
        conditions.append({"path": starts_with(store.organisations.get(filters.under)["path"])})
    if filters.q:
        conditions.append({"name": starts_with(filters.q)})
    if filters.cursor:
        conditions.append({"path": {"$gt": str(paging.decode(filters.cursor, 1)[0])}})
    results = store.organisations.collection.find({"$and": conditions}, {"outbox": 0})
    rows = list(results.sort("path", 1).limit(filters.limit + 1))
    has_more, rows = len(rows) > filters.limit, rows[: filters.limit]
    next_cursor = paging.encode([rows[-1]["path"]]) if has_more else None
    return {"items": [serialise_organisation(row) for row in rows], "next_cursor": next_cursor}


def list_subtrees(store: Store, ids: Sequence[str] | None, *, most: int) -> list[dict[str, Any]]:
    """Return the active organisations in these subtrees (None for all), in tree order."""
    rows: list[dict[str, Any]] = []
    for root_id in [None] if ids is None else ids:
        remaining = most - len(rows)
        if remaining > 0:
            rows += list_organisations(OrganisationFilter(under=root_id, limit=remaining), store)[
                "items"
            ]
    unique = {row["path"]: row for row in rows}
    return [unique[path] for path in sorted(unique)]


def search_organisations(
    store: Store, term: str, paths: Sequence[str] | None, *, most: int
) -> list[dict[str, Any]]:
    """Search active organisations by name prefix or area code, within ``paths`` if given."""
    conditions: list[dict[str, Any]] = [
        {"status": "active", "$or": [{"name": starts_with(term)}, {"code": term}]}
    ]
    if paths is not None:
        conditions.append({"$or": [{"path": starts_with(path)} for path in paths]})
    rows = store.organisations.collection.find({"$and": conditions}, {"outbox": 0})
    return [serialise_organisation(row) for row in rows.sort("path", 1).limit(most)]


def get_by_ids(store: Store, ids: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Map IDs to serialised organisations, skipping unknown IDs."""
    query = {"_id": {"$in": list(set(ids))}}
    rows = store.organisations.collection.find(query, {"outbox": 0})
    return {row["_id"]: serialise_organisation(row) for row in rows}


def build_breadcrumbs(store: Store, nodes: Sequence[dict[str, Any]]) -> dict[str, str]:
    """Map each organisation's ID to its breadcrumb, such as 试点市 › 东区 › 东一镇."""
    ancestors = get_by_ids(store, [key for node in nodes for key in split_path(node["path"])])
    return {
        node["organisation_id"]: " › ".join(
            ancestors[key]["name"] for key in split_path(node["path"]) if key in ancestors
        )
        for node in nodes
    }


def list_roots(store: Store, paths: Sequence[str]) -> list[dict[str, Any]]:
    """Return the root organisation of each subtree in ``paths``."""
    if "/" in paths:
        rows = store.organisations.collection.find({"parent_id": None}, {"outbox": 0})
        return [serialise_organisation(row) for row in rows]
    return list(get_by_ids(store, [split_path(path)[-1] for path in paths]).values())


def list_children(
    store: Store, parent_id: str, status: str, most: int = 500
) -> list[dict[str, Any]]:
    """Return an organisation's direct children with this status."""
    nodes: list[dict[str, Any]] = list_organisations(
        OrganisationFilter(parent_id=parent_id, status=status, limit=most), store
    )["items"]
    return nodes


def list_with_volunteer_counts(store: Store, paths: Sequence[str]) -> list[dict[str, Any]]:
    """Return the subtree roots, plus the children of a single root, with volunteer counts.

    ``people`` counts active volunteers, including those in sub-organisations.
    """
    nodes = list_roots(store, paths)
    if len(nodes) == 1:
        nodes += list_children(store, nodes[0]["organisation_id"], "active", most=100)
    count = store.people.collection.count_documents
    return [
        node | {"people": count({"ancestors": node["organisation_id"], "status": "active"})}
        for node in nodes
    ]


def list_ancestors(store: Store, node: dict[str, Any]) -> list[dict[str, Any]]:
    """Return an organisation's ancestors, root first."""
    ids = split_path(node["path"])[:-1]
    nodes = get_by_ids(store, ids)
    return [nodes[key] for key in ids if key in nodes]
