"""Export a single table as an Excel sheet or a landscape Word document, and send such files."""

import io

from flask import Response

from shared.documents.tables import Table
from shared.documents.word import DOCX_TYPE, OfficialDocument
from shared.imports.sheets import XLSX
from shared.parsing.text import clean_text
from shared.web.files import FileName, serve_file

_MAX_PRINTED_TITLE = 120  # Excel allows 255 characters in a page header, and "&" takes two

MIME_TYPES = {"docx": DOCX_TYPE, "xlsx": XLSX}


def sheet_as_xlsx(*tables: Table) -> bytes:
    """Render an .xlsx file with a sheet for each table, which prints one page wide.

    Programs expect the headings in the first row, so the title is in the page header.
    """
    from shared.spreadsheets import fill_sheet, workbook  # imported lazily to save memory

    out = io.BytesIO()
    with workbook(out) as book:
        for table in tables:
            rows = table.rows_with_total
            style = {"border": 1, "text_wrap": True, "align": "center", "valign": "vcenter"}
            min_lines = 1 if table.signature_column is None else 2
            sheet = fill_sheet(book, table.title, table.heads, rows, style, min_lines=min_lines)
            signatures = clean_text(table.signature_block)
            below = len(rows) + 2
            if signatures:  # in one cell, which no page break divides
                wrapped = book.add_format({"text_wrap": True, "valign": "vcenter"})
                sheet.merge_range(below, 0, below, max(len(table.heads) - 1, 4), "", wrapped)
                sheet.write_string(below, 0, signatures, wrapped)
                sheet.set_row(below, 64)
            if table.footer:
                sheet.write_string(below + 1, 0, clean_text(table.footer))
            title = clean_text(table.title)[:_MAX_PRINTED_TITLE].replace("&", "&&")
            # Excel's codes: &L, &C and &R align, &18 is a font size, &B bold and &P the page
            # number.
            sheet.set_header(f"&C&18&B{title}", {"margin": 0.6, "scale_with_doc": False})
            footer = clean_text(table.footer)[:_MAX_PRINTED_TITLE].replace("&", "&&")
            sheet.set_footer(f"&L{footer}&R— &P —" if footer else "&C— &P —")
            sheet.set_margins(top=1.2)
            sheet.set_landscape()
            sheet.center_horizontally()
            sheet.fit_to_pages(1, 0)
            sheet.hide_gridlines(1)
    return out.getvalue()


def sheet_as_docx(table: Table) -> bytes:
    """Render the table as a .docx file."""
    document = OfficialDocument(table.title, landscape=True)
    document.table(table)
    if table.footer:
        document.footer(table.footer)
    return document.to_bytes()


def download(content: bytes, name: str, kind: str, title: str) -> Response:
    """Send a Word or Excel file as ``title`` to a Chinese reader, and otherwise as ``name``."""
    return serve_file(content, MIME_TYPES[kind], FileName(title, f"{name}.{kind}"))
