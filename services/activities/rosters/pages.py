"""Office pages to search and export rosters, save views and read the access log."""

from datetime import date, datetime, time, timedelta
from typing import Any
from urllib.parse import urlencode

from flask import Response, request
from werkzeug.datastructures import MultiDict

from services.activities.context import Context
from services.activities.programme.domain.records import required
from services.activities.rosters.api import (
    ExportArgs,
    LooksArgs,
    RosterArgs,
    ViewInput,
    download_response,
)
from services.activities.rosters.operations import RosterPage, export_roster, read_roster_page
from services.activities.rosters.views import Choices, list_access_log, roster_choices, team_names
from services.activities.settings import ActivitySettings
from services.activities.sign_ups.domain.roster_rows import EXTRA_FIELDS, FLAG_LABELS, STATUS_LABELS
from services.activities.sign_ups.operations.roster_access import Criteria
from services.activities.store import Store
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.words import day, when
from shared.refusal import Invalid
from shared.web import allow, current
from shared.web.problems import language

BASE_PATH = "/office/rosters"
_PAGE_SIZE = 50
FILTER_NAMES = (
    "organisation_id", "activity_id", "shift_id", "team_id", "from", "to", "status", "presence",
    "q", "phone_tail", "sort",
)  # fmt: skip
Options = list[tuple[str, str]]
PRESENCES = {
    "in": Bilingual("正在现场", "On site now"),
    "came": Bilingual("已到场", "Attended"),
    "absent": Bilingual("未签到", "Not checked in"),
}
SORTS = {
    "name": Bilingual("按姓名", "By name"),
    "start": Bilingual("按场次时间，先早后晚", "By shift, earliest first"),
    "-start": Bilingual("按场次时间，先晚后早", "By shift, latest first"),
    "status": Bilingual("按状态", "By status"),
    "check_in": Bilingual("按签到时间，先早后晚", "By check-in, earliest first"),
    "-check_in": Bilingual("按签到时间，先晚后早", "By check-in, latest first"),
}


class NotADay(Invalid):
    """Raised when a date filter is not a valid date."""

    zh = "日期无效，请按 2026-05-04 的格式填写。"
    en = "Enter a date in the format 2026-05-04."


def pages(context: Context) -> Pages:
    """Build the pages. Team leaders and people in charge need no role; the operations restrict what
    each caller sees.
    """
    routes = Pages("rosters", __name__, url_prefix=BASE_PATH)
    _add_search_route(routes, context)
    _add_export_route(routes, context)
    _add_saved_view_routes(routes, context.store)
    _add_access_log_route(routes, context.store)
    return routes


def read_filters(params: "MultiDict[str, str]") -> dict[str, Any]:
    """Return the non-empty filters, with ``status`` as a list."""
    filters: dict[str, Any] = {
        name: params[name].strip() for name in FILTER_NAMES if params.get(name, "").strip()
    }
    if "status" in filters:
        statuses = [status for text in params.getlist("status") for status in text.split(",")]
        filters["status"] = [status.strip() for status in statuses if status.strip()]
    return filters


def to_api_params(filters: dict[str, Any], settings: ActivitySettings) -> dict[str, str]:
    """Convert page filters to API parameters. Dates become instants; ``to`` is inclusive.

    Raises NotADay.
    """
    params = {name: ",".join(v) if isinstance(v, list) else v for name, v in filters.items()}
    for name, offset in (("from", 0), ("to", 1)):
        if name in params:
            params[name] = _midnight(params[name], offset, settings, name)
    return params


def _midnight(text: str, days: int, settings: ActivitySettings, name: str) -> str:
    try:
        day = date.fromisoformat(text) + timedelta(days=days)
    except (ValueError, OverflowError):
        raise NotADay(field=name) from None
    return datetime.combine(day, time(), settings.zone).isoformat()


def _add_search_route(routes: Pages, context: Context) -> None:
    @routes.get("")
    @allow("volunteer")
    def search_rosters() -> Response:
        filters, caller = read_filters(request.args), current()
        form = Form(filters)

        def search() -> RosterPage:
            cursor = request.args.get("cursor")
            params = to_api_params(filters, context.settings) | (
                {"cursor": cursor} if cursor else {}
            )
            args = RosterArgs().load(params | {"limit": str(_PAGE_SIZE)})
            sort, cursor, limit = args.pop("sort"), args.pop("cursor"), args.pop("limit")
            return read_roster_page(Criteria(**args), sort, cursor, limit, caller, context=context)

        # Every read goes into the access log, so load nothing until the user searches.
        searched = bool(filters or "show" in request.args) and form.attempt(search)
        page = form.result if searched else None
        choices = roster_choices(
            caller,
            filters.get("organisation_id"),
            filters.get("activity_id"),
            store=context.store,
            now=context.clock(),
        )
        return show(
            "rosters/rosters.html",
            title=t("花名册", "Rosters"),
            status=form.status,
            form=form,
            roster=page,
            choices=_filter_options(choices),
            active_filters=filters,
            views=_saved_views(context.store),
            teams=team_names(page["items"], store=context.store) if page else {},
            quick=_quick_filters(context.today),
            query=urlencode(filters, doseq=True),
            first=not request.args.get("cursor"),
            statuses=STATUS_LABELS,
            flag_labels=FLAG_LABELS,
            extra_fields=EXTRA_FIELDS,
        )


def _saved_views(store: Store) -> list[dict[str, Any]]:
    rows = store.roster_views.list_for_owner(current().volunteer_id)
    return [row | {"query": urlencode(row["words"]) or "show=1"} for row in rows]


def _add_export_route(routes: Pages, context: Context) -> None:
    @routes.get("/export.<string:kind>")
    @allow("volunteer")
    def download_roster(kind: str) -> Response:
        form = Form()

        def work() -> bytes:
            params = to_api_params(read_filters(request.args), context.settings)
            args = ExportArgs().load(params | {"format": kind})
            sort, file_format = args.pop("sort"), args.pop("format")
            return export_roster(
                Criteria(**args), sort, file_format, current(), language(), context=context
            )

        if form.attempt(work):
            return download_response(
                form.result,
                kind,
                f"{context.clock().astimezone(context.zone):%Y%m%d-%H%M}",
            )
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


def _add_saved_view_routes(routes: Pages, store: Store) -> None:
    @routes.post("/views")
    @allow("volunteer")
    def save_view() -> Response:
        filters, form = read_filters(request.form), Form()
        saved_filters = {
            name: ",".join(v) if isinstance(v, list) else v for name, v in filters.items()
        }

        def work() -> None:
            view = ViewInput().load({"name": request.form.get("name", ""), "words": saved_filters})
            store.roster_views.save(current().volunteer_id, view["name"], view["words"])

        back = f"{BASE_PATH}?{urlencode(saved_filters) or 'show=1'}"
        if form.attempt(work):
            return done(back, "查询已保存。", "View saved.")
        return show(
            "rosters/saved_view.html",
            title=t("保存查询", "Save this view"),
            status=form.status,
            form=form,
            filters=saved_filters,
            back=(back, t("返回花名册", "Back to the roster")),
        )

    @routes.post("/views/<string:view_id>/delete")
    @allow("volunteer")
    def delete_view(view_id: str) -> Response:
        store.roster_views.delete(current().volunteer_id, view_id)
        return done(BASE_PATH, "查询已删除。", "View deleted.")


def _add_access_log_route(routes: Pages, store: Store) -> None:
    @routes.get("/looks")
    @allow("coordinator")
    def show_access_log() -> Response:
        cursor = request.args.get("cursor")
        args = LooksArgs().load({"cursor": cursor} if cursor else {})
        return show(
            "rosters/access_log.html",
            title=t("花名册访问记录", "Roster access log"),
            entries=list_access_log(current(), store=store, **args),
            statuses=STATUS_LABELS,
            back=(BASE_PATH, t("花名册", "Rosters")),
        )


def _filter_options(choices: Choices) -> dict[str, Options]:
    """Return (value, label) options for each filter, indenting organisations by depth."""
    min_depth = min((unit["path"].count("/") for unit in choices.organisations), default=0)
    return {
        "organisations": [
            (unit["_id"], "　" * (unit["path"].count("/") - min_depth) + unit["name"])
            for unit in choices.organisations
        ],
        "teams": [(team["_id"], team["name"]) for team in choices.teams],
        "activities": [
            (activity["_id"], f"{activity['title']} · {day(required(activity['starts_at']))}")
            for activity in choices.activities
        ],
        "shifts": [(shift["shift_id"], when(shift["start"])) for shift in choices.shifts],
        "presences": [(value, str(text)) for value, text in PRESENCES.items()],
        "statuses": [(value, t(*texts)) for value, texts in STATUS_LABELS.items()],
        "sorts": [(value, str(text)) for value, text in SORTS.items()],
    }


def _quick_filters(today: date) -> list[tuple[str, str]]:
    """Return (label, query string) shortcuts for common searches."""
    month_start = today.replace(day=1)
    last_month_end = month_start - timedelta(days=1)
    return [
        (t("今天的名单", "Today"), f"from={today}&to={today}"),
        (t("本月到场", "Attended this month"), f"from={month_start}&to={today}&presence=came"),
        (
            t("上月到场", "Attended last month"),
            f"from={last_month_end.replace(day=1)}&to={last_month_end}&presence=came",
        ),
        (t("待审核", "Pending applications"), "status=applied"),
    ]
