"""Detect the format of an uploaded table and read it, explaining unsupported formats."""

import io
import re
import zipfile
from collections.abc import Iterable, Iterator

from shared.spreadsheets.csv_text import decode_text, read_csv
from shared.spreadsheets.html_table import read_html
from shared.spreadsheets.sheets import (
    MAX_BYTES,
    MAX_ROWS,
    ErrorFactory,
    NotATable,
    Sheet,
    TableTooLarge,
    too_large,
)
from shared.spreadsheets.workbook import read_workbook
from shared.spreadsheets.xls import read_xls
from shared.spreadsheets.xml_spreadsheet import read_xml_spreadsheet

_ZIP, _OLE = b"PK\x03\x04", b"\xd0\xcf\x11\xe0"
_XML_WORKBOOK = re.compile(r"<(?:\w+:)?Workbook\s")
_AS_XLSX = ("请打开后另存为 .xlsx", "open it and save it as .xlsx")
# Signatures of files often uploaded by mistake, each with an explanation.
_UNSUPPORTED_FORMATS = (
    (b"%PDF", "这是 PDF", "it is a PDF"),
    (b"\x89PNG", "这是图片", "it is an image"),
    (b"\xff\xd8\xff", "这是图片", "it is an image"),
    (b"Rar!", "这是压缩包", "it is an archive"),
    (b"7z\xbc\xaf", "这是压缩包", "it is an archive"),
    (b"MIME-Version", "这是网页格式的表格，{}", "it is a table saved as a web page; {}"),
)


def read_sheets(name: str, data: bytes, max_rows: int = MAX_ROWS) -> list[Sheet]:
    """Read all sheets of a file, detecting the format from its content, not its name.

    Raises NotATable and TableTooLarge.
    """
    return list(iter_sheets(name, data, max_rows))


def iter_sheets(name: str, data: bytes, max_rows: int = MAX_ROWS) -> Iterator[Sheet]:
    """Read the sheets one at a time, for a caller that may stop early. See ``read_sheets``."""

    def make_error(zh: str, en: str) -> NotATable:
        return NotATable(name=name, zh=zh, en=en, field="file")

    try:
        yield from _read_by_content(data, make_error, max_rows)
    except TableTooLarge as error:  # state this import's row limit, whichever limit was passed
        raise TableTooLarge(field="file", **{**error.facts, "rows": max_rows}) from None
    except (NotATable, ImportError):
        raise
    except Exception as error:  # damaged archives and XML raise errors of many kinds
        raise make_error("工作簿已损坏", "the workbook is damaged") from error


def _read_by_content(data: bytes, make_error: ErrorFactory, max_rows: int) -> Iterable[Sheet]:
    if len(data) > MAX_BYTES:
        raise too_large(zh="超过 10 MB", en="it is larger than 10 MB")
    if data.startswith(_ZIP):
        if (reason := _explain_other_zip(data)) is not None:
            raise make_error(*reason)
        return read_workbook(data, max_rows)
    if data.startswith(_OLE):
        return read_xls(data, make_error, max_rows)
    beginning = data[:100].lstrip(b"\xef\xbb\xbf \t\r\n")
    for signature, zh, en in _UNSUPPORTED_FORMATS:
        if beginning.startswith(signature):
            raise make_error(zh.format(_AS_XLSX[0]), en.format(_AS_XLSX[1]))
    text = decode_text(data, make_error)
    if not text.lstrip().startswith("<"):
        return read_csv(text, make_error, max_rows)
    if _XML_WORKBOOK.search(text, 0, 2_000):
        return read_xml_spreadsheet(text, max_rows)
    return read_html(text, make_error, max_rows)


def _explain_other_zip(data: bytes) -> tuple[str, str] | None:
    """Explain a ZIP file that is not XLSX. Return None if it is XLSX or is corrupt."""
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            names = archive.namelist()
    except (zipfile.BadZipFile, ValueError, OSError):
        return None
    if any(name.startswith("xl/") and name.endswith(".xml") for name in names):
        return None
    if "content.xml" in names or any(name.startswith(("xl/", "Index/")) for name in names):
        return (
            f"这是其他表格软件的格式，{_AS_XLSX[0]}",
            f"it is an unsupported spreadsheet format; {_AS_XLSX[1]}",
        )
    if any(name.startswith("word/") for name in names):
        return (
            "这是 Word 文档，请把表格复制到 Excel",
            "it is a Word document; copy its table into Excel",
        )
    return "这是压缩包，请先解压", "it is an archive; extract it first"
