"""Lay out text, tables and photos as PDF/A-2b. The same input always gives the same bytes."""

from collections.abc import Sequence
from html import escape
from io import BytesIO

from PIL import Image

from shared.annual_archives.items import Section
from shared.pdf.document import GREY, MARGIN, PdfDocument
from shared.pdf.table import Column, PdfTable, Row, RowStyle, TextLine
from shared.pdf.typeface import FONT

# In points.
_TEXT_SIZE = 10.5
_TABLE_SIZE = 8.5
# In millimetres.
_PADDING = 1.2
_PHOTO_HEIGHT = 112.0
_NARROW_COLUMN = 12.0
_ROW_STYLE = RowStyle(line_height=4.6, padding=_PADDING, boxed=True, split_after=6)
_PORTRAIT_COLUMNS = 8
# In place of fpdf2's metadata, which holds the current time.
_XMP = """<x:xmpmeta xmlns:x="adobe:ns:meta/">
<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:dc="http://purl.org/dc/elements/1.1/"
 xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/" pdfaid:part="2" pdfaid:conformance="B">
<dc:title><rdf:Alt><rdf:li xml:lang="x-default">{title}</rdf:li></rdf:Alt></dc:title>
</rdf:Description></rdf:RDF></x:xmpmeta>"""


class ArchivePdf(PdfDocument):
    """A document with ``number`` and the page number on each page. Wide tables turn the paper."""

    def __init__(self, title: str, number: str, sections: Sequence[Section]) -> None:
        super().__init__(archival=True)
        self._number = number
        self._top = 0.0
        self._is_wide = any(len(section.columns) > _PORTRAIT_COLUMNS for section in sections)
        self.set_xmp_metadata(_XMP.format(title=escape(self.clean(title))))
        self.set_lang("zh-CN")
        self.alias_nb_pages("")  # or a typed {nb} would become the page count
        self.creation_date = None  # type: ignore[assignment]
        self._new_page()
        self.paragraph(title, 17, "C")
        for section in sections:
            self.heading(section.heading)
            self.paragraph(section.text)
            if section.rows:
                self._table(section)

    def heading(self, text: str) -> None:
        """Draw a heading, on a new page if little would fit below it."""
        self._top += 3
        self._make_room(30)
        self.paragraph(text, 13)

    def paragraph(self, text: str, size: float = _TEXT_SIZE, align: str = "L") -> None:
        for line in self._lines(text, size, self.epw):
            self._make_room(size * 0.6)
            self.write_at(MARGIN, self._top, line, size, width=self.epw, align=align)
            self._top += size * 0.6

    def photo(self, content: bytes, caption: str) -> bool:
        """Embed a JPEG without recompressing it. Return False if it cannot be decoded."""
        try:
            with Image.open(BytesIO(content), formats=["JPEG"]) as image:
                image.load()
                source = BytesIO(content) if image.mode == "RGB" else image.convert("RGB")
        except (OSError, ValueError, Image.DecompressionBombError):
            return False
        height = min(_PHOTO_HEIGHT, self.epw * image.height / image.width)
        self._make_room(height + 12)
        self.image(source, MARGIN, self._top + 4, self.epw, height, keep_aspect_ratio=True)
        self._top += height + 5
        self.paragraph(caption, align="C")
        return True

    def _table(self, section: Section) -> None:
        rows = [["" if cell is None else str(cell) for cell in row] for row in section.rows]
        widths = self._widths([section.columns, *rows]) if section.columns else [42, self.epw - 42]
        header = self._row(section.columns, widths) if section.columns else None
        table = PdfTable(self, [*map(Column, widths)], header, self.h - MARGIN, self._new_page)
        self._top = table.draw([self._row(row, widths) for row in rows], self._top)

    def _widths(self, rows: Sequence[Sequence[str]]) -> list[float]:
        """Give narrow columns the width that they need, and share the rest among the others."""
        self.set_font(FONT, size=_TABLE_SIZE)
        needed = []
        for column in zip(*rows, strict=True):
            longest = self.clean(max(column, key=lambda text: len(text.encode("gb18030"))))
            needed.append(max(_NARROW_COLUMN, self.get_string_width(longest) + 3 * _PADDING))
        widths = [*needed]
        left = self.epw
        for placed, index in enumerate(sorted(range(len(needed)), key=needed.__getitem__)):
            widths[index] = min(needed[index], left / (len(needed) - placed))
            left -= widths[index]
        return [width + left / len(widths) for width in widths]

    def _row(self, texts: Sequence[str], widths: Sequence[float]) -> Row:
        cells = [
            self._lines(text, _TABLE_SIZE, max(4, width - 2 * _PADDING)) or [""]
            for text, width in zip(texts, widths, strict=True)
        ]
        return Row([[TextLine(line, _TABLE_SIZE) for line in cell] for cell in cells], _ROW_STYLE)

    def _lines(self, text: str, size: float, width: float) -> list[str]:
        return [line for part in text.splitlines() for line in self.wrap(part, size, width)]

    def _make_room(self, height: float) -> None:
        if height > self.h - MARGIN - self._top:
            self._new_page()

    def _new_page(self) -> float:
        self.add_page(orientation="L" if self._is_wide else "P")
        self.set_draw_color(*GREY)
        self.write_at(MARGIN, 9, self._number, 9, colour=GREY, width=self.epw, align="R")
        self.write_at(MARGIN, self.h - 13, f"— {self.page} —", 9, width=self.epw, align="C")
        self._top = MARGIN + 2
        return self._top
