"""A report as a Word document, as offices write one: title, sentences, the tables behind them."""

import io
from collections.abc import Iterable, Sequence
from typing import Any

from services.registers.views.papers.tables import Cell, Table, tables_of
from services.registers.views.papers.words import plain, title_of
from services.registers.views.report import Report
from shared.text import clean_text

_SHORTEST, _LONGEST = 6, 36
_TITLE, _TEXT = "SimHei", "FangSong"
"""The faces of official documents (GB/T 9704); where they are missing, others stand in."""


def as_docx(report: Report, language: str) -> bytes:
    """The whole file."""
    said = [one["text"] for one in report.said(language)]
    return written(title_of(report, language), said, tables_of(report, language))


def written(title: str, sentences: Iterable[str], tables: Iterable[Table]) -> bytes:
    """A page of text with the tables behind it."""
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.shared import Pt

    paper = new_paper(title)
    paper.add_heading(clean_text(title), 1).alignment = WD_ALIGN_PARAGRAPH.CENTER
    for one in sentences:
        line = paper.add_paragraph(clean_text(one))
        line.paragraph_format.first_line_indent = Pt(28)
        line.paragraph_format.line_spacing = Pt(26)
        line.paragraph_format.space_after = Pt(0)
    for table in tables:
        paper.add_heading(clean_text(table.title), 2)
        add_table(paper, table, Pt(9))
    out = io.BytesIO()
    paper.save(out)
    return out.getvalue()


def new_paper(title: str) -> Any:
    """An empty A4 page in the faces of the office. Its properties say what it is and nothing of
    the library that writes it."""
    from docx import Document  # it takes 20 MB: only who writes one has it
    from docx.shared import Cm, Pt

    paper = Document()
    properties = paper.core_properties
    for one in [*properties._element]:
        properties._element.remove(one)
    properties.title = clean_text(title)[:255]
    page = paper.sections[0]
    page.page_width, page.page_height = Cm(21), Cm(29.7)
    page.left_margin = page.right_margin = Cm(2.7)
    _numbered(page, Pt(12))
    _face(paper.styles["Normal"], _TEXT, Pt(14))
    _face(paper.styles["Heading 1"], _TITLE, Pt(20))
    _face(paper.styles["Heading 2"], _TITLE, Pt(14))
    return paper


def _face(style: Any, name: str, size: Any) -> None:
    """Word keeps the face of Chinese letters apart from that of others."""
    from docx.oxml.ns import qn
    from docx.shared import RGBColor

    style.font.name, style.font.size = name, size
    style.font.color.rgb, style.font.bold = RGBColor(0, 0, 0), False
    style.element.get_or_add_rPr().get_or_add_rFonts().set(qn("w:eastAsia"), name)


def add_table(paper: Any, table: Table, size: Any) -> None:
    """As wide as the text, each column by what stands in it."""
    grid = paper.add_table(len(table.rows) + 1, len(table.heads), style="Table Grid")
    grid.autofit = False
    rows = [table.heads, *([_said(value) for value in row] for row in table.rows)]
    page = paper.sections[0]
    widths = _widths(rows, page.page_width - page.left_margin - page.right_margin)
    for column, width in zip(grid.columns, widths, strict=True):
        column.width = width  # LibreOffice reads these, Word those of the cells
    _repeated(grid.rows[0])
    style = _in_cells(paper, size)
    for line, row in zip(grid.rows, rows, strict=True):
        for cell, text, width in zip(line.cells, row, widths, strict=True):
            cell.width = width
            [paragraph] = cell.paragraphs
            paragraph._p.style = style  # an empty cell too is as high as its letters
            paragraph.add_run(clean_text(text))
    for cell in grid.rows[0].cells:
        cell.paragraphs[0].runs[0].bold = True


def _in_cells(paper: Any, size: Any) -> Any:
    """The id of the style of what stands in tables, in letters of this size: by its name it would
    be looked up for each cell."""
    from docx.enum.style import WD_STYLE_TYPE

    name = f"Cell {size.pt:g}"
    if name not in paper.styles:
        _face(paper.styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH), _TEXT, size)
    return paper.styles[name].style_id


def _repeated(row: Any) -> None:
    """The heads stand above each page of the table."""
    from docx.oxml import OxmlElement

    row._tr.get_or_add_trPr().append(OxmlElement("w:tblHeader"))


def _numbered(page: Any, size: Any) -> None:
    """The number of each page in its foot."""
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn

    foot = page.footer.paragraphs[0]
    foot.alignment = WD_ALIGN_PARAGRAPH.CENTER
    field = OxmlElement("w:fldSimple")
    field.set(qn("w:instr"), "PAGE")
    foot._p.append(field)
    foot.style.font.size = size


def _said(value: Cell) -> str:
    return value if isinstance(value, str) else plain(value)


def _widths(rows: Sequence[Sequence[str]], whole: int) -> list[int]:
    """Chinese letters take twice the room."""
    longest = [
        max(sum(1 + (letter > "\u2e7f") for letter in text) for text in column)
        for column in zip(*rows, strict=True)
    ]
    shares = [min(max(one, _SHORTEST), _LONGEST) for one in longest]
    return [whole * share // sum(shares) for share in shares]
