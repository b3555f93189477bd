"""Build a work report's supporting tables for the Word and Excel exports.

The work report is an organisation's annual or half-year summary, written from its statistics and
submitted to its parent organisations.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

from services.registers.views.breakdowns import COLUMNS, by_month, by_organisation
from services.registers.views.papers.labels import (
    BEFORE,
    EARLIER,
    HEADS,
    MONTH,
    MONTHS,
    SOURCES,
    TABLE,
    UNIT,
    UNITS,
    WHOLE_EARLIER,
)
from services.registers.views.report import Report

Cell = str | float | None
_EXPORTED_COLUMNS = COLUMNS | {"guests": ("服务群众人次", "Guests")}
"""The breakdown headings in downloads, which programs rely on."""


class Table(NamedTuple):
    """A titled table with an optional footnote."""

    title: str
    heads: list[str]
    rows: list[list[Cell]]
    note: str = ""


def tables_of(report: Report, language: str) -> Iterator[Table]:
    """Yield the tables of figure sources, months and organisations.

    Each includes the previous year's values if there are any.
    """
    language_index, compared, before = (
        1 if language == "en" else 0,
        report.has_comparison,
        report.previous_year,
    )
    rows: list[list[Cell]] = [
        [
            sentence["text"] if index == 0 else "",
            figure["value"],
            figure["unit"],
            SOURCES[figure["source"]][language_index],
            *([before[figure["name"]].value if figure["name"] in before else None] * compared),
        ]
        for sentence in report.included_sentences(language)
        for index, figure in enumerate(sentence["figures"])
    ]
    earlier = EARLIER if report.has_ended else WHOLE_EARLIER
    yield Table(
        TABLE[language_index],
        [labels[language_index] for labels in (*HEADS, *([earlier] * compared))],
        rows,
    )
    for title, head, breakdown in (
        (MONTHS, MONTH, by_month(report)),
        (UNITS, UNIT, by_organisation(report)),
    ):
        heads = [head[language_index]]
        for labels in _EXPORTED_COLUMNS.values():
            heads += [labels[language_index], *([BEFORE[language_index]] * compared)]
        yield Table(title[language_index], heads, [_row_cells(row, compared) for row in breakdown])


def _row_cells(row: dict[str, Any], compared: bool) -> list[Cell]:
    """Return a row's cells; with ``compared``, each value is followed by the previous year's."""
    cells: list[Cell] = [row["name"]]
    for name in COLUMNS:
        cells += [row["now"][name], *([row["before"][name]] * compared)]
    return cells
