"""Draw a certificate's table of services, wrapping cells and repeating the header on each page."""

from collections.abc import Sequence
from datetime import tzinfo

from services.hours.certificates.domain.labels import LABELS, format_duration, format_spans
from services.hours.certificates.domain.lines import ServiceLine
from shared.tables.pdf import GREY, MARGIN, WIDTH, PdfDocument

_COLUMNS = (
    ("date", 27.0),
    ("activity", 54.0),
    ("role", 24.0),
    ("place", 35.0),
    ("in_charge", 16.0),
    ("time", 22.0),
)
_SIZE, _STEP, _PAD = 8.5, 4.3, 1.4
_LINE_HEIGHT = 2 * _PAD + _STEP
Cell = tuple[list[str], list[str]]  # main text lines, and secondary lines in grey


def _row_height(cells: Sequence[Cell]) -> float:
    return 2 * _PAD + _STEP * max(len(main) + len(small) for main, small in cells)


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
        """Draw the heading, rows and subtotal from ``y``; return the y position below them.

        The last row shares its page with the subtotal and ``reserve`` millimetres of free space.
        """
        rows = [self._cells(line) for line in lines]
        needed = [_row_height(cells) for cells in rows]
        needed[-1] += _LINE_HEIGHT + reserve
        if y + 8 + _LINE_HEIGHT + needed[0] > self._bottom:
            y = self._next_page()
        self._sheet.write_at(MARGIN, y, heading, 11)
        y = self._draw_header(y + 8)
        for cells, space in zip(rows, needed, strict=True):
            if y + space > self._bottom:
                y = self._draw_header(self._next_page())
            self._draw_row(cells, y)
            y += _row_height(cells)
            self._sheet.rule(y)
        total = format_duration(sum(line["minutes"] for line in lines), self._language)
        subtotal = f"{self._labels['sum']} {total}"
        self._sheet.write_at(MARGIN, y + _PAD, subtotal, 9.5, width=WIDTH, align="R")
        return y + _LINE_HEIGHT

    def _next_page(self) -> float:
        self._sheet.add_page()
        return self._top

    def _draw_header(self, y: float) -> float:
        self._sheet.rule(y, dark=True)
        x = MARGIN
        for name, width in self.columns:
            align = "R" if name == "time" else "L"
            text = self._labels[name]
            self._sheet.write_at(x, y + _PAD, text, 8, width=width, align=align, colour=GREY)
            x += width
        y += _LINE_HEIGHT
        self._sheet.rule(y)
        return y

    def _draw_row(self, cells: Sequence[Cell], y: float) -> None:
        x = MARGIN
        for (name, width), (main, small) in zip(self.columns, cells, strict=True):
            align = "R" if name == "time" else "L"
            at = y + _PAD
            for lines, colour in ((main, None), (small, GREY)):
                for line in lines:
                    if colour:
                        self._sheet.write_at(x, at, line, _SIZE - 1, colour=colour)
                    else:
                        self._sheet.write_at(x, at, line, _SIZE, width=width, align=align)
                    at += _STEP
            x += width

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
        wrap = self._sheet.wrap
        below = [part for text in small for part in wrap(text, _SIZE - 1, width)]
        return wrap(main, _SIZE, width), below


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
