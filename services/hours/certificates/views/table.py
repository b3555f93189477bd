"""The columns and cells of a certificate's tables of services."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import tzinfo

from services.hours.certificates.domain.labels import LABELS, format_duration, format_spans
from services.hours.certificates.domain.lines import ServiceLine
from shared.pdf.document import GREY, INK, MARGIN, PdfDocument
from shared.pdf.table import Cell, Column, PdfTable, Row, RowStyle, TextLine

_COLUMNS = (
    ("date", 27.0),
    ("activity", 54.0),
    ("role", 24.0),
    ("place", 35.0),
    ("in_charge", 16.0),
    ("time", 22.0),
)
_SIZE = 8.5
_ROW_STYLE = RowStyle(line_height=4.3, padding=1.4, rule_below="light")
_HEADER_STYLE = replace(_ROW_STYLE, rule_above="dark")
_LINE_HEIGHT = _ROW_STYLE.height(1)
_ROWS_WITH_SEAL = 4


class Table:
    """A renderer for service tables; ``top`` and ``bottom`` are the vertical page bounds."""

    columns: tuple[tuple[str, float], ...] = _COLUMNS

    def __init__(
        self, sheet: PdfDocument, language: str, zone: tzinfo, *, top: float, bottom: float
    ) -> None:
        self._sheet, self._language, self._zone = sheet, language, zone
        self._top, self._bottom = top, bottom
        self._labels = LABELS[language]

    def draw(
        self, heading: str, lines: Sequence[ServiceLine], y: float, reserve: float = 0
    ) -> float:
        """Draw the heading and rows from ``y``; return the y position below them.

        The last rows share their page with ``reserve`` millimetres of free space.
        """
        rows = [Row(self._cells(line), _ROW_STYLE) for line in lines]
        together = _ROWS_WITH_SEAL if reserve else 1
        first_row = rows[0].height if rows[together:] else sum(r.height for r in rows) + reserve
        if y + 8 + _LINE_HEIGHT + first_row > self._bottom:
            y = self._next_page()
        self._sheet.write_at(MARGIN, y, heading, 11)
        columns = [Column(width, "R" if name == "time" else "L") for name, width in self.columns]
        headings = [[TextLine(self._labels[name], 8, GREY)] for name, _ in self.columns]
        header = Row(headings, _HEADER_STYLE)
        table = PdfTable(self._sheet, columns, header, self._bottom, self._next_page)
        return table.draw(rows, y + 8, reserve, together)

    def _next_page(self) -> float:
        self._sheet.add_page()
        return self._top

    def _cells(self, line: ServiceLine) -> list[Cell]:
        texts: dict[str, tuple[str, list[str]]] = {
            "date": (line["date"], format_spans(line["spans"], self._zone, self._language)),
            "activity": (line["title"], [line["unit"], *self._notes(line)]),
            "role": (line["role"], []),
            "place": (line["place"] or "—", []),
            "in_charge": (line["in_charge"] or "—", []),
            "time": (format_duration(line["minutes"], self._language), []),
        }
        return [self._wrap_cell(*texts[name], width - 2) for name, width in self.columns]

    def _notes(self, line: ServiceLine) -> list[str]:
        return [self._labels["in_notice"]] if line["in_notice"] else []

    def _wrap_cell(self, main: str, small: Sequence[str], width: float) -> Cell:
        """Wrap the main text, and the secondary texts that follow it in grey."""
        texts = [(main, _SIZE, INK), *((text, _SIZE - 1, GREY) for text in small)]
        return [
            TextLine(line, size, colour)
            for text, size, colour in texts
            for line in self._sheet.wrap(text, size, width)
        ]


class ImportedTable(Table):
    """A renderer for imported hours, which have a source but no times, role or location."""

    columns = (
        ("period_of_service", 27.0),
        ("activity_title", 66.0),
        ("source", 55.0),
        ("time", 30.0),
    )

    def _cells(self, line: ServiceLine) -> list[Cell]:
        texts: list[tuple[str, list[str]]] = [
            (line["date"] or self._labels["undated"], []),
            (line["title"] or "—", []),
            (line["source"], [self._labels["honorary"]] if line["honorary"] else []),
            (format_duration(line["minutes"], self._language), []),
        ]
        return [
            self._wrap_cell(*text, width - 2)
            for text, (_, width) in zip(texts, self.columns, strict=True)
        ]
