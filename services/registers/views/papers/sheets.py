"""Export a single table as an Excel sheet or a landscape Word document."""

import io

from services.registers.views.papers.tables import Table
from services.registers.views.papers.word import add_table, new_document
from shared.text import clean_text


def sheet_as_xlsx(table: Table) -> bytes:
    """Render the table as an .xlsx file."""
    from shared.tables import write_xlsx  # imported lazily to save memory

    return write_xlsx(table.heads, table.rows, table.title)


def sheet_as_docx(table: Table) -> bytes:
    """Render the table as a .docx file."""
    from docx.enum.section import WD_ORIENT
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.shared import Pt

    document = new_document(table.title)
    page = document.sections[0]
    page.orientation = WD_ORIENT.LANDSCAPE
    page.page_width, page.page_height = page.page_height, page.page_width
    document.add_heading(clean_text(table.title), 1).alignment = WD_ALIGN_PARAGRAPH.CENTER
    add_table(document, table, Pt(10))
    if table.note:
        document.add_paragraph(clean_text(table.note)).runs[0].font.size = Pt(10)
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()
