"""Public statistics: total hours, volunteers, teams and honours awarded.

No individual is named, because that needs consent (order 685, article 20), which is not recorded.
"""

from datetime import datetime, timedelta
from typing import Any

from services.hours.domain.accounts import imported_part
from services.hours.store import Store
from services.hours.views.months import Month

_MONTHS, _MAX_HONOURS, _MAX_TEAMS, _YEAR = 12, 20, 50, timedelta(days=365)


def public_figures(now: datetime, *, store: Store) -> dict[str, Any]:
    """Return the public statistics at the local time ``now``.

    ``months`` has the totals of the last twelve months. ``minutes_served``, ``back_minutes`` (the
    back-entered part) and ``attendances`` are for the current month. ``first_teams`` is sorted by
    name, and ``honours`` ([{title, unit, people}]) covers the last year.
    """
    this_month = Month.from_datetime(now)
    period = [this_month.plus(step) for step in range(1 - _MONTHS, 1)]
    organisations = store.copies.within(["/"])
    ids = [organisation["_id"] for organisation in organisations]
    rows = store.accounts.issued_totals(ids, str(period[0]), str(period[-1]), "month")
    totals = {row["_id"]: row for row in rows}
    months = [{"month": str(month), **_sums(totals.get(str(month), {}))} for month in period]
    current = _sums(totals.get(str(this_month), {}))
    days = ((now - _YEAR).date().isoformat(), now.date().isoformat())
    names = {organisation["_id"]: organisation["name"] for organisation in organisations}
    honours = store.figures.honours(ids, *days, _MAX_HONOURS)
    return {
        "month": this_month,
        "months": months,
        "minutes_served": current["minutes"],
        "back_minutes": current["back_minutes"],
        **imported_part(totals.get(str(this_month), {})),
        "attendances": current["attendances"],
        "volunteers": store.figures.count_volunteers(),
        "teams": store.figures.count_teams(),
        "first_teams": [
            {"name": team["name"], "organisation": names.get(team["organisation_id"], "")}
            for team in store.figures.first_teams(_MAX_TEAMS)
        ],
        "organisations": sum(organisation["status"] == "active" for organisation in organisations),
        "honours": [{**row["_id"], "people": row["people"]} for row in honours],
    }


def _sums(row: dict[str, Any]) -> dict[str, int]:
    return {name: row.get(name, 0) for name in ("minutes", "back_minutes", "attendances")}
