"""Export a work report to Excel: one sheet for its text and one per table."""

import io

from services.registers.views.papers.tables import tables_of
from services.registers.views.report import Report
from services.registers.views.report_paper import title_of


def as_xlsx(report: Report, language: str) -> bytes:
    """Render the report as an .xlsx file."""
    from shared.tables import fill_sheet, workbook  # imported lazily to save memory

    out, name = io.BytesIO(), "Report" if language == "en" else "总结"
    with workbook(out) as book:
        rows = [[sentence["text"]] for sentence in report.included_sentences(language)]
        fill_sheet(book, name, [title_of(report, language)], rows)
        for table in tables_of(report, language):
            fill_sheet(book, table.title, table.heads, table.rows)
    return out.getvalue()
