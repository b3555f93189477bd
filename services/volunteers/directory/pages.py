"""The directory page with its filters and saved searches, and the actions on a result."""

from urllib.parse import urlencode

from flask import Response, request
from marshmallow import ValidationError
from werkzeug.datastructures import MultiDict

from services.volunteers.context import Context
from services.volunteers.directory import api as directory_api
from services.volunteers.directory.api import PAGING, DirectoryArgs, SavedSearchInput
from services.volunteers.directory.operations import (
    MessageDraft,
    export_directory,
    find_audience,
    list_all_results,
    search_directory,
    send_office_message,
)
from services.volunteers.directory.views import build_search, parse_search_term
from services.volunteers.organisations.pages import picker
from services.volunteers.people import views as people_views
from services.volunteers.people.domain.search import EXPIRING_DAYS, MESSAGES_PER_DAY
from services.volunteers.people.pages import labels
from services.volunteers.people.store.search import Search
from services.volunteers.records.pages import labels as labels_pages
from services.volunteers.records.pages.queries import AddressUnreadable
from services.volunteers.store import Store
from shared.contracts.activities_invitations import MAX_INVITEES
from shared.contracts.volunteer_fields import DAY_PARTS, WEEKDAYS
from shared.imports.http import file_response
from shared.json_types import JsonDict
from shared.language.english import agree
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.form_data import form_to_json
from shared.parsing.identity_numbers import redact
from shared.web import allow, current
from shared.web.problems import language

_MAX_TEAM_OPTIONS = 300
_SCHEMA = DirectoryArgs(exclude=("limit",))
_FILTERS = tuple(name for name in _SCHEMA.fields if name not in (*PAGING, "volunteer_ids"))
_NUMBERS = DirectoryArgs(only=("min_age", "max_age", "min_hours", "max_hours", "inactive_months"))
_DATES = ("period_from", "period_to", "last_service_from", "last_service_before")

_DIRECTORY = Bilingual("志愿者", "Volunteers")
_SKIP_REASONS = {
    "not_active": Bilingual("已停用或退出", "Suspended or left"),
    "opted_out": Bilingual("本人不接收群发通知", "Opted out of group messages"),
    "limit_reached": Bilingual(
        f"今天已收到{MESSAGES_PER_DAY}条", f"Already received {MESSAGES_PER_DAY} today"
    ),
}
_CHOICES = {
    "status": labels.STATUSES,
    "validity": {
        "valid": Bilingual("有效", "Valid"),
        "expiring": Bilingual(f"{EXPIRING_DAYS}天内到期", f"Expires within {EXPIRING_DAYS} days"),
        "expired": Bilingual("已过期", "Expired"),
    },
    "period": {
        "this_month": Bilingual("本月", "This month"),
        "last_month": Bilingual("上月", "Last month"),
        "this_year": Bilingual("今年", "This year"),
        "last_year": Bilingual("去年", "Last year"),
    },
    "served": {"true": Bilingual("是", "Yes"), "false": Bilingual("否", "No")},
    "sort": {
        "name": Bilingual("按姓名", "By name"),
        "newest": Bilingual("最新注册在前", "Newest first"),
        "most_hours": Bilingual("时长从多到少", "Most hours"),
        "fewest_hours": Bilingual("时长从少到多", "Fewest hours"),
        "recent_service": Bilingual("最近服务在前", "Most recently active"),
        "oldest_service": Bilingual("最久未服务在前", "Longest inactive"),
    },
}


def active_filters() -> dict[str, str]:
    """Return the filters that the request sets, as entered."""
    return {name: value for name in _FILTERS if (value := request.args.get(name, "").strip())}


def api_filters() -> dict[str, str]:
    """Return the request's filters as the API takes them, with any ID number removed."""
    values = active_filters()
    numbers = form_to_json(_NUMBERS, MultiDict(values))
    values |= {name: str(number) for name, number in numbers.items()}
    if term := values.pop("q", ""):
        values |= parse_search_term(redact(term))
    return values


def read_search(context: Context, *, field_errors: bool = False) -> Search:
    """Parse the request's filters. None is ever dropped, as that would widen a message's audience.

    Raises AddressUnreadable, or with ``field_errors`` ValidationError for a mistyped value.
    """
    values: JsonDict = {
        **api_filters(),
        "volunteer_ids": request.args.getlist("volunteer_ids"),
        "cursor": request.args.get("cursor") or None,
    }
    try:
        args = _SCHEMA.load(values)
    except ValidationError as error:
        if field_errors and set(error.messages) <= {*_NUMBERS.fields, *_DATES, "skill"}:
            raise
        raise AddressUnreadable() from None
    return build_search(args, current(), context)


def filter_options(store: Store) -> dict[str, dict[str, str]]:
    """Return each select field's labels by value. The current selection is always included."""
    options = {name: dict(labels_pages.options(choices)) for name, choices in _CHOICES.items()}
    selected = active_filters()
    teams, _ = store.teams.list_page(
        current().paths("coordinator"),
        under=None,
        status="active",
        cursor=None,
        limit=_MAX_TEAM_OPTIONS,
    )
    if "team_id" in selected and (team := store.teams.find(selected["team_id"])):
        teams.append(team)
    options["team_id"] = {team["_id"]: team["name"] for team in teams}
    names = [*store.people.qualification_names(), selected.get("qualification")]
    options["qualification"] = {name: name for name in names if name}
    options["available"] = {}
    for day, day_names in WEEKDAYS.items():
        slots = (f"{day}_{part}" for part in DAY_PARTS)
        options["available"][day] = t(*day_names)
        options["available"] |= {slot: str(labels.SLOTS[slot]) for slot in slots}
    return options


def directory_pages(context: Context) -> Pages:
    """Build the /office/people blueprint."""
    routes = Pages("people", __name__, url_prefix="/office/people")

    @routes.get("")
    @allow("coordinator")
    def search() -> Response:
        return _render_directory(Form(), context)

    @routes.post("")
    @allow("coordinator")
    def save_search() -> Response:
        form = Form()

        def submit() -> None:
            read_search(context)
            name, query = form.load(SavedSearchInput())["name"], api_filters()
            context.store.saved_searches.save(current().volunteer_id, name, query)

        if form.attempt(submit):
            return done(results_url(), "已保存为常用查询。", "The search has been saved.")
        return _render_directory(form, context)

    @routes.post("/searches/<string:search_id>/delete")
    @allow("coordinator")
    def delete_search(search_id: str) -> Response:
        context.store.saved_searches.delete(current().volunteer_id, search_id)
        return done("/office/people", "常用查询已删除。", "The saved search has been deleted.")

    return routes


def results_url(**extra: str) -> str:
    """Return the directory's URL with the request's filters."""
    return "/office/people?" + urlencode({**(active_filters() or {"all": "1"}), **extra})


def _render_directory(save_form: Form, context: Context) -> Response:
    """Show the results. Listing is logged as data access, so nobody is listed by default."""
    actor, store, filters = current(), context.store, active_filters()
    paths, has_query = actor.paths("coordinator"), bool(filters or request.args.get("all"))
    term = filters.get("q") or filters.get("number") or filters.get("phone_tail")
    form, results = Form({**request.args.to_dict(), "q": term}, name="filters"), None
    if has_query and form.attempt(lambda: read_search(context, field_errors=True)):
        results = search_directory(form.result, actor=actor, context=context)
    cursor = results["next_cursor"] if results else None
    return show(
        "directory/people.html",
        title=t("志愿者", "Volunteers"),
        status=max(form.status, save_form.status),
        form=form,
        save_form=save_form,
        filters=filters,
        has_query=has_query,
        units=[] if has_query else people_views.list_with_volunteer_counts(store, paths),
        saved=store.saved_searches.list_for_owner(actor.volunteer_id),
        results=results,
        period=form.result and form.result.period,
        today=context.today.isoformat(),
        url=results_url(),
        next_url=results_url(cursor=cursor) if cursor else "",
        choice=picker.build_picker(store, form, paths),
        options=filter_options(store),
        statuses=labels.STATUSES,
    )


def action_pages(context: Context) -> Pages:
    """Build the blueprint. Each page takes the directory's filters in its query string."""
    routes = Pages("people_actions", __name__, url_prefix="/office/people")

    @routes.get("/export.xlsx")
    @allow("coordinator")
    def export() -> Response:
        filters = read_search(context)
        data = export_directory(filters, "xlsx", language(), actor=current(), context=context)
        return file_response(data, f"volunteers-{context.today}", "xlsx")

    @routes.route("/message", methods=["GET", "POST"])
    @allow("coordinator")
    def write_message() -> Response:
        form, filters = Form(), read_search(context)

        def submit() -> int:
            draft = MessageDraft(**form.load(directory_api.OfficeMessageInput()))
            message = send_office_message(filters, draft, actor=current(), context=context)
            return message["recipients"]

        if form.sent and form.attempt(submit):
            count = form.result
            english = agree(f"Message sent to {count} volunteer[s].", count)
            return done(results_url(), f"消息已发给{count}人。", english)
        return show(
            "directory/people_message.html",
            title=t("群发通知", "Send a group message"),
            status=form.status,
            back=(results_url(), _DIRECTORY),
            form=form,
            audience=find_audience(filters, context),
            reasons=_SKIP_REASONS,
            max_title=directory_api.MAX_TITLE_LENGTH,
            sent=context.store.office_messages.list_sent_by(current().volunteer_id),
        )

    @routes.get("/invite")
    @allow("coordinator")
    def choose_shift() -> Response:
        """Hand the result to the activities service, which lists the shifts and invites."""
        filters = read_search(context)
        return show(
            "directory/people_invite.html",
            title=t("邀请参加活动", "Invite to a shift"),
            back=(results_url(), _DIRECTORY),
            people=list_all_results(
                filters, MAX_INVITEES, "list", actor=current(), context=context
            ),
        )

    return routes
