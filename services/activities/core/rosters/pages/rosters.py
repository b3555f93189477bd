"""Office pages to search and export rosters, and to list the people who have signed up."""

from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, request

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.rosters.operations.rosters import (
    RosterPage,
    count_unconfirmed,
    export_roster,
    read_own_people,
    read_roster_page,
)
from services.activities.core.rosters.pages.access_log import render_access_log
from services.activities.core.rosters.pages.controls import (
    build_chips,
    filter_options,
    schedule_queries,
)
from services.activities.core.rosters.pages.filters import (
    BASE_PATH,
    Filters,
    build_roster_url,
    default_filters,
    default_scope,
    get_scope,
    join_statuses,
    next_week_url,
    read_filters,
    to_api_params,
)
from services.activities.core.rosters.pages.saved_views import (
    list_saved_views,
    remove_view,
    submit_view,
)
from services.activities.core.rosters.pages.selections import list_presets, name_export
from services.activities.core.rosters.schemas import ExportArgs, RosterArgs
from services.activities.core.rosters.views import (
    roster_choices,
    team_names,
)
from services.activities.core.rosters.web import CONTENT_TYPES
from services.activities.core.sign_ups.domain.roster_rows import (
    EXTRA_FIELDS,
    FLAG_LABELS,
    STATUS_GROUP_LABELS,
    STATUS_LABELS,
    STRUCK_OUT_LABEL,
)
from services.activities.core.sign_ups.operations.roster_access import Criteria, find_own_volunteer
from services.activities.store import Store
from shared.language.english import agree
from shared.pages import Form, Pages, show, t
from shared.web import allow, current
from shared.web.files import serve_file
from shared.web.problems import language

_PAGE_SIZE = 50
_STATUS_TONES = {
    "accepted": "success",
    "applied": "info",
    "waitlisted": "warning",
    "no_show": "danger",
}


class _Results(NamedTuple):
    page: RosterPage
    unconfirmed: int  # people whose attendance nobody has recorded; counted only for absences


def pages(context: Context) -> Pages:
    """Build the pages. Team leaders and people in charge need no role; the operations restrict what
    each caller sees.
    """
    routes = Pages("rosters", __name__, url_prefix=BASE_PATH)

    @routes.get("")
    @allow("volunteer")
    def search_rosters() -> Response:
        return _render_roster(context)

    @routes.get("/people")
    @allow("organiser")
    def list_own_people() -> Response:
        return _render_people(context)

    @routes.get("/export.<string:kind>")
    @allow("volunteer")
    def download_roster(kind: str) -> Response:
        return _export(kind, context)

    @routes.post("/views")
    @allow("volunteer")
    def save_view() -> Response:
        return submit_view(context.store)

    @routes.post("/views/<string:view_id>/delete")
    @allow("volunteer")
    def delete_view(view_id: str) -> Response:
        return remove_view(view_id, context.store)

    @routes.get("/looks")
    @allow("coordinator")
    def show_access_log() -> Response:
        return render_access_log(context.store)

    return routes


def _render_roster(context: Context) -> Response:
    filters = read_filters(request.args)
    caller = current()
    cursor = request.args.get("cursor", "")
    choices = roster_choices(
        caller,
        filters.get("organisation_id"),
        filters.get("activity_id"),
        store=context.store,
        now=context.clock(),
    )
    # ``show`` is set if the user made a search, even one with every filter cleared.
    if preset := list_presets(context.today).get(request.args.get("preset", "")):
        filters = (get_scope(filters) or default_scope(caller, choices)) | preset.filters
    elif not filters and "show" not in request.args:
        filters = default_filters(caller, choices, context.today)
    form = Form(filters)
    options = filter_options(choices, filters)

    page: RosterPage | None = None
    unconfirmed = 0
    wants_results = bool(filters) or "show" in request.args
    if wants_results and form.attempt(lambda: _search(filters, cursor, context)):
        page, unconfirmed = form.result
    person = find_own_volunteer(filters.get("volunteer_id"), caller, context.store)
    totals = None
    if page and person:
        totals = context.store.organiser_queries.count_shifts(person["_id"], context.clock())
    name = _name_person(filters, person, page)
    return show(
        "rosters/rosters.html",
        title=t("花名册", "Roster"),
        status=form.status,
        form=form,
        roster=page,
        summary=_summarise(page) if page else "",
        unconfirmed=unconfirmed,
        person_name=name,
        totals=totals,
        choices=options,
        omits_activities=choices.omits_activities,
        chips=build_chips(filters, form, options, name, context.today),
        active_filters=join_statuses(filters),
        views=list_saved_views(context.store),
        teams=_join_team_names(page, context.store) if page else {},
        at=context.clock(),
        query=urlencode(filters, doseq=True),
        tab_queries=schedule_queries(filters, form),
        # Links keep the filters, also the default ones, which the URL does not state.
        there=lambda **changes: build_roster_url(filters | {"cursor": cursor} | changes),
        is_first=not cursor,
        next_week_url="" if cursor else next_week_url(filters, context.today),
        can_publish=caller.has("organiser"),
        has_log=caller.has("coordinator"),
        statuses=STATUS_LABELS,
        status_tones=_STATUS_TONES,
        flag_labels=FLAG_LABELS,
        extra_fields=EXTRA_FIELDS,
    )


def _search(filters: Filters, cursor: str, context: Context) -> _Results:
    params = to_api_params(filters, context.settings)
    if cursor:
        params["cursor"] = cursor
    args = RosterArgs().load(params | {"limit": str(_PAGE_SIZE)})
    sort = args.pop("sort")
    after = args.pop("cursor")
    limit = args.pop("limit")
    criteria = Criteria(**args)
    page = read_roster_page(criteria, sort, after, limit, current(), context=context)
    if "no_show" in criteria.statuses or criteria.presence == "not_checked_in":
        return _Results(page, count_unconfirmed(criteria, current(), context=context))
    return _Results(page, unconfirmed=0)


def _name_person(filters: Filters, person: VolunteerReplica | None, page: RosterPage | None) -> str:
    """Name the volunteer whom the filters choose, from her profile or else from a visible row."""
    if "volunteer_id" not in filters:
        return ""
    if person:
        return person["name"]
    if page and page["items"]:
        return page["items"][0]["name"]
    return t("所选志愿者", "Chosen volunteer")


def _summarise(page: RosterPage) -> str:
    """Return the total and the counts by status, which only the first page has."""
    if not (counts := page["counts"]):
        return ""
    total = sum(counts.values())
    text = t(f"共 {total} 人次", agree(f"{total} sign-up[s]", total))
    # Counting stops at 10,000 rows.
    if not page["counted_all"]:
        text += t("以上", " or more")
    labels = dict(STATUS_GROUP_LABELS)
    cancelled = [row for row in page["items"] if row["status"] == "cancelled"]
    struck_out = sum(row["is_struck_out"] for row in cancelled)
    # A narrower label needs every counted row to be on this page.
    if struck_out == counts.get("cancelled"):
        labels["cancelled"] = STRUCK_OUT_LABEL
    elif len(cancelled) - struck_out == counts.get("cancelled"):
        labels["cancelled"] = STATUS_LABELS["cancelled"]
    parts = [f"{t(*labels[status])} {count}" for status, count in sorted(counts.items())]
    return text + t("：", ": ") + t("、", ", ").join(parts)


def _join_team_names(page: RosterPage, store: Store) -> dict[str, str]:
    """Return each row's teams as one text, by sign-up id."""
    names = team_names(page["items"], store=store)
    comma = t("、", ", ")
    return {
        row["sign_up_id"]: comma.join(names[key] for key in row["team_ids"] if key in names)
        for row in page["items"]
    }


def _render_people(context: Context) -> Response:
    caller = current()
    text = request.args.get("q", "").strip()
    search = RosterArgs().load({"q": text} if text else {}).get("text")
    root = context.store.replicas.root() if "/" in caller.paths("organiser") else None
    scope = root["_id"] if root else None
    page = max(0, request.args.get("page", 0, type=int))
    part = slice(page * _PAGE_SIZE, (page + 1) * _PAGE_SIZE)
    people, total, is_complete = read_own_people(scope, search, part, caller, context=context)
    period = t("近一年", "in the past year") if is_complete else t("近期", "recently")
    summary = t(
        f"{period}有{total}人报名本单位的活动",
        agree(f"{total} volunteer[s] signed up for your activities {period}", total),
    )
    return show(
        "rosters/people.html",
        title=t("我的志愿者", "My volunteers"),
        form=Form({"q": text}),
        people=people,
        summary=summary if total and not text else "",
        page=page,
        has_next_page=total > part.stop,
        roster_url=build_roster_url({"organisation_id": scope, "sort": "-start"}),
    )


def _export(kind: str, context: Context) -> Response:
    form = Form()
    filters = read_filters(request.args)

    def work() -> bytes:
        params = to_api_params(filters, context.settings)
        args = ExportArgs().load(params | {"format": kind})
        sort = args.pop("sort")
        file_format = args.pop("format")
        return export_roster(
            Criteria(**args), sort, file_format, current(), language(), context=context
        )

    if form.attempt(work):
        name = name_export(filters, context.today, kind, context.store)
        return serve_file(form.result, CONTENT_TYPES[kind], name)
    return show(
        "rosters/not_exported.html",
        title=t("导出失败", "Export failed"),
        status=form.status,
        form=form,
        back=(
            f"{BASE_PATH}?{request.query_string.decode()}",
            t("返回花名册", "Back to the roster"),
        ),
    )
