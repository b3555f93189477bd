"""Export a work report to Word."""

from services.registers.views.papers.labels import title_of
from services.registers.views.papers.tables import tables_of
from services.registers.views.papers.word import render_document
from services.registers.views.report import Report


def as_docx(report: Report, language: str) -> bytes:
    """Render the work report as a .docx file."""
    sentences = [sentence["text"] for sentence in report.included_sentences(language)]
    return render_document(title_of(report, language), sentences, tables_of(report, language))
