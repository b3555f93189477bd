"""The file formats in which a work report can be exported."""

from collections.abc import Callable
from typing import NamedTuple

from services.registers.views.papers.excel import as_xlsx
from services.registers.views.papers.report_word import as_docx
from services.registers.views.report import Report

_OFFICE = "application/vnd.openxmlformats-officedocument"


class FileFormat(NamedTuple):
    """A MIME type and the function that renders a report in a given language."""

    mime: str
    write: Callable[[Report, str], bytes]


FILE_FORMATS = {
    "docx": FileFormat(f"{_OFFICE}.wordprocessingml.document", as_docx),
    "xlsx": FileFormat(f"{_OFFICE}.spreadsheetml.sheet", as_xlsx),
}
