"""A table as a file of its own, as offices hand it in: one sheet, or a page on its side."""

import io

from services.registers.views.papers.tables import Table
from services.registers.views.papers.word import add_table, new_paper
from shared.text import clean_text


def sheet_as_xlsx(table: Table) -> bytes:
    """The whole file."""
    from shared.tables import write_xlsx  # only who writes one has the library

    return write_xlsx(table.heads, table.rows, table.title)


def sheet_as_docx(table: Table) -> bytes:
    """The whole file."""
    from docx.enum.section import WD_ORIENT
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.shared import Pt

    paper = new_paper(table.title)
    page = paper.sections[0]
    page.orientation = WD_ORIENT.LANDSCAPE
    page.page_width, page.page_height = page.page_height, page.page_width
    paper.add_heading(clean_text(table.title), 1).alignment = WD_ALIGN_PARAGRAPH.CENTER
    add_table(paper, table, Pt(10))
    if table.note:
        paper.add_paragraph(clean_text(table.note)).runs[0].font.size = Pt(10)
    out = io.BytesIO()
    paper.save(out)
    return out.getvalue()
