"""The routes that show, edit, submit and download a work report."""

from datetime import date
from urllib.parse import quote

from flask import Response, redirect, request

from services.registers.context import Context
from services.registers.core.replicas.views import resolve_organisation
from services.registers.reporting.work_reports.pages.forms import apply_form, submitted_form
from services.registers.reporting.work_reports.pages.report import render_report_page, report_url
from services.registers.reporting.work_reports.schemas import (
    ReportArgs,
    WhichArgs,
)
from services.registers.reporting.work_reports.web import as_file, load_report, photo_response
from shared.pages import Form, Pages, done
from shared.pages.form_data import load_query
from shared.time.dates import year_in_review
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import QueryNumber

_ANCHORS = {"photo": "#photos", "remove_photo": "#photos", "shortfalls": "#shortfalls"}
_CONFIRMATIONS = {
    "send": ("报送成功。", "Report submitted."),
    "take_back": ("已撤回，可以继续修改。", "Report withdrawn. You can edit it again."),
}


class DueArgs(WhichArgs):
    """The query parameters that select a report; without ``year``, the current one."""

    year = QueryNumber(load_default=None, min=2000, max=2099)


def pages(context: Context) -> Pages:
    """Build the report routes, including the redirect to the current report."""
    routes = Pages("report", __name__, url_prefix="/desk/report")

    @routes.get("")
    @allow("coordinator")
    def redirect_to_report() -> Response:
        """Redirect to the selected or current report."""
        args = load_query(DueArgs())
        year, half = default_period(context.today)
        if args["year"]:
            year = args["year"]
            half = args["half"]
        organisation = resolve_organisation(args["organisation_id"], current(), context=context)
        return redirect(report_url(organisation["_id"], year, half), 303)  # type: ignore[return-value]

    @routes.get("/<string:year>")
    @allow("coordinator")
    def report(year: str) -> Response:
        """Show or download a report."""
        args = load_query(ReportArgs())
        work_report = load_report(year, args["half"], args["organisation_id"], context)
        if args["format"] != "json":
            return as_file(work_report, args["format"])
        return render_report_page(work_report, Form(), context, request.args.get("edit", ""))

    @routes.post("/<string:year>")
    @allow("coordinator")
    def update_report(year: str) -> Response:
        """Edit, submit or withdraw the report."""
        args = load_query(ReportArgs())
        work_report = load_report(year, args["half"], args["organisation_id"], context)
        lock_for_edit(work_report.key)
        form = submitted_form(work_report)
        if form.attempt(lambda: apply_form(form, work_report)):
            url = report_url(work_report.organisation["_id"], work_report.year, work_report.half)
            if form.name in ("sentence", "section") and form.value("name"):
                name = quote(form.value("name"))
                url += f"&edit={name}#{form.name}-{name}"
            url += _ANCHORS.get(form.name, "")
            return done(url, *_CONFIRMATIONS.get(form.name, ("已保存。", "Changes saved.")))
        return render_report_page(work_report, form, context)

    @routes.get("/<string:year>/photos/<string:report_photo_id>")
    @allow("coordinator")
    def show_photo(year: str, report_photo_id: str) -> Response:
        args = load_query(WhichArgs())
        work_report = load_report(year, args["half"], args["organisation_id"], context)
        return photo_response(work_report, report_photo_id)

    return routes


def default_period(today: date) -> tuple[int, int | None]:
    """Return the (year, half) to open by default. A half of None is the whole year.

    Until February that is last year, until August this year's first half, and then this year.
    """
    year = year_in_review(today)
    return year, 1 if year == today.year and today.month <= 8 else None
