"""Hours and attendances by month or by organisation, for a subtree and a period."""

from collections.abc import Iterable
from typing import Any

from services.hours.domain.accounts import imported_part
from services.hours.domain.periods import Period
from services.hours.store import Store
from shared.auth import Identity
from shared.storage.mongo import Document

READER = "organiser"
_SUMS = ("minutes", "back_minutes", "attendances")


def totals_by_month(
    organisation_id: str | None, period: Period, by: Identity, *, store: Store
) -> dict[str, Any]:
    """Return one row per month with hours, for a subtree or (None) the caller's whole scope.

    Raises NoSuchOrganisation, OutOfScope.
    """
    roots, rows = _roots(organisation_id, by, store), []
    for year, months in period.by_year().items():
        ids = _ids(store.copies.within_year(roots, year))
        rows += store.accounts.issued_totals(ids, months.first, months.last, "month")
    return _with_total({"month": row["_id"], **_sums([row])} for row in rows)


def totals_by_organisation(
    organisation_id: str | None, period: Period, by: Identity, *, store: Store
) -> dict[str, Any]:
    """Return one row for the organisation itself and one for each child's subtree.

    If none is given and the caller's scope has several subtrees, return one row for each. Raises
    NoSuchOrganisation, OutOfScope.
    """
    roots = _roots(organisation_id, by, store)
    lines: dict[str, list[Document]] = {}
    by_path: dict[str, Document] = {}
    for year, months in period.by_year().items():
        organisations = store.copies.within_year(roots, year)
        rows = store.accounts.issued_totals(
            _ids(organisations), months.first, months.last, "organisation_id"
        )
        own = {row["_id"]: row for row in rows}
        by_path |= {row["path"]: row for row in organisations}
        current = {row["year_path"]: row["path"] for row in organisations}
        year_roots = [by_path[root]["year_path"] if root in by_path else root for root in roots]
        for organisation in organisations:
            path = _row_path(organisation["year_path"], year_roots)
            lines.setdefault(current.get(path, path), []).append(own.get(organisation["_id"], {}))
    return _with_total(
        {**_organisation_fields(path, by_path), **_sums(inside)} for path, inside in lines.items()
    )


def _row_path(path: str, roots: list[str]) -> str:
    """Return the path of the row that an organisation counts towards."""
    root = next((candidate for candidate in roots if path.startswith(candidate)), path)
    if len(roots) > 1 or path == root:
        return root
    return root + path.removeprefix(root).split("/", 1)[0] + "/"


def _organisation_fields(path: str, by_path: dict[str, Document]) -> dict[str, Any]:
    """Return a row's organisation fields; the name is None until it has been replicated."""
    organisation = by_path.get(path, {})
    return {
        "organisation_id": path.rstrip("/").rpartition("/")[2],
        "name": organisation.get("name"),
        "level": organisation.get("level"),
        "path": path,
    }


def _roots(organisation_id: str | None, by: Identity, store: Store) -> list[str]:
    """Return the root paths of the requested subtrees, without nested ones."""
    if organisation_id is None:
        scope = by.paths(READER)
        return sorted(
            {path for path in scope if not any(_is_descendant(path, other) for other in scope)}
        )
    organisation = store.copies.known_organisation(organisation_id)
    by.must_reach(READER, organisation["path"])
    return [organisation["path"]]


def _is_descendant(path: str, other: str) -> bool:
    return path != other and path.startswith(other)


def _ids(organisations: Iterable[Document]) -> list[str]:
    return [organisation["_id"] for organisation in organisations]


def _sums(rows: Iterable[Document]) -> dict[str, int]:
    all_rows = list(rows)
    return {name: sum(row.get(name, 0) for row in all_rows) for name in _SUMS} | imported_part(
        *all_rows
    )


def _with_total(lines: Iterable[dict[str, Any]]) -> dict[str, Any]:
    """Return {items, total}, where the total is always the sum of the items."""
    items = list(lines)
    return {"items": items, "total": _sums(items)}
