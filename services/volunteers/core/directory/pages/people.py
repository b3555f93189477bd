"""The routes of the directory, its saved searches and the actions on a result.

The filters stay in the query string, also for a POST. ``read_search`` parses them, and
``results_url`` links to the directory with them and any changes. ``form.attempt`` runs an action,
and stores either its ``result`` or the errors.
"""

from datetime import date
from functools import partial
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.core.directory.operations.message_texts import (
    clean_message,
    list_copied_messages,
)
from services.volunteers.core.directory.operations.messages import (
    MessageDraft,
    find_audience,
    send_office_message,
)
from services.volunteers.core.directory.operations.results import (
    DirectoryRow,
    export_directory,
    list_all_results,
    search_directory,
)
from services.volunteers.core.directory.pages.filters import (
    active_filters,
    api_filters,
    build_filter_bar,
    list_emptying_filters,
    read_search,
    results_url,
)
from services.volunteers.core.directory.schemas import (
    MAX_TITLE_LENGTH,
    OfficeMessageInput,
    SavedSearchInput,
)
from services.volunteers.core.directory.store import OfficeMessage
from services.volunteers.core.organisations.domain.tree import final_successor
from services.volunteers.core.organisations.pages import picker
from services.volunteers.core.people import views as people_views
from services.volunteers.core.people.domain.search import MESSAGES_PER_DAY, Search
from services.volunteers.core.people.pages.badges import Badge, qualification_badge, status_badge
from shared.contracts.activities_invitations import MAX_INVITEES
from shared.contracts.hours_people import MAX_PRINTED_PEOPLE
from shared.contracts.volunteer_background import BACKGROUND_FIELDS, word_background
from shared.imports.web import file_response
from shared.office.group_messages import describe_sent_message, find_unseen_preview
from shared.office.hours_table_links import COMMEND_URL, STAR_CERTIFICATES_URL
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.navigation import Link
from shared.pages.words import short_date
from shared.web import allow, current
from shared.web.problems import language

_DIRECTORY = Bilingual("查询结果", "Search results")
_SKIP_REASONS = {
    "not_active": Bilingual("已停用或退出", "Suspended or left"),
    "opted_out": Bilingual("本人不接收群发通知", "Opted out of group messages"),
    "limit_reached": Bilingual(
        f"今天已收到{MESSAGES_PER_DAY}条", f"Already received {MESSAGES_PER_DAY} today"
    ),
}
_LAST_MONTH = {"period": "last_month", "served": "true", "sort": "most_hours"}
_LAST_MONTH_LABEL = Bilingual("上月参加服务", "Active last month")
_PRESETS = {
    "status=active&inactive_months=6": Bilingual("半年未服务", "Inactive for six months"),
    "status=active&validity=expiring": Bilingual("资格即将到期", "Qualifications expiring"),
    "status=active&incomplete=true": Bilingual("仅按姓名登记", "Entered by name only"),
}


class Row(NamedTuple):
    """A row of the directory. An active volunteer has no ``status`` badge."""

    person: DirectoryRow
    status: Badge | None
    qualifications: list[Badge]
    last_served: str
    background: dict[str, str]


def directory_pages(context: Context) -> Pages:
    """Build the /office/people blueprint."""
    routes = Pages("people", __name__, url_prefix="/office/people")

    @routes.get("")
    @allow("coordinator")
    def search() -> Response:
        return _render_directory(Form(), context)

    @routes.get("/by-organisation")
    @allow("coordinator")
    def count_by_organisation() -> Response:
        paths = current().paths("coordinator")
        return show(
            "directory/by_organisation.html",
            title=t("各组织志愿者人数", "Volunteers by organisation"),
            units=people_views.list_with_volunteer_counts(context.store, paths),
            presets={urlencode(_LAST_MONTH): _LAST_MONTH_LABEL, **_PRESETS},
        )

    @routes.post("")
    @allow("coordinator")
    def save_search() -> Response:
        form = Form()

        def submit() -> None:
            # Called only to reject invalid filters before they are saved.
            read_search(context)
            name = form.load(SavedSearchInput())["name"]
            query = api_filters()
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


def _render_directory(save_form: Form, context: Context) -> Response:
    """Show a page of the results, which is logged as data access."""
    actor = current()
    store = context.store
    filters = active_filters()
    term = filters.get("q") or filters.get("number") or filters.get("phone_tail")
    form = Form({**request.args.to_dict(), "q": term}, name="filters")
    results = None
    if form.attempt(lambda: read_search(context, field_errors=True)):
        results = search_directory(form.result, actor=actor, context=context)
    cursor = results["next_cursor"] if results else None
    return show(
        "directory/people.html",
        title=t("人员", "People"),
        # Respond with the error status if either form has failed.
        status=max(form.status, save_form.status),
        form=form,
        save_form=save_form,
        filters=filters,
        is_filtered=bool(filters.keys() - {"sort"}),
        bar=build_filter_bar(store, context.today),
        emptying=list_emptying_filters(context) if results and not results["total"] else [],
        organisations=picker.list_filter_options(store, form, actor.paths("coordinator")),
        last_month=_offer_last_month(filters),
        merger=_describe_merger(filters.get("organisation_id"), context) if results else "",
        presets=_PRESETS,
        saved=store.saved_searches.list_for_owner(actor.volunteer_id),
        total=results["total"] if results else None,
        undecided=_offer_undecided(results["undecided"], filters) if results else None,
        rows=[_build_row(row, context.today) for row in results["items"]] if results else [],
        period=form.result and form.result.period,
        url=results_url(),
        next_url=results_url(cursor=cursor) if cursor else "",
    )


def _describe_merger(organisation_id: str | None, context: Context) -> str:
    """Explain why a filter by a merged organisation lists its successor's members."""
    get = context.store.organisations.get
    if not organisation_id or not (organisation := get(organisation_id)).get("merger"):
        return ""
    old = organisation["name"]
    new = final_successor(organisation_id, get)["name"]
    return t(
        f"{old}已并入{new}，以下按{new}查询。",
        f"{old} has merged into {new}, so this searches {new}.",
    )


def _offer_last_month(filters: dict[str, str]) -> Link | None:
    """Return a link that narrows the results to last month, unless they have a period already."""
    if filters.keys() & {"period", "period_from", "period_to"}:
        return None
    return Link(results_url(**_LAST_MONTH), str(_LAST_MONTH_LABEL))


def _offer_undecided(count: int, filters: dict[str, str]) -> Link | None:
    """Return a link to those who could not be judged, labelled with the details that they lack."""
    if not count:
        return None
    lacking = [
        t(field.zh, field.en) for name, field in BACKGROUND_FIELDS.items() if name in filters
    ]
    if filters.keys() & {"min_age", "max_age"}:
        lacking.append(t("出生日期", "date of birth"))
    return Link(results_url(undecided="true"), t("或", " or ").join(lacking), False, count)


def _build_row(person: DirectoryRow, today: date) -> Row:
    return Row(
        person,
        None if person["status"] == "active" else status_badge(person["status"]),
        [qualification_badge(entry, today) for entry in person["all_qualifications"]],
        _describe_last_service(person["last_service"], today),
        word_background(person["background"], language()),
    )


def _describe_last_service(last: str | None, today: date) -> str:
    """Shorten a day of this year. Imported hours may be dated only by year or month."""
    if last is None or len(last) < len("YYYY-MM-DD"):
        return last or "–"
    return short_date(date.fromisoformat(last), today)


def _preview_message(form: Form, filters: Search, context: Context) -> str:
    draft = MessageDraft(**form.load(OfficeMessageInput()))
    typed = [draft.title, draft.text]
    recipient_ids = find_audience(filters, context).recipient_ids
    cleaned = clean_message(typed, recipient_ids, current(), context)
    return find_unseen_preview(form, "\n".join(typed), "\n".join(cleaned))


def action_pages(context: Context) -> Pages:
    """Build the blueprint. Each page takes the directory's filters in its query string."""
    routes = Pages("people_actions", __name__, url_prefix="/office/people")

    @routes.route("/export.xlsx", methods=["GET", "POST"])
    @allow("coordinator")
    def export() -> Response:
        """Send the result. Only a form can ask for the whole phone numbers, and no link."""
        filters = read_search(context)
        whole_phones = "whole_phones" in request.form
        data = export_directory(
            filters, "xlsx", language(), whole_phones=whole_phones, actor=current(), context=context
        )
        return file_response(
            data, f"volunteers-{context.today}", "xlsx", f"志愿者名册-{context.today}"
        )

    @routes.route("/message", methods=["GET", "POST"])
    @allow("coordinator")
    def write_message() -> Response:
        form = Form()
        filters = read_search(context)

        def submit() -> OfficeMessage:
            draft = MessageDraft(**form.load(OfficeMessageInput()))
            return send_office_message(filters, draft, actor=current(), context=context)

        is_valid = form.sent and form.attempt(partial(_preview_message, form, filters, context))
        unseen = form.result if is_valid else ""
        if is_valid and not unseen and form.attempt(submit):
            unreachable = form.result.get("unreachable", 0)
            notice = describe_sent_message(form.result["recipients"], unreachable)
            # Unreachable recipients have neither an account nor email. If there are any, open the
            # list of sent messages, where the sender can copy the text to pass it on.
            url = f"{request.full_path.rstrip('?')}#sent" if unreachable else results_url()
            return done(url, notice.zh, notice.en)
        return show(
            "directory/people_message.html",
            title=t("群发通知", "Send a group message"),
            status=form.status,
            back=(results_url(), _DIRECTORY),
            form=form,
            audience=find_audience(filters, context),
            unseen=unseen,
            reasons=_SKIP_REASONS,
            max_title=MAX_TITLE_LENGTH,
            sent=list_copied_messages(current(), context),
        )

    @routes.get("/print-certificates")
    @allow("coordinator")
    def hand_over_for_certificates() -> Response:
        """Hand the result to the hours service, which issues the certificates."""
        return _pass_result_to("/office/hours/certificates/print", context)

    @routes.get("/commend")
    @allow("coordinator")
    def hand_over_for_commendation() -> Response:
        """Hand the result to the hours service, with the year if the search is of one year."""
        period = read_search(context).period
        if period and period.first.year == period.last.year:
            return _pass_result_to(COMMEND_URL, context, for_year=period.first.year)
        return _pass_result_to(COMMEND_URL, context)

    @routes.get("/star-certificates")
    @allow("coordinator")
    def hand_over_for_star_certificates() -> Response:
        return _pass_result_to(STAR_CERTIFICATES_URL, context)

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


def _pass_result_to(url: str, context: Context, **query: object) -> Response:
    """Redirect to another service's page with the ids of the result. Raises TooManyResults."""
    filters = read_search(context)
    people = list_all_results(filters, MAX_PRINTED_PEOPLE, "list", actor=current(), context=context)
    query["volunteer_ids"] = ",".join(person["volunteer_id"] for person in people)
    return make_response(redirect(f"{url}?{urlencode(query, safe=',')}", 303))
