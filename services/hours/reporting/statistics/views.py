"""Totals by month, organisation or kind of activity, annual statistics and public figures.

The public figures name no individual, because that needs consent (order 685, article 20), which is
not recorded.

``back_minutes`` (entered afterwards) and ``imported_minutes`` (absent if 0) are parts of
``minutes``. ``issued_totals`` sums the organisations' monthly accounts, grouped by its last
argument, whose value becomes each row's ``_id``. Each year is counted by that year's tree of
organisations.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from services.hours.context import Context
from services.hours.core.access.views import get_authorised_organisation
from services.hours.core.ledger.domain.journals import imported_part, volunteer_account
from services.hours.core.ledger.views import Month
from services.hours.reporting.statistics.domain.counts import read_counts
from services.hours.reporting.statistics.domain.periods import Period
from services.hours.store import Store
from shared.office.overview.series import Series
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import one_snapshot

READER = "organiser"
_SUMS = ("minutes", "back_minutes", "attendances")

_MONTHS = 12
_MAX_TEAMS = 50
_YEAR = timedelta(days=365)


def totals_by_month(
    organisation_id: str | None, period: Period, by: Identity, *, store: Store
) -> dict[str, Any]:
    """Return one row per month with hours, for a subtree or (None) the caller's whole scope.

    Raises NoSuchOrganisation, OutOfScope.
    """
    roots = _roots(organisation_id, by, store)
    rows = []
    for year, months in period.by_year().items():
        ids = _ids(store.replicas.within_year(roots, year))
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
    lines: dict[str, list[Mapping[str, Any]]] = {}
    by_path: dict[str, OrganisationReplica] = {}
    for year, months in period.by_year().items():
        organisations = store.replicas.within_year(roots, year)
        rows = store.accounts.issued_totals(
            _ids(organisations), months.first, months.last, "organisation_id"
        )
        own = {row["_id"]: row for row in rows}
        by_path |= {row["path"]: row for row in organisations}
        # ``year_path`` is where an organisation was in that year. Group by that year's tree, but
        # key the rows by today's path, so that an organisation that has moved keeps one row.
        current = {row["year_path"]: row["path"] for row in organisations}
        year_roots = [by_path[root]["year_path"] if root in by_path else root for root in roots]
        for organisation in organisations:
            path = _row_path(organisation["year_path"], year_roots)
            lines.setdefault(current.get(path, path), []).append(own.get(organisation["_id"], {}))
    return _with_total(
        {**_organisation_fields(path, by_path), **_sums(inside)} for path, inside in lines.items()
    )


def _row_path(path: str, roots: list[str]) -> str:
    """Return the path of the row that an organisation counts towards.

    With the single root "/a/", "/a/b/c/" counts towards "/a/b/". With several roots, each is one
    row.
    """
    root = next((candidate for candidate in roots if path.startswith(candidate)), path)
    if len(roots) > 1 or path == root:
        return root
    return root + path.removeprefix(root).split("/", 1)[0] + "/"


def _organisation_fields(path: str, by_path: dict[str, OrganisationReplica]) -> dict[str, Any]:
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
    organisation = store.replicas.known_organisation(organisation_id)
    by.must_reach(READER, organisation["path"])
    return [organisation["path"]]


def _is_descendant(path: str, other: str) -> bool:
    return path != other and path.startswith(other)


def _ids(organisations: Iterable[OrganisationReplica]) -> list[str]:
    return [organisation["_id"] for organisation in organisations]


def _sums(rows: Iterable[Mapping[str, Any]]) -> dict[str, int]:
    all_rows = list(rows)
    return {name: sum(row.get(name, 0) for row in all_rows) for name in _SUMS} | imported_part(
        *all_rows
    )


def _with_total(lines: Iterable[dict[str, Any]]) -> dict[str, Any]:
    """Return {items, total}, where the total is always the sum of the items."""
    items = list(lines)
    return {"items": items, "total": _sums(items)}


class YearTotals(NamedTuple):
    """The annual statistics and the sums of the year before."""

    statistics: dict[str, Any]
    last_year: dict[str, int]


def annual_statistics(
    organisation_id: str, year: int, by: Identity, *, context: Context
) -> dict[str, Any]:
    """Return the year's statistics for an organisation and its descendants.

    Hours count in the month in which their shift began. The breakdown by kind leaves out imported
    hours and their attendances, which have no kind. Raises NoSuchOrganisation, OutOfScope.
    """
    return year_totals(organisation_id, year, by, store=context.store).statistics


def year_totals(organisation_id: str, year: int, by: Identity, *, store: Store) -> YearTotals:
    """Read a year from the running counts. Raises NoSuchOrganisation, OutOfScope."""
    home = get_authorised_organisation(organisation_id, READER, by, store=store)
    ids, former_ids = (store.replicas.ids_in_year(home["path"], each) for each in (year, year - 1))
    with one_snapshot(store.database):
        # The stored running totals (series) lag behind the ledger. ``latest`` is what they still
        # lack, and one snapshot keeps an entry from counting twice. ``()`` asks for no breakdown by
        # organisation.
        latest = store.counts.tally_latest([*{*ids, *former_ids}])
        series = store.counts.series.of_units(year, organisation_id, (), latest)
        earlier = store.counts.series.of_units(year - 1, organisation_id, (), latest)
    counts = read_counts(series.total)
    members = store.memberships.count(ids, year)
    days = (f"{year}-01-01", f"{year}-12-31")
    statistics = {
        "organisation_id": organisation_id,
        "name": home["name"],
        "year": year,
        "registered": members.registered,
        "new": members.new and members.new - _count_new_staff(ids, year, store),
        "active": counts.total["volunteers"],
        "activities": counts.total["activities"],
        **_sums([counts.total]),
        "trainings": store.trainings.training_summary(ids, *days),
        "honours": store.honours.count_for_year(ids, year),
        "evaluations": store.evaluations.score_summary(ids, *days),
        "by_month": [
            # Hours imported with only a year have the month "", and are listed as "2026".
            {"month": f"{year}-{month}".rstrip("-"), **_sums([row])}
            for month, row in counts.by_month.items()
        ],
        "by_kind": [
            {"kind": kind, "activities": row["activities"], **_sums([row])}
            for kind, row in counts.by_kind.items()
        ],
    }
    return YearTotals(statistics, _series_sums(earlier.total))


def _count_new_staff(organisation_ids: list[str], year: int, store: Store) -> int:
    """Count the year's new accounts of staff who have never served."""
    staff = store.replicas.staff_over(organisation_ids, ())
    keys = {volunteer_account(key): key for key in staff}
    accounts = store.accounts.get_many([*keys], None) if keys else {}
    served = {key for key, account in accounts.items() if account.get("minutes")}
    idle_ids = [keys[key] for key in keys.keys() - served]
    return store.memberships.count_new_among(idle_ids, organisation_ids, year) if idle_ids else 0


def _series_sums(series: Series) -> dict[str, int]:
    return {name: sum(series.counts.get(name, {}).values()) for name in _SUMS}


def public_figures(now: datetime, *, store: Store) -> dict[str, Any]:
    """Return the public statistics at the local time ``now``.

    ``months`` has the totals of the last twelve months. ``minutes_served``, ``back_minutes`` (the
    back-entered part) and ``attendances`` are for the current month. ``first_teams`` is sorted by
    name, and ``honours`` ([{title, unit, people}]) covers the last year.
    """
    this_month = Month.from_datetime(now)
    period = [this_month.plus(step) for step in range(1 - _MONTHS, 1)]
    organisations = store.replicas.within(["/"])
    ids = [organisation["_id"] for organisation in organisations]
    rows = store.accounts.issued_totals(ids, str(period[0]), str(period[-1]), "month")
    totals = {row["_id"]: row for row in rows}
    months = [{"month": str(month), **_sums([totals.get(str(month), {})])} for month in period]
    current = _sums([totals.get(str(this_month), {})])
    days = ((now - _YEAR).date().isoformat(), now.date().isoformat())
    names = {organisation["_id"]: organisation["name"] for organisation in organisations}
    honours = store.figures.honours(ids, *days)
    teams = store.figures.first_teams(_MAX_TEAMS)
    texts = {team["name"] for team in teams}
    texts |= {text for row in honours for text in row["_id"].values() if text}
    clean = store.build_filter(texts, set(), now.date()).for_public
    for row in honours:
        row["_id"] = {name: text and clean(text) for name, text in row["_id"].items()}
    return {
        "month": this_month,
        "months": months,
        "minutes_served": current["minutes"],
        "back_minutes": current["back_minutes"],
        **imported_part(current),
        "attendances": current["attendances"],
        "volunteers": store.figures.count_volunteers(),
        "teams": store.figures.count_teams(),
        "first_teams": [
            {"name": clean(team["name"]), "organisation": names.get(team["organisation_id"], "")}
            for team in teams
        ],
        "organisations": sum(organisation["status"] == "active" for organisation in organisations),
        "honours": [{**row["_id"], "people": row["people"]} for row in honours],
    }
