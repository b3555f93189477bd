"""Hours and attendances of a year: by month, by kind of activity and by organisation."""

from collections.abc import Sequence
from typing import Any

from services.hours.domain.periods import Period
from services.hours.store import Store
from services.hours.views.totals import READER, totals_by_month, totals_by_organisation
from shared.auth import Identity


def annual_totals(
    organisation_id: str | None, year: int, *, by: Identity, store: Store
) -> dict[str, Any]:
    """Return {total, by_month, by_organisation} for a subtree, or the caller's whole scope.

    Raises NoSuchOrganisation, OutOfScope.
    """
    period = Period(f"{year}-01", f"{year}-12")
    months = totals_by_month(organisation_id, period, by, store=store)
    units = totals_by_organisation(organisation_id, period, by, store=store)
    return {
        "total": months["total"],
        "by_month": months["items"],
        "by_organisation": units["items"],
    }


def totals_by_kind(paths: Sequence[str], year: int, *, store: Store) -> list[dict[str, Any]]:
    """Return {kind, minutes, attendances} per activity kind under ``paths``.

    Scans all of the year's journals, which can take seconds.
    """
    ids = [row["_id"] for row in store.copies.within_year(paths, year)]
    rows = store.services.totals_by_kind(year, ids)
    return [{"kind": row.pop("_id"), **row} for row in rows]


def paths_in_scope(organisation_id: str | None, *, by: Identity, store: Store) -> list[str]:
    """Return the organisation's path or, for None, all paths in the caller's scope.

    Raises NoSuchOrganisation, OutOfScope.
    """
    if organisation_id is None:
        return sorted(by.paths(READER))
    organisation = store.copies.known_organisation(organisation_id)
    by.must_reach(READER, organisation["path"])
    return [organisation["path"]]
