"""Work report routes (/desk/report): view, edit, submit and download."""

import re
from datetime import date
from functools import partial
from urllib.parse import quote

from flask import Response, redirect, request

from services.registers.context import Context
from services.registers.figures.domain.figures import period_of
from services.registers.figures.pages.reported import questions_for
from services.registers.figures.views.figures import figure_page_url
from services.registers.figures.views.unclear_entries import UnclearYear, unclear_years
from services.registers.monitoring.views import monitoring_tables
from services.registers.replicas.views import resolve_organisation
from services.registers.work_reports.domain.outline import ANNEXES, Section
from services.registers.work_reports.domain.pieces import PLACEHOLDER, Number
from services.registers.work_reports.domain.precision import format_value
from services.registers.work_reports.domain.sentences import Clause, clauses_by_name
from services.registers.work_reports.operations import (
    MAX_PHOTOS,
    SectionEdit,
    SentenceEdit,
    add_photo,
    edit_layout,
    edit_section,
    remove_photo,
    reword_sentence,
    withdraw_report,
)
from services.registers.work_reports.schemas import (
    ReportArgs,
    ReportLayoutInput,
    ReportPhotoInput,
    ReportSectionInput,
    SentenceInput,
    WhichArgs,
)
from services.registers.work_reports.views.annex import breakdown_cell, imported_note
from services.registers.work_reports.views.document import (
    COLUMNS,
    annexes_of,
    by_organisation,
    monitoring_of,
    paper_of,
    photos_of,
)
from services.registers.work_reports.views.month_chart import month_chart
from services.registers.work_reports.views.report import Report
from services.registers.work_reports.web import as_file, load_report, photo_response, submit
from shared.documents.tables import format_full_date
from shared.documents.titles import break_title
from shared.json_types import JsonDict
from shared.language.english import agree
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.time.dates import year_in_review
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import lock_for_edit
from shared.web.schemas import QueryNumber

_YEARS = 8
_SAME_PERIOD = ("去年同期", "the same period last year")
_WHOLE_PERIOD = ("去年整个时段", "the whole period last year")
_SOURCES = {
    "checked_in": ("来自服务和培训记录：", "From service and training records: "),
    "counted": ("来自登记的数量：", "From recorded amounts: "),
    "reported": ("来自填报数据：", "From reported figures: "),
    "recorded": ("来自系统记录：", "From system records: "),
}
_CONFIRMATIONS = {
    "send": ("报送成功。", "Report submitted."),
    "take_back": ("已撤回，可以继续修改。", "Report withdrawn. You can edit it again."),
}
_RECORD_URLS = {
    "task": "/desk/tasks/",
    "project": "/desk/projects/",
    "activity": "/organise/",
    "team": "/office/teams/",
    "honour": "/office/records/honours/",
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
        return render_report_page(work_report, Form(), context)

    @routes.post("/<string:year>")
    @allow("coordinator")
    def update_report(year: str) -> Response:
        """Edit, submit or withdraw the report."""
        args = load_query(ReportArgs())
        work_report = load_report(year, args["half"], args["organisation_id"], context)
        lock_for_edit(work_report.key)
        form = _submitted_form(work_report)
        if form.attempt(lambda: _apply_form(form, work_report)):
            url = report_url(work_report.organisation["_id"], work_report.year, work_report.half)
            if form.name in ("sentence", "section") and form.value("name"):
                url += f"#{form.name}-{quote(form.value('name'))}"
            elif form.name in ("photo", "remove_photo"):
                url += "#photos"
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


def _submitted_form(report: Report) -> Form:
    """Return the posted one of the page's many forms, with the current values that it edits."""
    name = request.form.get("name")
    kind = request.form.get("form", "")
    if kind == "layout":
        return _layout_form(report)
    if not name or report.record["sent"]:
        return Form(name=kind)
    for section in report.live_sections(language()):
        if kind == "section" and section["name"] == name:
            return section_form(section, sent=True)
        for paragraph in section["paragraphs"]:
            if kind != "section" and paragraph["name"] == name:
                return sentence_form(paragraph, sent=True)
    return Form(name=kind)


def _apply_form(form: Form, report: Report) -> None:
    """Submit, withdraw or edit the report, according to the posted form."""
    match form.name:
        case "send":
            submit(report)
        case "take_back":
            withdraw_report(report)
        # Browsers omit unticked boxes, so a missing ``left`` or ``annexes`` must clear the value.
        case "section":
            data = form.load(ReportSectionInput()) | {"left": "left" in form.submitted}
            edit_section(report, SectionEdit(language(), **data))
        case "layout":
            edit_layout(report, {"annexes": []} | form.load(ReportLayoutInput()))
        case "photo":
            caption = form.load(ReportPhotoInput(only=["caption"]))["caption"]
            file = request.files.get("photo")
            add_photo(report, file.read() if file else b"", caption)
        case "remove_photo":
            remove_photo(report, form.value("photo_id"))
        case _:
            reword_sentence(report, SentenceEdit(language=language(), **form.load(SentenceInput())))


def report_url(organisation_id: str, year: int, half: int | None) -> str:
    """Return the URL of a report's page."""
    half_param = f"&half={half}" if half else ""
    return f"/desk/report/{year}?organisation_id={organisation_id}{half_param}"


def render_report_page(report: Report, form: Form, context: Context) -> Response:
    """Render the page; ``form`` is the submitted form, if any."""
    locale = language()
    sent = report.record["sent"]
    paper = paper_of(report, locale)
    editable = report.is_own and not sent
    sections = report.live_sections(locale) if editable else paper["sections"]
    clauses = clauses_by_name(report.sentences)
    unclear = unclear_years([report.organisation["path"]], report.by, context)
    readings = report.scope.readings(report.scope.indicators)
    paragraphs = [row for section in sections for row in section["paragraphs"]]
    cited = (record for row in paragraphs for record in row.get("records", ()))
    team_ids = {record["id"] for record in cited if record["kind"] == "team"}
    shown = {figure["name"] for row in paragraphs for figure in row["figures"]}
    before = report.previous_of(shown) if report.has_comparison else {}
    return show(
        "work_reports/report.html",
        unknown_indicators=[
            t(*report.scope.indicators[key].words)
            for key, reading in readings.items()
            if reading.is_unknown and not sent
        ],
        title=paper["title"],
        paper=paper,
        day=format_full_date(date.fromisoformat(paper["date"]), locale),
        editable=editable,
        section_form=section_form,
        layout=form if form.name == "layout" else _layout_form(report),
        annexes=[(name, t(*title)) for name, title in ANNEXES.items()],
        photos=photos_of(report),
        max_photos=MAX_PHOTOS,
        record_urls=_RECORD_URLS,
        unlinked_ids=report.scope.unmanaged_team_ids(team_ids),
        placeholders=_placeholders(report) if editable else [],
        status=form.status,
        form=form,
        **_filter_options(report, context),
        sent=sent,
        own=report.is_own,
        inherited=report.is_inherited,
        merged=_merged_drafts(report, context),
        has_desks=bool(context.store.desks.tree().by_id),
        breakdown_cell=partial(breakdown_cell, language=locale),
        break_title=break_title,
        year=report.year,
        organisation_id=report.organisation["_id"],
        period=period_of(report.year, report.half),
        sentence_form=sentence_form,
        submitted=form.submitted.get("name"),
        compared=report.has_comparison,
        earlier=t(*(_SAME_PERIOD if report.has_ended else _WHOLE_PERIOD)),
        here=report_url(report.organisation["_id"], report.year, report.half),
        sections=[
            {
                **section,
                "is_shown": bool(section["paragraphs"])
                or section["name"] in report.record["section_titles"],
                "paragraphs": [
                    _sentence_view(row, report, clauses, unclear, before)
                    for row in section["paragraphs"]
                ],
            }
            for section in sections
        ],
        months=month_chart(report, locale),
        monitoring=monitoring_tables(monitoring_of(report), report.year, locale),
        imported_note=imported_note(report, locale),
        organisations=by_organisation(report),
        columns=[(name, t(*labels)) for name, labels in COLUMNS.items()],
        below=_submitted_below(report, context),
    )


def sentence_form(sentence: JsonDict, *, sent: bool = False) -> EditForm:
    """Build a sentence's edit form; its ``left`` box excludes the sentence from the report."""
    return EditForm({"text": sentence["template"], "left": sentence["left"]}, "sentence", sent=sent)


def section_form(section: Section, *, sent: bool = False) -> EditForm:
    return EditForm({"title": section["title"], "left": section["left"]}, "section", sent=sent)


def _layout_form(report: Report) -> EditForm:
    return EditForm({**report.record["layout"], "annexes": annexes_of(report)}, "layout")


def _placeholders(report: Report) -> list[tuple[str, str]]:
    """List the placeholder and current text of each figure that is not zero."""
    return [
        ("{{" + label + "}}", report.text_of([{"figure": name, "about": False}], language()))
        for name, label in report.labels[language()].items()
        if report.facts[name].number.value
    ]


def _filter_options(report: Report, context: Context) -> JsonDict:
    """Return the options of the organisation, year and period filters."""
    selected = {"organisation_id": report.organisation["_id"], "year": report.year}
    years = range(context.today.year, context.today.year - _YEARS, -1)
    halves = [("", t("全年", "Whole year")), (1, t("上半年", "First half"))]
    return {
        "filter": Form({**selected, "half": report.half or ""}),
        "units": context.store.copies.choices(current().paths("coordinator")),
        "years": [(year, str(year)) for year in years],
        "halves": [*halves, (2, t("下半年", "Second half"))],
    }


def _format_figure(value: float | None, clause: Clause | None) -> str:
    """Format a value as the text does. A submitted report may outlive a cancelled item's clause."""
    if value is None:
        return "–"
    return format_value(value, clause.unit if clause else "", language())


def _figure_label(value: float | None, clause: Clause | None) -> str:
    """Say what a figure counts."""
    number = _format_figure(value, clause)
    if clause is None:
        return number
    return t(clause.zh, agree(clause.en, value or 0)).replace("{}", number, 1)


def _figure_view(
    figure: JsonDict, clause: Clause | None, before: Number | None, report: Report
) -> JsonDict:
    """Add a figure's link, labels, last year's value and any change since the submission.

    ``value`` is the number in the text, and ``lines`` the API URL of the rows behind it. Only a
    submitted report's figures have ``now``, their current value.
    """
    has_changed = figure.get("now", figure["value"]) != figure["value"]
    last_year = before.value if before else None
    return {
        **figure,
        "label": _figure_label(figure["value"], clause),
        "href": figure_page_url(figure["lines"]),
        "before": "" if last_year is None else _format_figure(last_year, clause),
        "changed_to": _format_figure(figure["now"], clause) if has_changed else "",
        "source_label": _source_label(figure, report),
    }


def _source_label(figure: JsonDict, report: Report) -> str:
    definition = report.figures.get(figure["name"])
    if figure["source"] == "reported" and definition and report.scope.has_returns(definition[0]):
        return t("来自报送数据等：", "From returns and other entries: ")
    return t(*_SOURCES[figure["source"]])


def _pad_money(text: str) -> str:
    """Show the "1,200.5 yuan" that earlier releases submitted as "1,200.50 yuan"."""
    return re.sub(r"(?<=\.\d)(?= yuan$)", "0", text)


def _sentence_view(
    sentence: JsonDict,
    report: Report,
    clauses: dict[str, Clause],
    unclear: list[UnclearYear],
    before: dict[str, Number],
) -> JsonDict:
    """Prepare a paragraph for the page, with its figures' sources and its warnings.

    ``before`` holds last year's values by figure name. In the result, ``unknown`` lists the typed
    placeholders that match no figure.
    """
    figures = {
        figure["name"]: _figure_view(
            figure, clauses.get(figure["name"]), before.get(figure["name"]), report
        )
        for figure in sentence["figures"]
    }
    pieces = [
        {
            "text": _pad_money(piece["text"]) if piece["figure"] else piece["text"],
            "figure": figures.get(piece["figure"]),
        }
        for piece in sentence["pieces"]
    ]
    labels = {*report.labels[language()].values()}
    placeholders = PLACEHOLDER.finditer(sentence.get("template", ""))
    return {
        **sentence,
        "pieces": pieces,
        "figures": [
            figure for name, figure in figures.items() if name in clauses or figure["changed_to"]
        ],
        "may_count_twice": [
            figure["label"]
            for name, figure in figures.items()
            if report.is_own
            and name in clauses
            and report.scope.may_count_twice(clauses[name].figure)
        ],
        "questions": questions_for(
            (clauses[name].figure for name in figures if name in clauses), unclear, report.scope
        ),
        # The paragraph was typed for a plan item or project that has since left the report.
        "is_orphan": report.is_orphan(sentence["name"]),
        "unknown": [match[0] for match in placeholders if match[2] not in labels],
    }


def _merged_drafts(report: Report, context: Context) -> list[tuple[str, str]]:
    """Return (organisation name, URL) for each draft that a merged organisation typed."""
    copies = context.store.copies
    year = report.year
    half = report.half
    # The first id is the organisation's own.
    ids = copies.with_predecessors([report.organisation["_id"]])[1:] if report.is_own else []
    return [
        (row["name"], report_url(key, year, half))
        for key, row in (copies.organisations(ids) if ids else {}).items()
        if context.store.reports.get(row, year, half)["texts"]
    ]


def _submitted_below(report: Report, context: Context) -> list[tuple[str, str]]:
    """Return (organisation name, URL) for each report submitted by a lower organisation."""
    path = report.organisation["path"]
    year = report.year
    half = report.half
    ids = [row["organisation_id"] for row in context.store.reports.sent_below(path, year, half)]
    names = context.store.copies.organisations(ids)
    return [(names[key]["name"], report_url(key, year, half)) for key in ids if key in names]
