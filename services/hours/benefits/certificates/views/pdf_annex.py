"""Draw a certificate's annex on as many pages as it needs. Lengths are in millimetres."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial

from services.hours.benefits.certificates.domain.annex import Annex, AnnexCell, AnnexSection
from shared.pdf.document import GREY, INK, MARGIN, WIDTH, PdfDocument
from shared.pdf.table import Cell, Column, PdfTable, Row, RowStyle, TextLine

BOTTOM = 274.0
_TOP = MARGIN + 9
_SERVICE_WIDTHS = (9.0, 24.0, 49.0, 23.0, 32.0, 17.0, 24.0)
_IMPORTED_WIDTHS = (9.0, 24.0, 62.0, 53.0, 30.0)
_SIZE = 8.5
_ROW_STYLE = RowStyle(line_height=4.3, padding=1.4, rule_below="light")
_HEADER_STYLE = replace(_ROW_STYLE, rule_above="dark")
_TITLE_HEIGHT = 8.0
_TOTAL_HEIGHT = 10.0


@dataclass(frozen=True, slots=True)
class AnnexPages:
    """The annex's pages. Each has the certificate's ``number`` and the ``holder`` at its top."""

    sheet: PdfDocument
    number: str
    holder: str

    def draw(self, annex: Annex) -> None:
        y = self._add_page()
        self.sheet.write_at(MARGIN, y, annex.title, 16, width=WIDTH, align="C")
        y += 9
        for line in self.sheet.wrap(annex.issuer, 9, WIDTH):
            self.sheet.write_at(MARGIN, y, line, 9, width=WIDTH, align="C")
            y += 4.5
        for section in annex.sections:
            reserve = _TOTAL_HEIGHT if section is annex.sections[-1] else 0
            y = self._draw_section(section, y + 4, reserve)
        self.sheet.write_at(MARGIN, y + 3, annex.total, 10.5, width=WIDTH, align="R")

    def _add_page(self) -> float:
        sheet = self.sheet
        sheet.add_page()
        holder = sheet.wrap(self.holder, 8.5, WIDTH / 2, max_lines=1)[0]
        sheet.write_at(MARGIN, MARGIN - 4, holder, 8.5, colour=GREY)
        sheet.write_at(MARGIN, MARGIN - 4, self.number, 8.5, colour=GREY, width=WIDTH, align="R")
        sheet.rule(MARGIN + 2)
        return _TOP

    def _draw_section(self, section: AnnexSection, y: float, reserve: float) -> float:
        """Draw a table, whose last row leaves ``reserve`` free, and return the position below."""
        widths = _IMPORTED_WIDTHS if section.kind == "imported" else _SERVICE_WIDTHS
        rows = [Row(self._wrap_row(cells, widths), _ROW_STYLE) for cells in section.rows]
        header = Row([[TextLine(text, 8, GREY)] for text in section.headings], _HEADER_STYLE)
        first_row = rows[0].height + (0 if rows[1:] else reserve)
        if y + _TITLE_HEIGHT + header.height + first_row > BOTTOM:
            y = self._add_page()
        self.sheet.write_at(MARGIN, y, section.title, 11)
        columns = [*map(Column, widths[:-1]), Column(widths[-1], "R")]
        table = PdfTable(self.sheet, columns, header, BOTTOM, partial(self._continue, section))
        return table.draw(rows, y + _TITLE_HEIGHT, reserve)

    def _continue(self, section: AnnexSection) -> float:
        y = self._add_page()
        self.sheet.write_at(MARGIN, y, section.continued_title, 11)
        return y + _TITLE_HEIGHT

    def _wrap_row(self, cells: Sequence[AnnexCell], widths: Sequence[float]) -> list[Cell]:
        return [self._wrap(cell, width - 1.5) for cell, width in zip(cells, widths, strict=True)]

    def _wrap(self, cell: AnnexCell, width: float) -> Cell:
        """Wrap the main text, and the secondary texts that follow it in grey."""
        texts = [(cell.text, _SIZE, INK), *((text, _SIZE - 1, GREY) for text in cell.details)]
        return [
            TextLine(line, size, colour)
            for text, size, colour in texts
            for line in self.sheet.wrap(text, size, width)
        ]
