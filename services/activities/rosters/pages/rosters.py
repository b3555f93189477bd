"""Office pages to search and export rosters, save views and read the access log.

A roster is a filtered list of sign-ups. ``filters`` holds texts by FILTER_NAMES, except that
``status`` is a list. ``q`` is the search text, and ``phone_tail`` the end of a phone number. A
saved view stores its filters as ``words``. The path "/" means a role for the whole site.
"""

from datetime import date, datetime, time, timedelta
from typing import Any, NamedTuple
from urllib.parse import urlencode

from flask import Response, request
from werkzeug.datastructures import MultiDict

from services.activities.context import Context
from services.activities.programme.views import describe_start
from services.activities.replicas.domain import VolunteerReplica
from services.activities.rosters.operations.rosters import (
    RosterPage,
    count_unconfirmed,
    export_roster,
    read_own_people,
    read_roster_page,
)
from services.activities.rosters.pages.selections import PRESENCES, list_presets, name_export
from services.activities.rosters.schemas import ExportArgs, LooksArgs, RosterArgs, ViewInput
from services.activities.rosters.views import (
    Choices,
    list_access_log,
    list_views,
    roster_choices,
    team_names,
)
from services.activities.rosters.web import CONTENT_TYPES
from services.activities.settings import ActivitySettings
from services.activities.sign_ups.domain.roster_rows import EXTRA_FIELDS, FLAG_LABELS, STATUS_LABELS
from services.activities.sign_ups.operations.roster_access import Criteria, find_own_volunteer
from services.activities.store import Store
from shared.language.english import agree
from shared.pages import Bilingual, Form, Pages, Undo, done, show, t
from shared.pages.navigation import Link
from shared.pages.periods import list_periods
from shared.pages.words import day, on_day, when
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.web import allow, current
from shared.web.files import serve_file
from shared.web.problems import language

BASE_PATH = "/office/rosters"
_PAGE_SIZE = 50
FILTER_NAMES = (
    "organisation_id", "activity_id", "shift_id", "team_id", "from", "to", "status", "presence",
    "q", "phone_tail", "sort", "volunteer_id",
)  # fmt: skip
Options = list[tuple[str, str]]
SORTS = {
    "name": Bilingual("按姓名", "By name"),
    "start": Bilingual("按场次时间升序", "By shift, earliest first"),
    "-start": Bilingual("按场次时间降序", "By shift, latest first"),
    "status": Bilingual("按状态", "By status"),
    "check_in": Bilingual("按签到时间升序", "By check-in, earliest first"),
    "-check_in": Bilingual("按签到时间降序", "By check-in, latest first"),
}
_STATUS_TONES = {
    "accepted": "success",
    "applied": "info",
    "waitlisted": "warning",
    "no_show": "danger",
}
# The labels for an access-log entry's ``form``, which features all over this service write.
_LOGGED_ACTIONS = {
    "page": Bilingual("在线查看", "Viewed"),
    "csv": Bilingual("导出 CSV", "Exported as CSV"),
    "xlsx": Bilingual("导出 Excel", "Exported as XLSX"),
    "paper": Bilingual("打印", "Opened for printing"),
    "offline": Bilingual("下载用于离线点名", "Downloaded for an offline roll call"),
    "walk_in": Bilingual("现场登记时查找", "Searched for a walk-in"),
    "search": Bilingual("排班时查找", "Searched for people for a duty"),
    "emergency": Bilingual("查看紧急联系人", "Viewed emergency contacts"),
    "kiosk_code": Bilingual("查看或打印签到号", "Opened a kiosk code"),
    "new_kiosk_code": Bilingual("生成或更换签到号", "Issued a kiosk code"),
}


class NotADay(Invalid):
    zh = "日期无效，请按 2026-05-04 的格式填写。"
    en = "Enter a date in the format 2026-05-04."


def pages(context: Context) -> Pages:
    """Build the pages. Team leaders and people in charge need no role; the operations restrict what
    each caller sees.
    """
    routes = Pages("rosters", __name__, url_prefix=BASE_PATH)
    _add_search_route(routes, context)
    _add_people_route(routes, context)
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
    params = _join_statuses(filters)
    if params.get("presence") == "absent":  # the API's "absent" includes unconfirmed attendance
        params["presence"] = "not_checked_in"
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
        # ``show`` marks a search that the user made, even one with every filter cleared.
        if preset := list_presets(context.today).get(request.args.get("preset", "")):
            filters = (_get_scope(filters) or _default_scope(caller, choices)) | preset.filters
        elif not filters and "show" not in request.args:
            filters = _default_filters(caller, choices, context.today)
        form = Form(filters)
        options = _filter_options(choices, filters)

        def search() -> tuple[RosterPage, int]:
            params = to_api_params(filters, context.settings)
            if cursor:
                params["cursor"] = cursor
            args = RosterArgs().load(params | {"limit": str(_PAGE_SIZE)})
            sort = args.pop("sort")
            after = args.pop("cursor")
            limit = args.pop("limit")
            criteria = Criteria(**args)
            page = read_roster_page(criteria, sort, after, limit, caller, context=context)
            if "no_show" in criteria.statuses or criteria.presence == "not_checked_in":
                return page, count_unconfirmed(criteria, caller, context=context)
            return page, 0

        page: RosterPage | None = None
        unconfirmed = 0
        wants_results = bool(filters) or "show" in request.args
        if wants_results and form.attempt(search):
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
            chips=_build_chips(filters, form, options, name, context.today),
            active_filters=_join_statuses(filters),
            views=_saved_views(context.store),
            teams=_join_team_names(page, context.store) if page else {},
            at=context.clock(),
            query=urlencode(filters, doseq=True),
            tab_queries=_schedule_queries(filters, form),
            # Links keep the filters, also the default ones, which the URL does not state.
            there=lambda **changes: _roster_url(filters | {"cursor": cursor} | changes),
            is_first=not cursor,
            next_week_url="" if cursor else _next_week_url(filters, context.today),
            can_publish=caller.has("organiser"),
            has_log=caller.has("coordinator"),
            statuses=STATUS_LABELS,
            status_tones=_STATUS_TONES,
            flag_labels=FLAG_LABELS,
            extra_fields=EXTRA_FIELDS,
        )


def _default_filters(caller: Identity, choices: Choices, today: date) -> dict[str, Any]:
    """Return this week in the caller's organisations or first team, if they have either."""
    scope = _default_scope(caller, choices)
    if scope or caller.paths("organiser"):
        return _week_filters(today) | {"sort": "start"} | scope
    return {}


def _default_scope(caller: Identity, choices: Choices) -> dict[str, str]:
    """Return the filter that a site-wide role or a team's leader needs before she sees any row."""
    paths = caller.paths("organiser")
    if "/" in paths and choices.organisations:
        return {"organisation_id": choices.organisations[0]["_id"]}
    if not paths and choices.teams:
        return {"team_id": choices.teams[0]["_id"]}
    return {}


def _get_scope(filters: dict[str, Any]) -> dict[str, str]:
    return {name: filters[name] for name in ("organisation_id", "team_id") if name in filters}


def _name_person(
    filters: dict[str, Any], person: VolunteerReplica | None, page: RosterPage | None
) -> str:
    """Name the volunteer whom the filters choose, from her profile or else from a visible row."""
    if "volunteer_id" not in filters:
        return ""
    if person:
        return person["name"]
    if page and page["items"]:
        return page["items"][0]["name"]
    return t("所选志愿者", "Chosen volunteer")


def _week_filters(day: date) -> dict[str, str]:
    monday = day - timedelta(days=day.weekday())
    return {"from": str(monday), "to": str(monday + timedelta(days=6))}


def _next_week_url(filters: dict[str, Any], today: date) -> str:
    """Return next week's address if the filters select this week's whole roster, or else ""."""
    scope = ("sort", "organisation_id", "team_id")
    other_filters = {name: value for name, value in filters.items() if name not in scope}
    if other_filters != _week_filters(today):
        return ""
    return _roster_url(filters | _week_filters(today + timedelta(weeks=1)))


def _roster_url(filters: dict[str, Any]) -> str:
    params = {name: value for name, value in filters.items() if value}
    return f"{BASE_PATH}?{urlencode({'show': '1', **params}, doseq=True)}"


def _join_statuses(filters: dict[str, Any]) -> dict[str, str]:
    return {name: ",".join(v) if isinstance(v, list) else v for name, v in filters.items()}


class _Chips(NamedTuple):
    """The small buttons above the roster, each of which sets or removes one filter."""

    periods: list[Link]
    presets: list[Link]
    removable: list[Link]  # the filters in use that have no chip of their own
    has_hidden_error: bool  # a filter in the folded part of the form is invalid


def _build_chips(
    filters: dict[str, Any], form: Form, options: dict[str, Options], person_name: str, today: date
) -> _Chips:
    periods = list_periods(
        today,
        filters.get("from", ""),
        filters.get("to", ""),
        lambda first, last: _roster_url(filters | {"from": first, "to": last}),
    )
    scope = _get_scope(filters)
    presets = [
        Link(
            _roster_url(scope | {"preset": name}),
            str(preset.label),
            filters == scope | preset.filters,
        )
        for name, preset in list_presets(today).items()
    ]
    removable = []
    labels = {
        "activity_id": dict(options["activities"]).get(filters.get("activity_id", "")),
        "shift_id": dict(options["shifts"]).get(filters.get("shift_id", "")),
        "presence": dict(options["presences"]).get(filters.get("presence", "")),
        "volunteer_id": person_name,
        "phone_tail": t("电话尾号 ", "Phone ending in ") + filters.get("phone_tail", ""),
    }
    for name, text in labels.items():
        if name in filters and text:
            # Removing the activity also removes its shift.
            dependent = {"shift_id": ""} if name == "activity_id" else {}
            removable.append(Link(_roster_url(filters | dependent | {name: ""}), text))
    hidden_fields = {*labels, "sort"}
    return _Chips(periods, presets, removable, bool(form.errors.keys() & hidden_fields))


def _schedule_queries(filters: dict[str, Any], form: Form) -> dict[str, str]:
    """Return the query strings with which the schedule's tabs keep the date and the filters."""
    params = _get_scope(filters)
    if "from" in request.args and "from" in filters:  # chosen by the user, not the default week
        params["date"] = filters["from"]
    schedule = urlencode(params) if form.status == 200 else ""
    tabs = dict.fromkeys((f"/office/schedule{end}" for end in ("", "/day", "/month")), schedule)
    return tabs | {BASE_PATH: urlencode(filters, doseq=True)}


def _summarise(page: RosterPage) -> str:
    """Return the total and the counts by status, which only the first page has."""
    if not (counts := page["counts"]):
        return ""
    total = sum(counts.values())
    text = t(f"共 {total} 人次", agree(f"{total} sign-up[s]", total))
    # Counting stops at 10,000 rows.
    if not page["counted_all"]:
        text += t("以上", " or more")
    parts = [f"{t(*STATUS_LABELS[status])} {count}" for status, count in sorted(counts.items())]
    return text + t("：", ": ") + t("、", ", ").join(parts)


def _join_team_names(page: RosterPage, store: Store) -> dict[str, str]:
    """Return each row's teams as one text, by sign-up id."""
    names = team_names(page["items"], store=store)
    comma = t("、", ", ")
    return {
        row["sign_up_id"]: comma.join(names[key] for key in row["team_ids"] if key in names)
        for row in page["items"]
    }


def _saved_views(store: Store) -> list[dict[str, Any]]:
    rows = list_views(current(), store)
    return [row | {"query": urlencode(row["words"]) or "show=1"} for row in rows]


def _add_people_route(routes: Pages, context: Context) -> None:
    @routes.get("/people")
    @allow("organiser")
    def list_own_people() -> Response:
        caller = current()
        text = request.args.get("q", "").strip()
        search = RosterArgs().load({"q": text} if text else {}).get("text")
        root = context.store.copies.root() if "/" in caller.paths("organiser") else None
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
            roster_url=_roster_url({"organisation_id": scope, "sort": "-start"}),
        )


def _add_export_route(routes: Pages, context: Context) -> None:
    @routes.get("/export.<string:kind>")
    @allow("volunteer")
    def download_roster(kind: str) -> Response:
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


def _add_saved_view_routes(routes: Pages, store: Store) -> None:
    @routes.post("/views")
    @allow("volunteer")
    def save_view() -> Response:
        saved_filters = _join_statuses(read_filters(request.form))
        form = Form()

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
        view = next((row for row in _saved_views(store) if row["_id"] == view_id), None)
        store.roster_views.delete(current().volunteer_id, view_id)
        undo = Undo(f"{BASE_PATH}/views", view["words"] | {"name": view["name"]}) if view else None
        return done(BASE_PATH, "查询已删除。", "View deleted.", undo=undo)


def _add_access_log_route(routes: Pages, store: Store) -> None:
    @routes.get("/looks")
    @allow("coordinator")
    def show_access_log() -> Response:
        given = {key: request.args.get(key) for key in ("cursor", "only_unmasked")}
        args = LooksArgs().load({key: value for key, value in given.items() if value})
        entries = list_access_log(current(), store=store, **args)
        return show(
            "rosters/access_log.html",
            title=t("花名册访问记录", "Roster access log"),
            entries=entries,
            subjects=_name_rosters([entry["filter"] for entry in entries["items"]], store),
            only_unmasked=args["only_unmasked"],
            actions=_LOGGED_ACTIONS,
        )


def _name_rosters(logged: list[dict[str, Any]], store: Store) -> list[str]:
    """Say which list each of these logged filters opened."""
    ids = [filters.get("activity_id") or filters.get("shift_id") or "" for filters in logged]
    titles = store.activities.find_titles(ids, current().paths("coordinator"))
    return [titles.get(key) or _name_roster(row) for key, row in zip(ids, logged, strict=True)]


def _name_roster(filters: dict[str, Any]) -> str:
    """Name a logged list that has no activity title, from the keys that its feature logged.

    ``code_of`` is the number of a volunteer whose kiosk code was opened, and ``month`` is a duty's
    month as YYYY-MM.
    """
    if number := filters.get("code_of"):
        return t(f"志愿者（编号{number}）", f"Volunteer no. {number}")
    if month := filters.get("month"):
        return t(f"{on_day(month)}值班表", f"Duty sheet for {on_day(month)}")
    if filters.get("list") == "duty_sheet":
        return t("值班表", "Duty sheet")
    if filters.get("list") == "day_schedule":
        return t("每日排班", "Day's schedule")
    if "volunteer_id" in filters:
        return t("一位志愿者的报名和考勤", "One volunteer's shifts")
    return t("服务队花名册", "Team roster") if "team_id" in filters else t("花名册", "Roster")


def _filter_options(choices: Choices, filters: dict[str, Any]) -> dict[str, Options]:
    """Return (value, label) options for each filter, indenting organisations by depth.

    A chosen id that is not on offer is added, so that changing one chip keeps the other filters.
    """
    min_depth = min((unit["path"].count("/") for unit in choices.organisations), default=0)
    options = {
        "organisations": [
            (unit["_id"], "　" * (unit["path"].count("/") - min_depth) + unit["name"])
            for unit in choices.organisations
        ],
        "teams": [(team["_id"], team["name"]) for team in choices.teams],
        "activities": [
            (activity["_id"], f"{activity['title']} · {describe_start(activity, day)}")
            for activity in choices.activities
        ],
        "shifts": [(shift["shift_id"], when(shift["start"])) for shift in choices.shifts],
        "presences": [(value, str(text)) for value, text in PRESENCES.items()],
        "statuses": [(value, t(*texts)) for value, texts in STATUS_LABELS.items()],
        "sorts": [(value, str(text)) for value, text in SORTS.items()],
    }
    for key, name, label in (
        ("organisations", "organisation_id", t("所选组织", "Chosen organisation")),
        ("teams", "team_id", t("所选服务队", "Chosen team")),
        ("activities", "activity_id", t("所选活动", "Chosen activity")),
        ("shifts", "shift_id", t("所选场次", "Chosen shift")),
    ):
        if name in filters and filters[name] not in dict(options[key]):
            options[key].append((filters[name], label))
    return options
