"""The file formats in which a work report can be exported."""

from collections.abc import Callable
from typing import NamedTuple

from services.registers.views.papers.downloads import MIME_TYPES
from services.registers.views.papers.excel import as_xlsx
from services.registers.views.papers.report_word import as_docx
from services.registers.views.report import Report


class FileFormat(NamedTuple):
    """A MIME type and the function that renders a report in a given language."""

    mime: str
    write: Callable[[Report, str], bytes]


FILE_FORMATS = {
    "docx": FileFormat(MIME_TYPES["docx"], as_docx),
    "xlsx": FileFormat(MIME_TYPES["xlsx"], as_xlsx),
}
