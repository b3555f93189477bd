"""A template's page for one calendar month, and that month's download."""

from flask import Response, make_response, redirect, request

from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.reporting.handovers import web
from services.hours.reporting.handovers.domain.refusals import IdentityTicketMissing
from services.hours.reporting.handovers.operations.months import MonthPreview
from services.hours.reporting.handovers.operations.templates import get_template
from services.hours.reporting.handovers.pages.buttons import Button, has_formulas, through_release
from services.hours.reporting.handovers.pages.urls import (
    TEMPLATES_URL,
    month_file_url,
    template_url,
)
from services.hours.reporting.handovers.store import Template
from services.hours.reporting.person_totals.domain.periods import parse_period
from services.hours.reporting.person_totals.views.labels import period_label
from shared.json_types import JsonDict
from shared.pages import Pages, done, show, t
from shared.refusal import Conflict, Invalid
from shared.security.identity_tickets import TICKET_FIELD
from shared.time.dates import add_months
from shared.time.periods import likely_months
from shared.web import allow, current

_OFFERED_MONTHS = 24


def month_pages(context: OfficeContext) -> Pages:
    routes = Pages("handover_months", __name__, url_prefix=TEMPLATES_URL)

    @routes.route("/<string:template_id>/month", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def download_month(template_id: str) -> Response:
        """Send the file of ``?month=2026-12``. The release of ID numbers posts its ticket here."""
        template = get_template(template_id, by=current(), context=context)
        month = request.args.get("month") or likely_months(context.today)[0]
        page = template_url(template_id, month)
        try:
            if "reviewed" not in request.args:
                preview = web.read_month(template, month, context)
                if web.list_unused_text(template, preview.contents, context):
                    return make_response(redirect(page, 303))
            return web.month_response(template, month, request.form.get(TICKET_FIELD), context)
        except IdentityTicketMissing:
            return make_response(redirect(page, 303))
        except (Conflict, Invalid) as error:
            return done(page, error.text("zh"), error.text("en"), is_refusal=True)

    return routes


def render_month(template: Template, context: OfficeContext) -> Response:
    month = request.args.get("month") or likely_months(context.today)[0]
    view: JsonDict = {}
    try:
        view = _describe(web.read_month(template, month, context))
        view["button"] = _choose_button(template, month, view["preview"])
        view["unused_text"] = web.list_unused_text(template, view["preview"].contents, context)
    except Invalid as error:
        view["obstacle"] = t(error.text("zh"), error.text("en"))
    months = [f"{add_months(context.today, -ago):%Y-%m}" for ago in range(_OFFERED_MONTHS)]
    years = dict.fromkeys(key[:4] for key in months)
    return show(
        "handovers/month.html",
        title=template["name"],
        back=(TEMPLATES_URL, t("按模板报送时长", "Hand hours over")),
        href=template_url(template["_id"]),
        record=template,
        organisation=context.store.replicas.known_organisation(template["organisation_id"]),
        month=month,
        months=[(key, period_label(parse_period(key))) for key in (*years, *months)],
        today=context.today,
        has_formulas=has_formulas(template),
        **view,
    )


def _describe(preview: MonthPreview) -> JsonDict:
    return {
        "preview": preview,
        "days": preview.contents.days,
        "month_label": period_label(preview.contents.days),
        "waiting": web.list_waiting(preview.unnamed, preview.people),
    }


def _choose_button(template: Template, month: str, preview: MonthPreview) -> Button | None:
    button = Button(month_file_url(template["_id"], month, is_reviewed=True), {})
    if not preview.needs_ticket:
        return button
    page = template_url(template["_id"], month)
    return through_release(button, preview.contents.named_people, page)
