"""Build a work report's supporting tables for the Word and Excel exports.

The work report is an organisation's annual or half-year summary, written from its statistics and
submitted to its parent organisations.
"""

from collections.abc import Iterable, Iterator, Sequence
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
    imported_note,
)
from services.registers.views.report import Report

Cell = str | float | None
_EXPORTED_COLUMNS = COLUMNS | {"guests": ("服务群众人次", "Guests")}
"""The breakdown headings in downloads, which programs rely on."""


class Table(NamedTuple):
    """A titled table with an optional footnote, total row and signature lines."""

    title: str
    heads: list[str]
    rows: list[list[Cell]]
    note: str = ""
    total: Sequence[Cell] = ()
    signatures: Sequence[str] = ()
    footer: str = ""
    """A line at the foot of every printed page of a download."""
    signature_column: int | None = None
    """The column in which people sign by hand, which needs room."""
    widths: Sequence[int] = ()
    """The columns' relative widths in Word. By default they follow the text."""

    @property
    def rows_with_total(self) -> list[list[Cell]]:
        return [*self.rows, [*self.total]] if self.total else self.rows

    @property
    def signature_block(self) -> str:
        """Put the seal's line above the others, leaving room to write after each."""
        return "\n\n".join([*self.signatures[:1], ("\u3000" * 5).join(self.signatures[1:])])

    def with_total(self, columns: Iterable[int], language: str) -> "Table":
        """Add a row with the sums of these columns, or with the row count if there are none."""
        if not self.rows:
            return self
        sums = {index: round(sum(_amount(row[index]) for row in self.rows), 2) for index in columns}
        labels = ["Total" if language == "en" else "合计"]
        if not sums:
            labels.append(
                f"Records: {len(self.rows)}" if language == "en" else f"共{len(self.rows)}条"
            )
        unused = iter(labels)
        cells = range(len(self.heads))
        return self._replace(total=[sums[at] if at in sums else next(unused, "") for at in cells])

    def with_signatures(self, organisation: str, language: str) -> "Table":
        """Add the lines that an office seals, signs and dates by hand."""
        if language == "en":
            lines = (f"Submitted by (seal): {organisation}", "Prepared by:", "Checked by:", "Date:")
        else:
            day = "填报日期：\u3000\u3000年\u3000月\u3000日"
            lines = (f"填报单位（盖章）：{organisation}", "填表人：", "审核人：", day)
        return self._replace(signatures=lines)


def _amount(cell: Cell) -> float:
    return cell if isinstance(cell, int | float) else 0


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
        cells = [_row_cells(row, compared) for row in breakdown]
        yield Table(title[language_index], heads, cells, imported_note(report, language))


def _row_cells(row: dict[str, Any], compared: bool) -> list[Cell]:
    """Return a row's cells; with ``compared``, each value is followed by the previous year's."""
    cells: list[Cell] = [row["name"]]
    for name in COLUMNS:
        cells += [row["now"][name], *([row["before"][name]] * compared)]
    return cells
