"""A template's page, with its next hand-over, corrections and history, and a hand-over's page.

The routes that send a file accept GET only for WeChat's download links, which
shared/pages/downloads.py answers before the view runs.
"""

from collections.abc import Iterable
from datetime import date
from urllib.parse import parse_qsl, urlencode

from flask import Response, make_response, redirect, request

from services.hours.core.page_components.pages.office import OfficeContext, get_denial_message
from services.hours.reporting.handovers import schemas, web
from services.hours.reporting.handovers.domain.services import count_times, list_people, sum_minutes
from services.hours.reporting.handovers.operations import handing_over
from services.hours.reporting.handovers.operations.comparison import compare
from services.hours.reporting.handovers.operations.corrections import (
    describe_corrections,
    set_corrections_settled,
)
from services.hours.reporting.handovers.operations.pending import (
    Pending,
    count_imported_minutes,
    describe_pending,
    needs_ticket,
    preview,
)
from services.hours.reporting.handovers.operations.templates import get_template
from services.hours.reporting.handovers.pages.buttons import Button, has_formulas, through_release
from services.hours.reporting.handovers.pages.months import render_month
from services.hours.reporting.handovers.pages.urls import (
    HANDOVERS_URL,
    TEMPLATES_URL,
    handover_url,
    template_url,
)
from services.hours.reporting.handovers.store import Handover, Template
from services.hours.reporting.person_totals.domain.table import TableTooLong
from shared.json_types import JsonDict
from shared.pages import Form, Pages, Undo, done, show, t
from shared.pages.form_data import load_query
from shared.people.namesakes import Namesakes
from shared.refusal import Conflict, Invalid, Refusal
from shared.security.identity_tickets import TICKET_FIELD
from shared.web import allow, current

_HISTORY_ROWS = 24
# The ids for the confirmation's Undo button travel in a cookie, which limits their number.


def template_pages(context: OfficeContext) -> Pages:
    routes = Pages("handover_overview", __name__, url_prefix=TEMPLATES_URL)

    @routes.get("/<string:template_id>")
    @allow("coordinator")
    def show_template(template_id: str) -> Response:
        template = get_template(template_id, by=current(), context=context)
        if not template["is_confirmed"]:
            return make_response(redirect(f"{template_url(template_id)}/columns", 303))
        asks_for_new = "to" in request.args or "cursor" in request.args
        if "month" in request.args or (template.get("period") == "month" and not asks_for_new):
            return render_month(template, context)
        return _render_template(template, context)

    @routes.route("/<string:template_id>/handovers", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def create_handover(template_id: str) -> Response:
        """Record the hand-over. After the release of ID numbers, answer with the file at once.

        Only WeChat's download link uses GET, and it is served earlier.
        """
        get_template(template_id, by=current(), context=context)
        if request.method != "POST":
            return make_response(redirect(template_url(template_id), 303))
        values = dict(parse_qsl(request.form.get("carry", "")))
        if ticket := request.form.get(TICKET_FIELD):
            values[TICKET_FIELD] = ticket
        try:
            wanted = web.to_request(schemas.NewHandover().load(values), context)
            handover = handing_over.hand_over(template_id, wanted, by=current(), context=context)
        except (Conflict, Invalid) as error:
            return _refuse(template_url(template_id), error)
        if ticket:
            return web.file_response(handover["_id"], ticket, context)
        return done(
            handover_url(handover["_id"]),
            "这些时长已记为已报送，请下载文件并交给接收单位。",
            "Recorded as handed over. Download the file.",
        )

    return routes


def correction_pages(context: OfficeContext) -> Pages:
    routes = Pages("handover_corrections", __name__, url_prefix=TEMPLATES_URL)

    @routes.post("/<string:template_id>/corrections")
    @allow("coordinator")
    def mark(template_id: str) -> Response:
        href = template_url(template_id)
        get_template(template_id, by=current(), context=context)
        if not request.form.get("correction_ids"):
            return done(
                href, "请先勾选要处理的更正。", "Tick at least one correction.", is_refusal=True
            )
        keys = Form().load(schemas.HandoverCorrectionIds())["correction_ids"]
        is_settled = "reopen" not in request.form
        try:
            set_corrections_settled(
                template_id, keys, is_settled=is_settled, by=current(), context=context
            )
        except Conflict as error:
            return _refuse(href, error)
        if not is_settled:
            return done(href, "所选更正已改回未处理。", "Reopened.")
        undo = Undo(request.path, {"correction_ids": ",".join(keys), "reopen": "1"})
        return done(href, "所选更正已标为已处理。", "Marked as dealt with.", undo=undo)

    return routes


def handover_pages(context: OfficeContext) -> Pages:
    routes = Pages("handovers", __name__, url_prefix=HANDOVERS_URL)

    @routes.get("/<string:handover_id>")
    @allow("coordinator")
    def show_handover(handover_id: str) -> Response:
        contents = handing_over.get_contents(handover_id, by=current(), context=context)
        template = contents.template
        href = handover_url(handover_id)
        has_numbers = needs_ticket(template, contents.people.values(), current())
        button = Button(f"{href}/file", {})
        filled = handing_over.describe_handover(
            contents, web.build_figures_reader(context), context=context
        )
        return show(
            "handovers/handover.html",
            title=t("报送记录", "Hand-over"),
            back=(template_url(template["_id"]), template["name"]),
            href=href,
            record=template,
            handover=contents.handover,
            unused_text=web.list_unused_text(template, filled, context),
            omitted_people=contents.omitted_people,
            staff=_name_staff([contents.handover], context),
            has_formulas=has_formulas(template),
            button=through_release(button, contents.people, href) if has_numbers else button,
        )

    @routes.route("/<string:handover_id>/file", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def download_file(handover_id: str) -> Response:
        """Send the file. Only WeChat's download link uses GET, and it is served earlier."""
        if request.method != "POST":
            handing_over.get_handover(handover_id, by=current(), context=context)
            return make_response(redirect(handover_url(handover_id), 303))
        try:
            return web.file_response(handover_id, request.form.get(TICKET_FIELD), context)
        except (Conflict, Invalid) as error:
            return _refuse(handover_url(handover_id), error)

    @routes.post("/<string:handover_id>/undo")
    @allow("coordinator")
    def undo(handover_id: str) -> Response:
        handover = handing_over.undo_handover(handover_id, by=current(), context=context)
        return done(
            template_url(handover["template_id"]),
            "报送已撤销，这些时长会列入下一次报送。",
            "Undone. These hours go into the next hand-over.",
        )

    return routes


def _render_template(template: Template, context: OfficeContext) -> Response:
    last = load_query(schemas.PendingHoursArgs())["last"] or context.today
    cursor = request.args.get("cursor")
    history, next_cursor = context.store.handovers.page(template["_id"], cursor, _HISTORY_ROWS)
    view: JsonDict = {}
    try:
        comparison = compare(template, context)
        view["corrections"] = describe_corrections(
            comparison.corrections[: schemas.MAX_MARKED], context
        )
        view["correction_count"] = len(comparison.corrections)
        view["settled"] = describe_corrections(comparison.settled[-schemas.MAX_MARKED :], context)
        pending = preview(template, comparison, last, by=current(), context=context)
        view |= _describe_pending(template, pending, context)
        view |= _describe_imported(template, last, context)
    except Invalid as error:
        view["obstacle"] = t(error.text("zh"), error.text("en"))
    return show(
        "handovers/template.html",
        title=template["name"],
        back=(TEMPLATES_URL, t("按模板报送时长", "Hand hours over")),
        href=template_url(template["_id"]),
        record=template,
        organisation=context.store.replicas.known_organisation(template["organisation_id"]),
        last=last,
        today=context.today,
        history=history,
        next_cursor=next_cursor,
        staff=_name_staff(history, context),
        has_formulas=has_formulas(template),
        **view,
    )


def _describe_pending(template: Template, pending: Pending, context: OfficeContext) -> JsonDict:
    view: JsonDict = {"waiting": web.list_waiting(pending.waiting, pending.people)}
    if not pending.ready:
        return view
    href = template_url(template["_id"])
    people = list_people(pending.ready)
    carry = urlencode({"to": pending.last, "fingerprint": pending.fingerprint})
    button = Button(f"{href}/handovers", {"carry": carry})
    contents = describe_pending(
        template, pending, web.build_figures_reader(context), context=context
    )
    return view | {
        "unused_text": web.list_unused_text(template, contents, context),
        "people_count": len(people),
        "service_count": count_times(pending.ready),
        "ready_minutes": sum_minutes(pending.ready),
        "first_date": min(service["date"] for service in pending.ready),
        "last_date": max(service["date"] for service in pending.ready),
        "obstacle": get_denial_message(lambda: handing_over.check_size(template, pending.ready)),
        "button": through_release(button, people, href) if pending.needs_ticket else button,
    }


def _describe_imported(template: Template, last: date, context: OfficeContext) -> JsonDict:
    try:
        minutes = count_imported_minutes(template, last, web.build_figures_reader(context))
    except TableTooLong:
        return {"is_imported_unknown": True}
    return {"imported_minutes": minutes}


def _name_staff(handovers: Iterable[Handover], context: OfficeContext) -> dict[str, str]:
    ids = set()
    for handover in handovers:
        ids.add(handover["by"])
        if "undone" in handover:
            ids.add(handover["undone"]["by"])
    people = context.store.replicas.people(ids)
    namesakes = Namesakes(people.values())
    return {key: namesakes.label(people.get(key, {})) for key in ids}


def _refuse(href: str, error: Refusal) -> Response:
    return done(href, error.text("zh"), error.text("en"), is_refusal=True)
