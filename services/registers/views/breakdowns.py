"""Break a report down by month and by organisation, alongside the previous year.

Each row has a ``name``, this period's totals (``now``) and the previous year's (``before``).

Rows are in calendar or tree order and are deliberately not ranked.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable

from services.registers.domain.figures import SCHEDULED_TYPES, Figure, Period
from services.registers.store.lines import build_filter
from services.registers.views.report import Report
from shared.json_types import JsonDict

COLUMNS = {
    "sessions": ("场次", "Sessions"),
    "guests": ("服务群众人次", "People reached"),
    "presences": ("志愿服务人次", "Attendances"),
    "hours": ("服务小时", "Hours"),
}


def by_month(report: Report) -> list[JsonDict]:
    """Return {name: "5", now, before} for each active month, with values keyed by COLUMNS.

    A submitted report returns its snapshot.
    """
    if (snapshot := _from_snapshot(report, "months")) is not None:
        return snapshot
    totals = _totals_by(report, "month", lambda month: str(int(month[5:])))
    return [{"name": name, **totals[name]} for name in sorted(totals, key=int)]


def by_organisation(report: Report) -> list[JsonDict]:
    """Return {name, now, before} for the organisation itself and for each child's subtree."""
    if (snapshot := _from_snapshot(report, "organisations")) is not None:
        return snapshot
    root = report.organisation["path"]
    names = {row["path"]: row["name"] for row in report.context.store.copies.within([root])}
    depth = root.count("/") + 1

    def child(path: str) -> str:
        """Return the path of the table row that ``path`` rolls up into."""
        return "/".join(["", *path.strip("/").split("/")[: depth - 1], ""])

    totals = _totals_by(report, "path", child)
    return [{"name": names[path], **totals[path]} for path in names if path in totals]


def build_breakdowns(report: Report) -> dict[str, list[JsonDict]]:
    """Return both breakdowns, for the snapshot of a submitted report."""
    return {"months": by_month(report), "organisations": by_organisation(report)}


def _from_snapshot(report: Report, name: str) -> list[JsonDict] | None:
    """Return a stored breakdown, or None if not submitted or submitted by an older release."""
    rows: list[JsonDict] | None = (report.record["sent"] or {}).get(name)
    return rows


def _totals_by(report: Report, over: str, name_of: Callable[[str], str]) -> dict[str, JsonDict]:
    totals: dict[str, JsonDict] = defaultdict(
        lambda: {"now": _zero_totals(), "before": _zero_totals()}
    )
    for when, period in (("now", report.scope.period), ("before", report.scope.period.year_before)):
        for what in ("session", "presence"):
            for row in _rows(report, what, period, over):
                _add(totals[name_of(row[over])][when], what, row)
    return totals


def _rows(report: Report, what: str, period: Period, over: str) -> Iterable[JsonDict]:
    scheduled, today = what in SCHEDULED_TYPES, report.context.today.isoformat()
    period = period.until(today) if scheduled else period
    match = build_filter(Figure(filters={"what": what}), period, report.organisation["path"], {})
    return report.context.store.lines.breakdown(match, over, summed=not scheduled)


def _zero_totals() -> JsonDict:
    return dict.fromkeys(COLUMNS, 0)


def _add(sums: JsonDict, what: str, row: JsonDict) -> None:
    if what == "session":
        sums["sessions"] += row["rows"]
        sums["guests"] += row["people"]
    else:
        sums["presences"] += row["people"]
        sums["hours"] = round(sums["hours"] + row["minutes"] / 60, 1)
