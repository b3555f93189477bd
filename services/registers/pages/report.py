"""Work report routes (/desk/report): view, edit, submit and download."""

from datetime import date

from flask import Response, redirect, request

from services.registers.context import Context
from services.registers.http.report_changes import SentenceInput, reword, submit, withdraw
from services.registers.http.reports import ReportArgs, WhichArgs, as_file, load_report
from services.registers.pages.report_page import render_report_page, report_url, sentence_form
from services.registers.views.organisations import resolve_organisation
from services.registers.views.report import Report
from shared.pages import Form, Pages, done
from shared.pages.form_data import load_query
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import lock_for_edit
from shared.web.schemas import QueryNumber


class DueArgs(WhichArgs):
    year = QueryNumber(load_default=None, min=2000, max=2099)


def pages(context: Context) -> Pages:
    """Build the report routes, including the redirect to the current report."""
    routes = Pages("report", __name__, url_prefix="/desk/report")

    @routes.get("")
    @allow("coordinator")
    def due() -> Response:
        args = load_query(DueArgs())
        year, half = default_period(context.today)
        if args["year"]:
            year, half = args["year"], args["half"]
        organisation = resolve_organisation(args["organisation_id"], current(), context=context)
        return redirect(report_url(organisation["_id"], year, half), 303)  # type: ignore[return-value]

    @routes.get("/<string:year>")
    @allow("coordinator")
    def report(year: str) -> Response:
        args = load_query(ReportArgs())
        work_report = load_report(year, args["half"], args["organisation_id"], context)
        if args["format"] != "json":
            return as_file(work_report, args["format"])
        return render_report_page(work_report, Form(), context)

    @routes.post("/<string:year>")
    @allow("coordinator")
    def write(year: str) -> Response:
        args = load_query(ReportArgs())
        work_report = load_report(year, args["half"], args["organisation_id"], context)
        lock_for_edit(work_report.key)
        form = _submitted_form(work_report)
        if form.attempt(lambda: _apply_form(form, work_report, context)):
            url = report_url(work_report.organisation["_id"], work_report.year, work_report.half)
            return done(url, "已保存。", "Changes saved.")
        return render_report_page(work_report, form, context)

    return routes


def default_period(today: date) -> tuple[int, int | None]:
    """Return the default (year, half): last year until February, the first half until August, then
    this year.
    """
    if today.month <= 2:
        return today.year - 1, None
    return today.year, 1 if today.month <= 8 else None


def _submitted_form(report: Report) -> Form:
    name = request.form.get("name")
    for sentence in report.live_sentences(language()) if name and not report.record["sent"] else ():
        if sentence["name"] == name:
            return sentence_form(sentence, sent=True)
    return Form(name=request.form.get("form", ""))


def _apply_form(form: Form, report: Report, context: Context) -> None:
    """Submit, withdraw or edit the report, according to the posted form."""
    if form.name == "send":
        submit(report, context)
    elif form.name == "take_back":
        withdraw(report, context)
    else:
        reword(report, form.load(SentenceInput()), context)
