"""Prepare a work report's paragraphs for the page, with their figures' sources and warnings."""

import re
from collections.abc import Sequence

from services.registers.core.figures.pages.reported import questions_for
from services.registers.core.figures.views.figures import figure_page_url
from services.registers.core.figures.views.unclear_entries import unclear_years
from services.registers.reporting.work_reports.domain.pieces import PLACEHOLDER
from services.registers.reporting.work_reports.domain.precision import format_value
from services.registers.reporting.work_reports.domain.sentences import Clause
from services.registers.reporting.work_reports.views.report import Report
from shared.json_types import JsonDict
from shared.language.english import agree
from shared.pages import t
from shared.web.problems import language

_SOURCES = {
    "checked_in": ("来自服务和培训记录：", "From service and training records: "),
    "counted": ("来自登记的数量：", "From recorded amounts: "),
    "reported": ("来自填报数据：", "From reported figures: "),
    "recorded": ("来自系统记录：", "From system records: "),
}


class ParagraphPresenter:
    """Add what the page shows beside the paragraphs of one report."""

    def __init__(self, report: Report, paragraphs: Sequence[JsonDict]) -> None:
        self._report = report
        self._clauses = report.figures.clauses
        self._labels = {*report.labels[language()].values()}
        self._unclear_years = unclear_years(
            [report.organisation["path"]], report.by, report.context
        )
        shown = {figure["name"] for paragraph in paragraphs for figure in paragraph["figures"]}
        self._last_year = report.figures.previous_of(shown) if report.figures.has_comparison else {}

    def present(self, paragraph: JsonDict) -> JsonDict:
        report = self._report
        figures = {figure["name"]: self._present_figure(figure) for figure in paragraph["figures"]}
        definitions = {
            name: self._clauses[name].figure for name in figures if name in self._clauses
        }
        pieces = [
            {
                "text": _pad_money(piece["text"]) if piece["figure"] else piece["text"],
                "figure": figures.get(piece["figure"]),
                "is_missing": bool(piece["figure"]) and piece["figure"] not in figures,
            }
            for piece in paragraph["pieces"]
        ]
        return {
            **paragraph,
            "pieces": pieces,
            "figures": [
                figure
                for name, figure in figures.items()
                if name in definitions or figure["changed_to"]
            ],
            "may_count_twice": [
                figures[name]["label"]
                for name, definition in definitions.items()
                if report.is_own and report.scope.may_count_twice(definition)
            ],
            "questions": questions_for(definitions.values(), self._unclear_years, report.scope),
            "is_orphan": report.is_orphan(paragraph["name"]),
            "unknown": self._unknown_placeholders(paragraph.get("template", "")),
        }

    def _unknown_placeholders(self, template: str) -> list[str]:
        """List the typed placeholders that match no figure."""
        matches = PLACEHOLDER.finditer(template)
        return [match[0] for match in matches if match[2] not in self._labels]

    def _present_figure(self, figure: JsonDict) -> JsonDict:
        """Add a figure's link, labels, last year's value and any change since the submission.

        ``value`` is the number in the text, and ``lines`` the API URL of the rows behind it. Only a
        submitted report's figures have ``now``, their current value.
        """
        clause = self._clauses.get(figure["name"])
        has_changed = figure.get("now", figure["value"]) != figure["value"]
        before = self._last_year.get(figure["name"])
        last_year = before.value if before else None
        return {
            **figure,
            "label": _figure_label(figure["value"], clause),
            "href": figure_page_url(figure["lines"]),
            "before": "" if last_year is None else _format_figure(last_year, clause),
            "changed_to": _format_figure(figure["now"], clause) if has_changed else "",
            "source_label": self._source_label(figure["source"], clause),
        }

    def _source_label(self, source: str, clause: Clause | None) -> str:
        if source == "reported" and clause and self._report.scope.has_returns(clause.figure):
            return t("来自报送数据等：", "From returns and other entries: ")
        return t(*_SOURCES[source])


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


def _pad_money(text: str) -> str:
    """Show a submitted "1,200.5 yuan" as "1,200.50 yuan"."""
    return re.sub(r"(?<=\.\d)(?= yuan$)", "0", text)
