"""List, search and serialise organisations."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import TypedDict

from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.organisations.store.tree import OrganisationFilter
from services.volunteers.core.records.domain.types import Organisation
from services.volunteers.store import Store
from shared.storage.paging import CursorPage, iterate_pages

_PAGE_SIZE = 500


class OrganisationView(TypedDict):
    """An organisation as shown on pages and in API responses."""

    organisation_id: str
    name: str
    level: str
    code: str | None
    parent_id: str | None
    successor_id: str | None
    path: str
    status: str
    revision: int


def serialise_organisation(node: Organisation) -> OrganisationView:
    return {
        "organisation_id": node["_id"],
        "name": node["name"],
        "level": node["level"],
        "code": node["code"],
        "parent_id": node["parent_id"],
        "successor_id": merger["successor_id"] if (merger := node.get("merger")) else None,
        "path": node["path"],
        "status": node["status"],
        "revision": node["revision"],
    }


def list_organisations(filters: OrganisationFilter, store: Store) -> CursorPage[OrganisationView]:
    """Return a page of organisations, parents before children. Raises UnknownOrganisation."""
    rows, next_cursor = store.organisations.list_page(filters)
    return {"items": [serialise_organisation(row) for row in rows], "next_cursor": next_cursor}


def list_subtrees(store: Store, ids: Sequence[str] | None, *, limit: int) -> list[OrganisationView]:
    """Return the active organisations in these subtrees (None for all), in tree order."""
    rows: list[OrganisationView] = []
    root_ids: Sequence[str | None] = [None] if ids is None else ids
    for root_id in root_ids:
        remaining = limit - len(rows)
        if remaining > 0:
            filters = OrganisationFilter(under=root_id, limit=remaining)
            rows += list_organisations(filters, store)["items"]
    unique = {row["path"]: row for row in rows}
    return [unique[path] for path in sorted(unique)]


def search_organisations(
    store: Store, term: str, paths: Sequence[str] | None, *, limit: int
) -> list[OrganisationView]:
    """Search active organisations by name prefix or area code, within ``paths`` if given."""
    return [serialise_organisation(row) for row in store.organisations.search(term, paths, limit)]


def get_by_ids(store: Store, ids: Iterable[str]) -> dict[str, OrganisationView]:
    """Map IDs to serialised organisations, skipping unknown IDs."""
    rows = store.organisations.find_many(ids)
    return {row["_id"]: serialise_organisation(row) for row in rows}


def build_breadcrumbs(store: Store, nodes: Sequence[OrganisationView]) -> dict[str, str]:
    """Map each organisation's ID to its breadcrumb, such as 试点市 › 东区 › 东一镇."""
    ancestors = get_by_ids(store, [key for node in nodes for key in split_path(node["path"])])
    return {
        node["organisation_id"]: " › ".join(
            ancestors[key]["name"] for key in split_path(node["path"]) if key in ancestors
        )
        for node in nodes
    }


def list_roots(store: Store, paths: Sequence[str]) -> list[OrganisationView]:
    """Return the root organisation of each subtree in ``paths``."""
    if "/" in paths:
        rows = store.organisations.list_roots()
        return [serialise_organisation(row) for row in rows]
    return list(get_by_ids(store, [split_path(path)[-1] for path in paths]).values())


def list_children(store: Store, parent_id: str, status: str) -> list[OrganisationView]:
    """Return an organisation's direct children with this status."""
    filters = OrganisationFilter(parent_id=parent_id, status=status, limit=_PAGE_SIZE)
    rows = iterate_pages(
        lambda cursor: store.organisations.list_page(replace(filters, cursor=cursor))
    )
    return [serialise_organisation(row) for row in rows]


def list_ancestors(store: Store, node: OrganisationView) -> list[OrganisationView]:
    """Return an organisation's ancestors, root first."""
    ids = split_path(node["path"])[:-1]
    nodes = get_by_ids(store, ids)
    return [nodes[key] for key in ids if key in nodes]
