"""The office dashboard: pending decisions, deadlines, and bar charts of the year's statistics."""

from collections import Counter
from collections.abc import Iterable, Mapping
from datetime import timedelta
from typing import Any

from flask import Response

from services.hours.dashboard.cases import count_pending_decisions
from services.hours.deadlines.views import list_deadlines
from services.hours.page_helpers.pages.display import format_month
from services.hours.page_helpers.pages.office import OfficeContext
from services.hours.replicas.views import with_organisations
from services.hours.statistics.views import annual_totals, paths_in_scope, totals_by_kind
from shared.office.overview.api import OverviewArgs
from shared.pages import Bilingual, Form, Pages, fragment, show, t
from shared.pages.form_data import load_query
from shared.pages.rendering import empty_fragment
from shared.pages.words import minutes
from shared.time.cache import TtlCache
from shared.time.dates import years_to_review
from shared.web import allow, current
from shared.web.problems import language

WAITING = {
    "approvals": Bilingual("超限时长，待审核", "request[s] for extra hours to approve"),
    "objections": Bilingual("公示异议，待处理", "objection[s] to review"),
    "back_entries": Bilingual("补录，待审核", "back-[entry|entries] to approve"),
    "checks": Bilingual("更正申请，待核查", "correction[s] to check"),
    "corrections": Bilingual("更正申请，待审核", "correction[s] to approve"),
    "stars": Bilingual("星级申请，待审核", "star application[s] to review"),
    "transfers": Bilingual("转入申请，待审核", "transfer[s] to review"),
    "findings": Bilingual("异常线索，待查看", "[anomaly|anomalies] to review"),
    "rules": Bilingual("规则变更，待确认", "rule change[s] to confirm"),
}
HREFS = {
    "approvals": "/office/approvals",
    "objections": "/office/objections",
    "back_entries": "/office/back-entries",
    "checks": "/office/corrections?state=filed",
    "corrections": "/office/corrections?state=checked",
    "stars": "/office/hours/stars",
    "transfers": "/office/transfers",
    "findings": "/office/findings",
    "rules": "/office/rules/waiting",
}

DUTIES = {
    "close_activity": Bilingual("活动结项", "Close the activity"),
    "approve_back_entry": Bilingual("审核补录", "Approve the back-entry"),
    "check_correction": Bilingual("核查更正申请", "Check the correction"),
    "decide_correction": Bilingual("审核更正申请", "Review the correction"),
    "approve_long_day": Bilingual("审核超限时长", "Review extra hours"),
    "decide_objection": Bilingual("处理异议", "Review the objection"),
}

_DEADLINE_KINDS = {
    "approvals": "approve_long_day",
    "objections": "decide_objection",
    "back_entries": "approve_back_entry",
    "checks": "check_correction",
    "corrections": "decide_correction",
}
"""The deadline kind for each kind of pending decision that has one."""
_CACHE_TTL = timedelta(minutes=5)

Bar = tuple[str, int, str]
_MAX_ORGANISATIONS = 40
_GROUPINGS = (("month", "by_month"), ("kind", "by_kind"), ("name", "by_organisation"))


def pages(context: OfficeContext) -> Pages:
    """Build /office, the deadlines page and the overdue fragment embedded by other services."""
    routes, cache = Pages("office", __name__), TtlCache(context.clock, _CACHE_TTL)

    @routes.get("/office")
    @allow("organiser")
    def show_dashboard() -> Response:
        args, duties = load_query(OverviewArgs()), _load_deadlines(context)
        organisation_id = args["organisation_id"]
        year = args["year"] or _opening_year(organisation_id, context)
        return show(
            "dashboard/start.html",
            title=t("待办", "To do"),
            waiting=_todo_rows(duties["items"], context),
            late=duties["late"],
            year=year,
            warning=duties["warning"],
            first_day=_setup_checklist(context),
            figures=_year_charts(organisation_id, year, cache, context),
            years=[(choice, str(choice)) for choice in years_to_review(context.today, year)],
            units=context.organisation_choices(current(), "organiser"),
            form=Form({"organisation_id": organisation_id, "year": year}),
        )

    @routes.get("/office/hours")
    @allow("organiser")
    def show_deadlines() -> Response:
        deadlines = _load_deadlines(context)
        kinds = Counter(duty["kind"] for duty in deadlines["items"])
        return show(
            "dashboard/duties.html",
            title=t("法定期限", "Deadlines"),
            words=DUTIES,
            kinds=kinds,
            **deadlines,
        )

    @routes.get("/hours/parts/late")
    @allow("organiser")
    def overdue_fragment() -> Response:
        """Render the warning about overdue tasks, if there are any."""
        deadlines = _load_deadlines(context)
        return (
            fragment("dashboard/late_part.html", late=deadlines["late"])
            if deadlines["late"]
            else empty_fragment()
        )

    return routes


def _opening_year(organisation_id: str | None, context: OfficeContext) -> int:
    """Return this year or, in January, the year just ended if it has hours."""
    year = context.today.year
    if context.today.month > 1:
        return year
    ended = annual_totals(organisation_id, year - 1, by=current(), store=context.store)
    return year - 1 if ended["total"]["minutes"] else year


def _year_charts(
    organisation_id: str | None, year: int, cache: TtlCache, context: OfficeContext
) -> dict[str, Any]:
    """Return a year's charts. ``at`` is when the cached totals by activity kind were computed."""
    by, store = current(), context.store
    sums = annual_totals(organisation_id, year, by=by, store=store)
    paths = paths_in_scope(organisation_id, by=by, store=store)
    kinds = cache.get_or_compute((year, *paths), lambda: totals_by_kind(paths, year, store=store))
    return {**build_charts({**sums, "by_kind": kinds.value}), "at": kinds.at}


def _todo_rows(duties: list[dict[str, Any]], context: OfficeContext) -> list[dict[str, Any]]:
    """Return a to-do row (label, URL, earliest due date) for each kind of pending decision.

    A row for a single item links straight to that item.
    """
    rows = []
    for pending in count_pending_decisions(current(), context=context):
        if pending.count:
            due = [duty for duty in duties if duty["kind"] == _DEADLINE_KINDS.get(pending.kind)]
            single = len(due) == pending.count == 1
            rows.append(
                {
                    "label": str(WAITING[pending.kind]),
                    "href": due[0]["href"] if single else HREFS[pending.kind],
                    "count": pending.count,
                    "more": pending.more,
                    "due": due[0]["due"] if due else None,
                    "late": bool(due and due[0]["late"]),
                }
            )
    return sorted(rows, key=lambda row: not row["late"])


def _setup_checklist(context: OfficeContext) -> dict[str, Any] | None:
    """Return the setup checklist, or None if complete or the caller is not a root admin."""
    store, root = context.store, context.store.copies.root()
    if root is None or not current().reaches("administrator", root["path"]):
        return None
    checklist = {
        "tree": store.copies.has_several_organisations(),
        "signs": store.certificates.issuers.any(),
        "activity": store.copies.has_activities(),
    }
    add_url = f"/office/organisations/{root['_id']}/list"
    return None if all(checklist.values()) else {**checklist, "add_to": add_url}


def _load_deadlines(context: OfficeContext) -> dict[str, Any]:
    deadlines = list_deadlines(
        None, by=current(), context=context, now=context.clock(), language=language()
    )
    items = [{**duty, "href": _href(duty)} for duty in deadlines["items"]]
    return {**deadlines, "items": with_organisations(items, "organisation_id", store=context.store)}


def _href(duty: dict[str, Any]) -> str:
    """Return the URL of the page where the task is completed."""
    record_id = duty["about"]
    return {
        "close_activity": f"/organise/{record_id}",
        "approve_back_entry": f"/office/back-entries/{record_id}",
        "check_correction": f"/office/corrections/{record_id}",
        "decide_correction": f"/office/corrections/{record_id}",
        "approve_long_day": f"/office/approvals/{record_id.replace(':', '/')}",
        "decide_objection": f"/office/objections/{record_id}",
    }[duty["kind"]]


def build_charts(figures: Mapping[str, Any]) -> dict[str, Any]:
    """Build a year's hour and attendance charts by month, kind and top 40 organisations."""
    charts: dict[str, Any] = {"total": figures["total"]}
    for label, group in _GROUPINGS:
        rows = figures[group]
        if label == "month":
            rows = [{**row, label: format_month(row[label])} for row in rows]
        if group == "by_organisation":
            rows = sorted(rows, key=lambda row: -row["minutes"])[:_MAX_ORGANISATIONS]
        charts[f"hours_{group}"] = hour_bars(rows, label)
        charts[f"attendances_{group}"] = [
            (row[label] or "?", row["attendances"], f"{row['attendances']:,}") for row in rows
        ]
    return charts


def hour_bars(rows: Iterable[Mapping[str, Any]], label: str) -> list[Bar]:
    """Return a bar of hours for each row."""
    return [(row[label] or "?", row["minutes"], minutes(row["minutes"])) for row in rows]
