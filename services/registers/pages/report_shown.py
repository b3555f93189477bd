"""Render the work report page."""

from calendar import month_name
from typing import Any

from flask import Response

from services.registers.context import Context
from services.registers.domain.report.telling import fitting
from services.registers.domain.report.wording import Number
from services.registers.http.report_changes import LONGEST
from services.registers.views.figures import page_of
from services.registers.views.papers.words import EARLIER, SOURCES, WHOLE_EARLIER, plain, title_of
from services.registers.views.report import Report
from services.registers.views.spread import COLUMNS, by_month, by_unit
from shared.pages import EditForm, Form, show, t
from shared.web import current
from shared.web.problems import language

Plain = dict[str, Any]
_YEARS = 8


def address_of(organisation_id: str, year: int, half: int | None) -> str:
    """Return the URL of a report's page."""
    half_param = f"&half={half}" if half else ""
    return f"/desk/report/{year}?organisation_id={organisation_id}{half_param}"


def shown(report: Report, form: Form, context: Context) -> Response:
    """Render the page; ``form`` is the submitted form, if any."""
    locale, sent = language(), report.made["sent"]
    sentences = report.said(locale) if sent else report.told(locale)
    return show(
        "registers/report.html",
        title=title_of(report, locale),
        status=form.status,
        form=form,
        **_choices(report, context),
        sent=sent,
        own=report.own,
        longest=LONGEST,
        plain=plain,
        year=report.year,
        sentence_form=sentence_form,
        submitted=form.submitted.get("name"),
        compared=report.compared,
        earlier=t(*(EARLIER if report.over else WHOLE_EARLIER)),
        here=address_of(report.organisation["_id"], report.year, report.half),
        sentences=[
            _sentence(row, report.before, locale) for row in sentences if not row.get("left")
        ],
        left=[row for row in sentences if row.get("left")],
        months=[{**row, "name": _month(row["name"])} for row in by_month(report)],
        organisations=by_unit(report),
        columns=[(name, t(*labels)) for name, labels in COLUMNS.items()],
        below=_below(report, context),
    )


def sentence_form(sentence: Plain, *, sent: bool = False) -> EditForm:
    return EditForm({"text": sentence["text"], "left": sentence["left"]}, "sentence", sent=sent)


def _month(number: str) -> str:
    return t(f"{number}月", month_name[int(number)])


def _choices(report: Report, context: Context) -> Plain:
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


def _sentence(sentence: Plain, before: dict[str, Number], locale: str) -> Plain:
    """Add each figure's drill-down link, source label and previous-year value to a sentence."""
    figures = {
        figure["name"]: {
            **figure,
            "unit": fitting(figure["unit"], figure["value"]),
            "href": page_of(figure["lines"]),
            "before": before[figure["name"]].value if figure["name"] in before else None,
            "said": SOURCES[figure["source"]][1 if locale == "en" else 0],
        }
        for figure in sentence["figures"]
    }
    pieces = [{**piece, "figure": figures.get(piece["figure"])} for piece in sentence["pieces"]]
    return {**sentence, "pieces": pieces, "figures": [*figures.values()]}


def _below(report: Report, context: Context) -> list[tuple[str, str]]:
    """Return (organisation name, URL) for each report submitted by a lower organisation."""
    path, year, half = report.organisation["path"], report.year, report.half
    ids = [row["organisation_id"] for row in context.store.reports.sent_below(path, year, half)]
    names = context.store.copies.organisations(ids)
    return [(names[key]["name"], address_of(key, year, half)) for key in ids if key in names]
