"""Read Excel 97-2003 workbooks (.xls), a format that WPS also saves under the name .et."""

import json
import os
import subprocess
import sys
import threading
from collections.abc import Iterator
from functools import cache

from shared.parsing.cells import clean_cell
from shared.spreadsheets import xls_decoder
from shared.spreadsheets.colours import name_look
from shared.spreadsheets.grid import Grid, Usage
from shared.spreadsheets.number_formats import BUILT_IN_FORMATS, NumberFormats
from shared.spreadsheets.sheets import (
    MAX_UNCOMPRESSED,
    Annotation,
    ErrorFactory,
    Merge,
    Sheet,
    max_lines,
    too_large_uncompressed,
    too_long,
)
from shared.spreadsheets.visible_text import STRUCK, Run, read_runs

_DECODING = threading.Lock()  # one decoder at a time bounds the memory
DOCUMENT = ("这是 {} 文档，请把表格复制到 Excel", "it is a {} document; copy its table into Excel")
OLD_WORD = (
    "这是 {} 格式的 Word 文档，请用 Word 或 WPS 打开，另存为 .docx",
    "it is a Word document in the format {}; open it in Word or WPS and save it as .docx",
)
_PASSWORD = ("文件有密码保护，请去掉密码后再上传", "it is password-protected; remove the password")


def read_xls(data: bytes, make_error: ErrorFactory, max_rows: int) -> Iterator[Sheet]:
    """Read the sheets in turn. Raises NotATable (built by ``make_error``) and TableTooLarge."""
    book = _run_decoder(data, make_error, max_rows, 0)
    usage = Usage(max_rows)
    yield from _to_sheets(book, usage)
    # The first run stops early once its sheets exceed the row limit together. The rest is decoded
    # only if the caller reads on.
    if usage.sheets < book["sheet_count"]:
        yield from _to_sheets(_run_decoder(data, make_error, max_rows, usage.sheets), usage)


def _to_sheets(book: xls_decoder.DecodedBook, usage: Usage) -> Iterator[Sheet]:
    formats = NumberFormats(is_1904=book["is_1904"])
    codes = {
        style: code or BUILT_IN_FORMATS.get(number, "")
        for style, (number, code) in enumerate(book["formats"])
    }
    colours = {
        style: name_look(fill={"indexed": str(fill)}, font={"indexed": str(font)})
        for style, (fill, font) in enumerate(book["colours"])
    }

    @cache
    def to_text(value: str | float, style: int) -> str:
        if isinstance(value, str):
            return clean_cell(value)
        return formats.number_text(value, codes.get(style, ""))

    for sheet in book["sheets"]:
        grid = Grid(usage)
        for row, column, value, style in sheet["cells"]:
            grid.put(row + 1, column, to_text(value, style))
            if colour := colours.get(style):
                grid.set_colour(row + 1, column, colour)
        for top, end_row, left, end_column in sheet["merged"]:
            grid.merge(Merge(top + 1, left, end_row, end_column - 1))
        for column in sheet["hidden_columns"]:
            grid.hide_columns(column, column)
        grid.hidden_rows.update(row + 1 for row in sheet["hidden_rows"])
        _put_struck(grid, sheet["struck"])
        for row, column, text in sheet["comments"]:
            grid.add_comment(row + 1, column, text)
        for text in sheet["text_boxes"]:
            grid.add_floating_text(text)
        name = sheet["name"]
        yield Sheet(name, [], hidden=True) if sheet["hidden"] else grid.to_sheet(name)


def _put_struck(grid: Grid, cells: list[xls_decoder.StruckCell]) -> None:
    for row, column, runs in cells:
        if runs:
            visible = read_runs([Run(text, STRUCK if struck else "") for text, struck in runs])
            grid.put(row + 1, column, clean_cell(visible.text))
            grid.annotate(row + 1, column, visible)
        else:
            grid.annotations.append(Annotation(row + 1, column))


def _run_decoder(
    data: bytes, make_error: ErrorFactory, max_rows: int, first_sheet: int
) -> xls_decoder.DecodedBook:
    if _has_stream(data, "EncryptedPackage"):
        raise make_error(*_PASSWORD)
    limits = (max_lines(max_rows) + 1, MAX_UNCOMPRESSED)
    inherited = ("PYTHONPATH", "LD_LIBRARY_PATH")  # not the service's keys
    with _DECODING:
        result = subprocess.run(
            [sys.executable, "-P", xls_decoder.__file__, *map(str, (*limits, first_sheet))],
            input=data,
            env={name: os.environ[name] for name in inherited if name in os.environ},
            capture_output=True,
            check=False,
        )
    match result.returncode:
        case 0:
            book: xls_decoder.DecodedBook = json.loads(result.stdout)
            return book
        case xls_decoder.EXIT_TOO_LONG:
            raise too_long(max_rows)
        case xls_decoder.EXIT_TOO_LARGE:
            raise too_large_uncompressed()
        case xls_decoder.EXIT_ENCRYPTED:
            raise make_error(*_PASSWORD)
    if b"ModuleNotFoundError" in result.stderr:
        raise ImportError("xlrd is not installed")
    if _has_stream(data, "WordDocument"):
        raise make_error(*(text.format(".doc/.wps") for text in OLD_WORD))
    if _has_stream(data, "PowerPoint Document"):
        raise make_error(*(text.format("PowerPoint") for text in DOCUMENT))
    raise make_error(
        "工作簿已损坏或版本太旧，请打开后另存为 .xlsx",
        "the workbook is damaged or too old; open it and save it as .xlsx",
    )


def _has_stream(data: bytes, name: str) -> bool:
    """Check for a stream in the OLE container. Unlike a cell's text, its name ends with a NUL."""
    return f"{name}\0".encode("utf-16-le") in data
