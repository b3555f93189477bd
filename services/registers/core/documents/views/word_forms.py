"""Word documents that are not running text: a form's grid and a certificate.

Both should fit one page, so the text's height is estimated in order to choose a font size. Sizes
are in points unless a name says millimetres.

A row's ``size`` is a category, not a font size. A "long" row holds the main text, takes up the
page's spare height, and alone may continue on the next page. ``row.with_columns()`` gives each box
with its first column. A box's ``closing`` is the text at its bottom right, below the room for a
stamp. Two ideographic spaces (U+3000) stand for a paragraph's indent in the estimates.
"""

import io
from collections.abc import Sequence
from typing import Any

from services.registers.core.documents.views.grids import Box, Grid, GridRow, fit_photo
from shared.documents.tables import count_lines
from shared.documents.word import OfficialDocument
from shared.parsing.text import clean_text

_RED = "A4161A"
_FORM_SIZE = 12
_SMALL_SIZE = 10.5
_FORM_SPACING = 1.25
_FORM_HEIGHT_MM = 252  # allows for other fonts
_PADDING_MM = 2
_SEAL_SPACE_MM = 6
_CERTIFICATE_SIZES = (30, 26, 22, 18, 14)  # in points
APPROVAL_SIZE = 18  # at most
_CERTIFICATE_WIDTH_MM = 225
_TEXT_HEIGHT_MM = 78
_CODE_WIDTH_MM = 60
_FOOT_HEIGHT_MM = 40
_SPACING = 1.55
_MM_PER_POINT = 25.4 / 72


def _fitting_size(paragraphs: Sequence[str], width_mm: float, height_mm: float) -> int:
    """Return the largest of the certificate's font sizes at which the text fits an area.

    If it fits at none, return the smallest.
    """
    for size in _CERTIFICATE_SIZES:
        lines = count_lines("\n".join(paragraphs), width_mm, size)
        if lines * size * _SPACING * _MM_PER_POINT <= height_mm:
            break
    return size


def certificate_text_size(recipient: str, text: str, approval: str) -> int:
    """Return the font size that keeps a certificate on one page, in Word and in a browser."""
    width = _CERTIFICATE_WIDTH_MM - 8
    lines = count_lines(approval, width, APPROVAL_SIZE) if approval else 0
    height = _TEXT_HEIGHT_MM - lines * APPROVAL_SIZE * _SPACING * _MM_PER_POINT
    return _fitting_size([recipient, "\u3000" * 2 + text], width, height)


def certificate_issuer_size(issuer: str) -> int:
    """Return the font size of the issuer's name and of the date below it."""
    width = _CERTIFICATE_WIDTH_MM - _CODE_WIDTH_MM - 8
    # The empty paragraph reserves the date's line.
    return min(22, _fitting_size([issuer, ""], width, _FOOT_HEIGHT_MM))


def _row_height_mm(grid: Grid, row: GridRow, size: float) -> float:
    heights = [float(row.min_height_mm)]
    for column, box in row.with_columns():
        width = sum(grid.widths[column : column + box.columns]) - _PADDING_MM
        indent = "\u3000" * 2 if row.size == "long" and box.kind == "prose" else ""
        lines = filter(str.strip, f"{box.text}\n{box.closing}".splitlines())
        count = sum(count_lines(indent + line, width, size) for line in lines)
        space = _PADDING_MM + (_SEAL_SPACE_MM if box.closing else 0)
        heights.append(count * size * _FORM_SPACING * _MM_PER_POINT + space)
    return max(heights)


def _spare_height_mm(grid: Grid, size: float) -> float:
    """Estimate the room left on the form's first page with text of ``size`` points."""
    # The 22-point title takes 34 points a line. A gap of 10 and the caption's line follow.
    heading = 34 * count_lines(grid.title, sum(grid.widths), 22) + 10 + size * _SPACING
    rows = sum(_row_height_mm(grid, row, size) for row in grid.rows)
    return _FORM_HEIGHT_MM - heading * _MM_PER_POINT - rows


class GridDocument(OfficialDocument):
    """A form with merged cells, in small print if it would not fit one page otherwise."""

    def __init__(self, grid: Grid) -> None:
        from docx.oxml import OxmlElement
        from docx.oxml.ns import qn
        from docx.shared import Mm, Pt

        super().__init__(grid.title)
        page = self._document.sections[0]
        page.top_margin = Mm(17)
        page.bottom_margin = Mm(17)
        page.footer_distance = Mm(8)
        self._document.paragraphs[0].paragraph_format.space_after = Pt(10)
        size = _FORM_SIZE if _spare_height_mm(grid, _FORM_SIZE) >= 0 else _SMALL_SIZE
        spare = _spare_height_mm(grid, size)
        _write(self._add("", "Cell"), grid.caption, size, "LEFT")
        table = _add_table(self._document, len(grid.rows), grid.widths, "Table Grid")
        # Pad each cell by 1 mm, which is 57 twentieths of a point ("dxa").
        margins = OxmlElement("w:tblCellMar")
        for side in ("top", "left", "bottom", "right"):
            margins.append(OxmlElement(f"w:{side}", {qn("w:w"): "57", qn("w:type"): "dxa"}))
        table._tbl.tblPr.find(qn("w:tblLayout")).addnext(margins)
        for index, (line, row) in enumerate(zip(table.rows, grid.rows, strict=True)):
            if row.size != "long":
                line._tr.get_or_add_trPr().append(OxmlElement("w:cantSplit"))
            fills_page = row.size == "long" and spare > 0
            height = _row_height_mm(grid, row, size) + spare if fills_page else row.min_height_mm
            line.height = Mm(height - _PADDING_MM)
            for column, box in row.with_columns():
                corner = table.cell(index + box.rows - 1, column + box.columns - 1)
                _fill(
                    table.cell(index, column).merge(corner), box, size, is_long=row.size == "long"
                )
        for line in table.rows[-3:-1]:  # the last seal is never alone on a page
            line.cells[0].paragraphs[0].paragraph_format.keep_with_next = True


class CertificateDocument(OfficialDocument):
    """A framed certificate that fills one landscape page, however long its texts are."""

    def __init__(self, title: str, recipient: str, text: str, approval: str) -> None:
        from docx.shared import Mm, Pt, RGBColor

        super().__init__(title, landscape=True)
        self.remove_page_numbers()
        self._draw_frame()
        page = self._document.sections[0]
        page.top_margin = Mm(32)
        page.bottom_margin = Mm(18)
        page.footer_distance = Mm(8)
        [heading] = self._document.paragraphs
        heading.paragraph_format.line_spacing = Pt(72)
        heading.paragraph_format.space_after = Pt(6)
        font = heading.runs[0].font
        font.size = Pt(54)
        font.bold = True
        font.color.rgb = RGBColor.from_string(_RED)
        widths = (_CODE_WIDTH_MM, _CERTIFICATE_WIDTH_MM - _CODE_WIDTH_MM)
        self._table = _add_table(self._document, 2, widths, None)
        for row, height in zip(self._table.rows, (_TEXT_HEIGHT_MM, _FOOT_HEIGHT_MM), strict=True):
            row.height = Mm(height)
        cell = self._table.cell(0, 0).merge(self._table.cell(0, 1))
        size = certificate_text_size(recipient, text, approval)
        _write(cell.paragraphs[0], recipient, size, "LEFT", "楷体").bold = True
        _write(cell.add_paragraph(), text, size, "LEFT", "楷体")
        cell.paragraphs[-1].paragraph_format.first_line_indent = Pt(2 * size)
        if approval:
            _write(cell.add_paragraph(), approval, min(size, APPROVAL_SIZE), "LEFT", "楷体")

    def issue(self, issuer: str, day: str, code: bytes, caption: str) -> None:
        """Put the verification code at the bottom left, and the issuer and date on the right."""
        from docx.shared import Mm

        left, right = self._table.rows[1].cells
        shape = left.paragraphs[0].add_run().add_picture(io.BytesIO(code), width=Mm(26))
        shape._inline.docPr.set("descr", clean_text(caption))
        _write(left.add_paragraph(), caption, 10.5, "LEFT")
        size = certificate_issuer_size(issuer)
        _write(right.paragraphs[0], f"{issuer}\n{day}", size, "RIGHT", "楷体")

    def _draw_frame(self) -> None:
        from docx.oxml import OxmlElement
        from docx.oxml.ns import qn

        frame = OxmlElement("w:pgBorders", {qn("w:offsetFrom"): "page"})
        line = {"val": "thinThickSmallGap", "sz": "36", "space": "30", "color": _RED}
        for side in ("top", "left", "bottom", "right"):
            frame.append(OxmlElement(f"w:{side}", {qn(f"w:{key}"): line[key] for key in line}))
        self._document.sections[0]._sectPr.find(qn("w:pgMar")).addnext(frame)


def _add_table(document: Any, rows: int, widths_mm: Sequence[int], style: str | None) -> Any:
    from docx.enum.table import WD_CELL_VERTICAL_ALIGNMENT, WD_TABLE_ALIGNMENT
    from docx.shared import Mm

    table = document.add_table(rows, len(widths_mm), style=style)
    table.autofit = False
    table.alignment = WD_TABLE_ALIGNMENT.CENTER
    for column, width in zip(table.columns, widths_mm, strict=True):
        column.width = Mm(width)
        for cell in column.cells:
            cell.width = Mm(width)
            cell.vertical_alignment = WD_CELL_VERTICAL_ALIGNMENT.CENTER
    return table


def _fill(cell: Any, box: Box, size: float, *, is_long: bool) -> None:
    from docx.enum.table import WD_CELL_VERTICAL_ALIGNMENT
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.shared import Mm, Pt

    [paragraph] = cell.paragraphs
    size = _SMALL_SIZE if box.kind == "label" and box.text.isascii() else size
    if box.photo:
        paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
        shape = paragraph.add_run().add_picture(io.BytesIO(box.photo))
        scale = Mm(1) * fit_photo(shape.width, shape.height)
        shape.width = int(shape.width * scale)
        shape.height = int(shape.height * scale)
        shape._inline.docPr.set("descr", box.text)
    elif box.kind != "prose":
        _write(paragraph, box.text, size, "CENTER", "黑体" if box.kind == "label" else "仿宋")
    else:
        for index, line in enumerate(filter(None, map(str.strip, box.text.splitlines()))):
            paragraph = cell.add_paragraph() if index else paragraph
            _write(paragraph, line, size, "JUSTIFY" if is_long else "LEFT")
            paragraph.paragraph_format.first_line_indent = Pt(2 * size * is_long)
        if is_long:
            cell.vertical_alignment = WD_CELL_VERTICAL_ALIGNMENT.TOP
    if box.closing:
        _write(cell.add_paragraph(), box.closing, size, "RIGHT")
        layout = cell.paragraphs[-1].paragraph_format
        layout.space_before = Mm(_SEAL_SPACE_MM)
        layout.right_indent = Mm(6)
    if not box.photo:
        for paragraph in cell.paragraphs:
            paragraph.paragraph_format.line_spacing = Pt(size * _FORM_SPACING)


def _write(paragraph: Any, text: str, size: float, alignment: str, font: str = "仿宋") -> Any:
    """Fill an empty paragraph, and return its run."""
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.oxml.ns import qn
    from docx.shared import Pt

    paragraph.alignment = getattr(WD_ALIGN_PARAGRAPH, alignment)
    paragraph.paragraph_format.line_spacing = Pt(size * _SPACING)
    run = paragraph.add_run(clean_text(text))
    run.font.size = Pt(size)
    run.font.name = "Times New Roman"
    run.element.rPr.rFonts.set(qn("w:eastAsia"), font)
    return run
