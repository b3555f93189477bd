"""Detect the format of an uploaded table and read it, explaining unsupported formats."""

import re
from collections.abc import Iterable, Iterator

from shared.parsing.files import IMAGES, FileKind, UnsupportedEncoding, decode_text, find_kind
from shared.spreadsheets.csv_text import read_csv
from shared.spreadsheets.html_table import read_html
from shared.spreadsheets.package import Package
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
from shared.spreadsheets.xls import DOCUMENT, OLD_WORD, read_xls
from shared.spreadsheets.xml_spreadsheet import read_xml_spreadsheet

_XML_WORKBOOK = re.compile(r"<(?:\w+:)?Workbook\s")
_XML_DOCUMENT = re.compile(r'progid="Word\.Document"')
_AS_XLSX = (
    "不支持 {} 格式，请打开后另存为 .xlsx",
    "it has the unsupported spreadsheet format {}; open it and save it as .xlsx",
)
_WEB_PAGE = ("这是网页格式的表格，请另存为 .xlsx", "it was saved as a web page; save it as .xlsx")
_ARCHIVE = ("这是压缩包，请先解压", "it is an archive; extract it first")
_IMAGE = ("这是图片", "it is an image")
_SHORTCUT = ("这是快捷方式，请选择文件本身", "it is a shortcut; choose the file itself")
# Files uploaded by mistake: by their kind, or by one of their parts if they are ZIP files.
_BY_KIND: dict[FileKind, tuple[tuple[str, str], str]] = {
    "pdf": (DOCUMENT, "PDF"),
    "rtf": (OLD_WORD, "RTF"),
    "archive": (_ARCHIVE, ""),
    "shortcut": (_SHORTCUT, ""),
    **dict.fromkeys(IMAGES, (_IMAGE, "")),
}
_BY_PART = (
    ("xl/workbook.bin", _AS_XLSX, ".xlsb"),
    ("content.xml", _AS_XLSX, ".ods"),
    ("index/", _AS_XLSX, ".numbers"),
    ("ppt/", DOCUMENT, "PowerPoint"),
    ("ofd.xml", DOCUMENT, ".ofd"),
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


def is_word_file(data: bytes) -> bool:
    """Return whether the file is a .docx document. Raises BadZipFile."""
    paths = Package(data, "word").paths if find_kind(data) == "zip" else []
    return any(path.startswith("word/") for path in paths)


def _read_by_content(data: bytes, make_error: ErrorFactory, max_rows: int) -> Iterable[Sheet]:
    if len(data) > MAX_BYTES:
        raise too_large(zh="超过 10 MB", en="it is larger than 10 MB")
    kind = find_kind(data)
    if kind == "zip":
        if is_word_file(data):
            from shared.spreadsheets.word_tables import read_word  # python-docx is large

            return read_word(Package(data, "word"), make_error, max_rows)
        _refuse_other_zip(Package(data, "xl").paths, make_error)
        return read_workbook(data, max_rows)
    if kind == "ole":
        return read_xls(data, make_error, max_rows)
    if kind:
        (zh, en), name = _BY_KIND[kind]
        raise make_error(zh.format(name), en.format(name))
    try:
        text = decode_text(data).text
    except UnsupportedEncoding as error:
        raise make_error(
            f"{error.zh}，请另存为“CSV UTF-8”", f"{error.en}; save it as “CSV UTF-8”"
        ) from None
    return _read_text(text, make_error, max_rows)


def _read_text(text: str, make_error: ErrorFactory, max_rows: int) -> Iterable[Sheet]:
    if text.lstrip().startswith("MIME-Version"):
        raise make_error(*_WEB_PAGE)
    if not text.lstrip().startswith("<"):
        return read_csv(text, make_error, max_rows)
    if _XML_WORKBOOK.search(text, 0, 2_000):
        return read_xml_spreadsheet(text, max_rows)
    if _XML_DOCUMENT.search(text, 0, 2_000):
        raise make_error(*(reason.format("XML") for reason in OLD_WORD))
    return read_html(text, make_error, max_rows)


def _refuse_other_zip(paths: list[str], make_error: ErrorFactory) -> None:
    if "xl/workbook.xml" in paths:
        return
    for part, (zh, en), name in _BY_PART:
        if any(path.startswith(part) for path in paths):
            raise make_error(zh.format(name), en.format(name))
    if not any(path.startswith("xl/") for path in paths):
        raise make_error(*_ARCHIVE)
