"""Lay out a table in a PDF across pages, repeating its header. Lengths are in millimetres."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Literal, NamedTuple

from shared.pdf.document import INK, MARGIN, PdfDocument
from shared.pdf.typeface import FONT

Rule = Literal["light", "dark"]


class Column(NamedTuple):
    width: float
    align: str = "L"


class TextLine(NamedTuple):
    """A line of a cell, already wrapped. ``drop`` moves it down from its place."""

    text: str
    size: float
    colour: tuple[int, int, int] = INK
    drop: float = 0


Cell = Sequence[TextLine]


@dataclass(frozen=True, slots=True, kw_only=True)
class RowStyle:
    line_height: float
    padding: float = 0
    min_height: float = 0
    boxed: bool = False
    """A box round each cell, with the text set left on the line's base."""
    rule_above: Rule | None = None
    rule_below: Rule | None = None
    split_after: int | None = None
    """A row may continue on the next page after so many lines. Otherwise it moves there whole."""

    def height(self, lines: int) -> float:
        return max(self.min_height, lines * self.line_height + 2 * self.padding)


class Row(NamedTuple):
    cells: Sequence[Cell]
    style: RowStyle

    @property
    def lines(self) -> int:
        return max(1, *map(len, self.cells))

    @property
    def height(self) -> float:
        return self.style.height(self.lines)


@dataclass(frozen=True, slots=True)
class PdfTable:
    """A table at the left margin. ``new_page`` adds a page and returns its first free position."""

    pdf: PdfDocument
    columns: Sequence[Column]
    header: Row | None
    bottom: float
    new_page: Callable[[], float]

    def draw(self, rows: Sequence[Row], y: float, reserve: float = 0, together: int = 1) -> float:
        """Draw the header and rows from ``y``, and return the position below them.

        The last ``together`` rows share their page with ``reserve`` millimetres of free space.
        """
        if self.header:
            y = self._flow(self.header, y)
        for number, row in enumerate(rows, 1):
            is_kept = len(rows) - number < together
            below = reserve + sum(later.height for later in rows[number:]) if is_kept else 0
            y = self._flow(row, y, self.header, below)
        return y

    def _flow(self, row: Row, y: float, header: Row | None = None, reserve: float = 0) -> float:
        """Draw a row on as many pages as it needs, each new one starting with ``header``."""
        style = row.style
        while True:
            together = min(row.lines, style.split_after or row.lines)
            if style.height(together) + reserve > self.bottom - y:
                y = self.new_page()
                if header:
                    y = self._flow(header, y)
            if row.height <= self.bottom - y:
                return self._paint(row, y)
            count = max(1, int((self.bottom - y - 2 * style.padding) / style.line_height))
            y = self._paint(Row([cell[:count] for cell in row.cells], style), y)
            row = Row([cell[count:] for cell in row.cells], style)
            if not any(row.cells):
                return y

    def _paint(self, row: Row, y: float) -> float:
        pdf = self.pdf
        style = row.style
        x = MARGIN
        if style.rule_above:
            pdf.rule(y, dark=style.rule_above == "dark")
        for (width, align), cell in zip(self.columns, row.cells, strict=True):
            if style.boxed:
                pdf.rect(x, y, width, row.height)
            for index, (text, size, colour, drop) in enumerate(cell):
                top = y + drop + index * style.line_height
                if style.boxed:
                    pdf.set_font(FONT, size=size)
                    pdf.set_text_color(*colour)
                    pdf.text(x + style.padding, top + style.line_height, text)
                else:
                    top += style.padding
                    pdf.write_at(x, top, text, size, colour=colour, width=width, align=align)
            x += width
        y += row.height
        if style.rule_below:
            pdf.rule(y, dark=style.rule_below == "dark")
        return y
