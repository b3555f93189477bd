"""Render a work report's page.

A draft is editable for the coordinators of its own organisation. Once submitted, the page shows the
snapshot in ``report.record["sent"]`` instead.
"""

from collections.abc import Iterable
from datetime import date
from functools import partial

from flask import Response

from services.registers.context import Context
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.views.entries import format_value
from services.registers.core.figures.views.figures import figure_page_url
from services.registers.planning.monitoring.views import monitoring_tables
from services.registers.reporting.work_reports.domain.outline import ANNEXES, Section
from services.registers.reporting.work_reports.operations import (
    MAX_PHOTOS,
)
from services.registers.reporting.work_reports.pages.forms import (
    boxes_form,
    layout_form,
    section_form,
    sentence_form,
)
from services.registers.reporting.work_reports.pages.paragraphs import ParagraphPresenter
from services.registers.reporting.work_reports.views.annex import breakdown_cell, imported_note
from services.registers.reporting.work_reports.views.document import (
    COLUMNS,
    by_organisation,
    measures_of,
    monitoring_of,
    paper_of,
    photos_of,
)
from services.registers.reporting.work_reports.views.month_chart import month_chart
from services.registers.reporting.work_reports.views.report import Report
from shared.documents.tables import format_full_date
from shared.documents.titles import break_title
from shared.json_types import JsonDict
from shared.pages import Form, show, t
from shared.storage.mongo import Document
from shared.web import current
from shared.web.problems import language

_YEARS = 8
_SAME_PERIOD = ("去年同期", "the same period last year")
_WHOLE_PERIOD = ("去年整个时段", "the whole period last year")
_RECORD_URLS = {
    "task": "/desk/tasks/",
    "project": "/desk/projects/",
    "activity": "/organise/",
    "team": "/office/teams/",
    "honour": "/office/records/honours/",
}


def report_url(organisation_id: str, year: int, half: int | None) -> str:
    """Return the URL of a report's page."""
    half_param = f"&half={half}" if half else ""
    return f"/desk/report/{year}?organisation_id={organisation_id}{half_param}"


def render_report_page(report: Report, form: Form, context: Context, edit: str = "") -> Response:
    """Render the page; ``form`` is the submitted form, if any.

    Only one section has editors: that of the refused form, or else of ``edit``, which names a
    section or a paragraph.
    """
    locale = language()
    sent = report.record["sent"]
    paper = paper_of(report, locale)
    editable = report.is_own and not sent
    sections = report.live_sections(locale) if editable else paper["sections"]
    paragraphs = [row for section in sections for row in section["paragraphs"]]
    cited = (record for row in paragraphs for record in row.get("records", ()))
    team_ids = {record["id"] for record in cited if record["kind"] == "team"}
    organisations = by_organisation(report)
    presenter = ParagraphPresenter(report, paragraphs)
    outdated = report.outdated(locale) if editable else {}
    return show(
        "work_reports/report.html",
        unknown_indicators=[] if sent else _unknown_indicators(report),
        withheld_indicators=[] if sent else _withheld_indicators(report),
        title=paper["title"],
        paper=paper,
        day=format_full_date(date.fromisoformat(paper["date"]), locale),
        editable=editable,
        edited_section=_section_of(sections, form.value("name") or edit) if editable else "",
        selection={"organisation_id": report.organisation["_id"], "half": report.half or ""},
        section_form=section_form,
        layout=form if form.name == "layout" else layout_form(report),
        boxes=form if form.name == "boxes" else boxes_form(report),
        outdated=outdated,
        to_check=report.paragraphs_to_check(locale),
        shortfalls=[
            {**row, "href": figure_page_url(row["lines"])} for row in report.shortfalls(locale)
        ],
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
        compared=report.figures.has_comparison,
        earlier=t(*(_SAME_PERIOD if report.has_ended else _WHOLE_PERIOD)),
        here=report_url(report.organisation["_id"], report.year, report.half),
        sections=[_present_section(section, report, presenter) for section in sections],
        months=month_chart(report, locale),
        monitoring=monitoring_tables(monitoring_of(report), report.year, locale),
        imported_note=imported_note(report, locale),
        organisations=organisations,
        columns=[(name, t(*COLUMNS[name])) for name in measures_of(organisations)],
        below=_submitted_below(report, context),
    )


def _section_of(sections: Iterable[Section], name: str) -> str:
    """Return the name of the section that is called ``name`` or has that paragraph, or ""."""
    for section in sections:
        if name in (section["name"], *(row["name"] for row in section["paragraphs"])):
            return section["name"]
    return ""


def _present_section(section: Section, report: Report, presenter: ParagraphPresenter) -> JsonDict:
    has_typed_title = section["name"] in report.record["section_titles"]
    return {
        **section,
        "is_shown": bool(section["paragraphs"]) or has_typed_title,
        "paragraphs": [*map(presenter.present, section["paragraphs"])],
    }


def _unknown_indicators(report: Report) -> list[str]:
    """Name the running totals that lack an earlier entry to subtract."""
    indicators = report.scope.indicators
    readings = report.scope.readings(indicators)
    return [t(*indicators[key].words) for key, reading in readings.items() if reading.is_unknown]


def _withheld_indicators(report: Report) -> list[str]:
    """Name what the draft withholds, with what the caller's own organisation entered of it."""
    labels = []
    for key, reading in report.figures.withheld_readings.items():
        indicator = report.scope.indicators[key]
        label = t(*indicator.words)
        if reading.own_value is not None:
            own = format_value(reading.own_value, indicator)
            label += t(f"（本级填报{own}）", f" (entered here: {own})")
        labels.append(label)
    return labels


def _placeholders(report: Report) -> list[tuple[str, str]]:
    """List the placeholder and current text of each figure that is not zero."""
    return [
        ("{{" + label + "}}", report.text_of([{"figure": name, "about": False}], language()))
        for name, label in report.figures.labels[language()].items()
        if report.figures.facts[name].number.value and not report.figures.is_retired(name)
    ]


def _filter_options(report: Report, context: Context) -> JsonDict:
    """Return the options of the organisation, year and period filters."""
    selected = {"organisation_id": report.organisation["_id"], "year": report.year}
    years = range(context.today.year, context.today.year - _YEARS, -1)
    halves = [("", t("全年", "Whole year")), (1, t("上半年", "First half"))]
    return {
        "filter": Form({**selected, "half": report.half or ""}),
        "units": context.store.replicas.choices(current().paths("coordinator")),
        "years": [(year, str(year)) for year in years],
        "halves": [*halves, (2, t("下半年", "Second half"))],
    }


def _merged_drafts(report: Report, context: Context) -> list[tuple[str, str]]:
    """Return (organisation name, URL) for each draft that a merged organisation typed."""
    replicas = context.store.replicas
    year = report.year
    half = report.half
    # The first id is the organisation's own.
    ids = replicas.with_predecessors([report.organisation["_id"]])[1:] if report.is_own else []
    return [
        (row["name"], report_url(key, year, half))
        for key, row in (replicas.organisations(ids) if ids else {}).items()
        if _has_typed_text(context.store.reports.get(row, year, half))
    ]


def _has_typed_text(record: Document) -> bool:
    return bool(record["texts"]) or any(any(boxes.values()) for boxes in record["boxes"].values())


def _submitted_below(report: Report, context: Context) -> list[tuple[str, str]]:
    """Return (organisation name, URL) for each report submitted by a lower organisation."""
    path = report.organisation["path"]
    year = report.year
    half = report.half
    ids = [row["organisation_id"] for row in context.store.reports.sent_below(path, year, half)]
    names = context.store.replicas.organisations(ids)
    return [(names[key]["name"], report_url(key, year, half)) for key in ids if key in names]
