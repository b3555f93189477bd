"""Render the work report page."""

from calendar import month_name

from flask import Response

from services.registers.context import Context
from services.registers.domain.report.rendering import inflect_unit
from services.registers.domain.report.wording import Number
from services.registers.http.report_changes import MAX_SENTENCE_LENGTH
from services.registers.views.breakdowns import COLUMNS, by_month, by_organisation
from services.registers.views.figures import figure_page_url
from services.registers.views.papers.labels import (
    SOURCES,
    format_number,
    title_of,
)
from services.registers.views.report import Report
from shared.json_types import JsonDict
from shared.pages import EditForm, Form, show, t
from shared.web import current
from shared.web.problems import language

_YEARS = 8
_SAME_PERIOD = ("去年同期", "the same period last year")
_WHOLE_PERIOD = ("去年整个时段", "the whole period last year")
_UNIT_LABELS = {"pieces": "items", "in all": "in total"}
"""Page labels for units that downloads and the API word differently."""


def report_url(organisation_id: str, year: int, half: int | None) -> str:
    """Return the URL of a report's page."""
    half_param = f"&half={half}" if half else ""
    return f"/desk/report/{year}?organisation_id={organisation_id}{half_param}"


def render_report_page(report: Report, form: Form, context: Context) -> Response:
    """Render the page; ``form`` is the submitted form, if any."""
    locale, sent = language(), report.record["sent"]
    sentences = report.said(locale) if sent else report.live_sentences(locale)
    return show(
        "registers/report.html",
        title=title_of(report, locale),
        status=form.status,
        form=form,
        **_filter_options(report, context),
        sent=sent,
        own=report.is_own,
        longest=MAX_SENTENCE_LENGTH,
        plain=format_number,
        year=report.year,
        sentence_form=sentence_form,
        submitted=form.submitted.get("name"),
        compared=report.has_comparison,
        earlier=t(*(_SAME_PERIOD if report.over else _WHOLE_PERIOD)),
        here=report_url(report.organisation["_id"], report.year, report.half),
        sentences=[
            _sentence_view(row, report.before, locale) for row in sentences if not row.get("left")
        ],
        left=[row for row in sentences if row.get("left")],
        months=[{**row, "name": _month(row["name"])} for row in by_month(report)],
        organisations=by_organisation(report),
        columns=[(name, t(*labels)) for name, labels in COLUMNS.items()],
        below=_submitted_below(report, context),
    )


def sentence_form(sentence: JsonDict, *, sent: bool = False) -> EditForm:
    return EditForm({"text": sentence["text"], "left": sentence["left"]}, "sentence", sent=sent)


def _month(number: str) -> str:
    return t(f"{number}月", month_name[int(number)])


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


def _sentence_view(sentence: JsonDict, before: dict[str, Number], locale: str) -> JsonDict:
    """Add each figure's drill-down link, source label and previous-year value to a sentence."""
    figures = {
        figure["name"]: {
            **figure,
            "unit": inflect_unit(_UNIT_LABELS.get(figure["unit"], figure["unit"]), figure["value"]),
            "href": figure_page_url(figure["lines"]),
            "before": before[figure["name"]].value if figure["name"] in before else None,
            "said": SOURCES[figure["source"]][1 if locale == "en" else 0],
        }
        for figure in sentence["figures"]
    }
    pieces = [{**piece, "figure": figures.get(piece["figure"])} for piece in sentence["pieces"]]
    return {**sentence, "pieces": pieces, "figures": [*figures.values()]}


def _submitted_below(report: Report, context: Context) -> list[tuple[str, str]]:
    """Return (organisation name, URL) for each report submitted by a lower organisation."""
    path, year, half = report.organisation["path"], report.year, report.half
    ids = [row["organisation_id"] for row in context.store.reports.sent_below(path, year, half)]
    names = context.store.copies.organisations(ids)
    return [(names[key]["name"], report_url(key, year, half)) for key in ids if key in names]
