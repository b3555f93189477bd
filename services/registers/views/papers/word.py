"""Export a report as a Word document in official style: title, paragraphs and tables."""

import io
from collections.abc import Iterable, Sequence
from typing import Any

from services.registers.views.papers.labels import format_number, title_of
from services.registers.views.papers.tables import Cell, Table, tables_of
from services.registers.views.report import Report
from shared.text import clean_text

_MIN_COLUMN_CHARS, _MAX_COLUMN_CHARS = 6, 36
_TITLE_FONT, _BODY_FONT = "SimHei", "FangSong"
"""The fonts for official documents (GB/T 9704). Word substitutes others if they are missing."""


def as_docx(report: Report, language: str) -> bytes:
    """Render the work report as a .docx file."""
    sentences = [sentence["text"] for sentence in report.included_sentences(language)]
    return render_document(title_of(report, language), sentences, tables_of(report, language))


def render_document(title: str, sentences: Iterable[str], tables: Iterable[Table]) -> bytes:
    """Render a title, paragraphs and tables as a .docx file."""
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.shared import Pt

    document = new_document(title)
    document.add_heading(clean_text(title), 1).alignment = WD_ALIGN_PARAGRAPH.CENTER
    for sentence in sentences:
        paragraph = document.add_paragraph(clean_text(sentence))
        paragraph.paragraph_format.first_line_indent = Pt(28)
        paragraph.paragraph_format.line_spacing = Pt(26)
        paragraph.paragraph_format.space_after = Pt(0)
    for table in tables:
        document.add_heading(clean_text(table.title), 2)
        add_table(document, table, Pt(9))
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def new_document(title: str) -> Any:
    """Create an empty A4 document with the official fonts and only the title as metadata."""
    from docx import Document  # imported lazily: it uses 20 MB
    from docx.shared import Cm, Pt

    document = Document()
    properties = document.core_properties
    for element in [*properties._element]:
        properties._element.remove(element)
    properties.title = clean_text(title)[:255]
    page = document.sections[0]
    page.page_width, page.page_height = Cm(21), Cm(29.7)
    page.left_margin = page.right_margin = Cm(2.7)
    _add_page_numbers(page, Pt(12))
    _set_font(document.styles["Normal"], _BODY_FONT, Pt(14))
    _set_font(document.styles["Heading 1"], _TITLE_FONT, Pt(20))
    _set_font(document.styles["Heading 2"], _TITLE_FONT, Pt(14))
    return document


def _set_font(style: Any, name: str, size: Any) -> None:
    """Set a style's font, including Word's separate East Asian font."""
    from docx.oxml.ns import qn
    from docx.shared import RGBColor

    style.font.name, style.font.size = name, size
    style.font.color.rgb, style.font.bold = RGBColor(0, 0, 0), False
    style.element.get_or_add_rPr().get_or_add_rFonts().set(qn("w:eastAsia"), name)


def add_table(document: Any, table: Table, size: Any) -> None:
    """Add a full-width table with columns sized to their content."""
    grid = document.add_table(len(table.rows) + 1, len(table.heads), style="Table Grid")
    grid.autofit = False
    rows = [table.heads, *([_cell_text(value) for value in row] for row in table.rows)]
    page = document.sections[0]
    widths = _widths(rows, page.page_width - page.left_margin - page.right_margin)
    for column, width in zip(grid.columns, widths, strict=True):
        column.width = width  # LibreOffice reads these, Word those of the cells
    _repeat_header(grid.rows[0])
    style = _cell_style_id(document, size)
    for line, row in zip(grid.rows, rows, strict=True):
        for cell, text, width in zip(line.cells, row, widths, strict=True):
            cell.width = width
            [paragraph] = cell.paragraphs
            paragraph._p.style = style  # the style also sets an empty cell's height
            paragraph.add_run(clean_text(text))
    for cell in grid.rows[0].cells:
        cell.paragraphs[0].runs[0].bold = True


def _cell_style_id(document: Any, size: Any) -> Any:
    """Return the id of the cell style for this font size. Using the id avoids a lookup per cell."""
    from docx.enum.style import WD_STYLE_TYPE

    name = f"Cell {size.pt:g}"
    if name not in document.styles:
        _set_font(document.styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH), _BODY_FONT, size)
    return document.styles[name].style_id


def _repeat_header(row: Any) -> None:
    """Repeat the header row on every page."""
    from docx.oxml import OxmlElement

    row._tr.get_or_add_trPr().append(OxmlElement("w:tblHeader"))


def _add_page_numbers(page: Any, size: Any) -> None:
    """Add page numbers to the footer."""
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn

    foot = page.footer.paragraphs[0]
    foot.alignment = WD_ALIGN_PARAGRAPH.CENTER
    field = OxmlElement("w:fldSimple")
    field.set(qn("w:instr"), "PAGE")
    foot._p.append(field)
    foot.style.font.size = size


def _cell_text(value: Cell) -> str:
    return value if isinstance(value, str) else format_number(value)


def _widths(rows: Sequence[Sequence[str]], total_width: int) -> list[int]:
    """Divide the width between columns by their longest text; Chinese characters count double."""
    longest = [
        max(sum(1 + (letter > "\u2e7f") for letter in text) for text in column)
        for column in zip(*rows, strict=True)
    ]
    shares = [min(max(length, _MIN_COLUMN_CHARS), _MAX_COLUMN_CHARS) for length in longest]
    return [total_width * share // sum(shares) for share in shares]
