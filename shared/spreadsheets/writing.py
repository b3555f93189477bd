"""Write CSV and XLSX files that open correctly in Excel and cannot inject formulas."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Iterable, Mapping, Sequence, Set
from datetime import datetime
from itertools import count
from typing import TYPE_CHECKING

from shared.parsing.cells import FORMULA_STARTS
from shared.parsing.text import clean_text
from shared.precedence import giving_way
from shared.spreadsheets.sheets import export_mark

if TYPE_CHECKING:
    from xlsxwriter import Workbook
    from xlsxwriter.worksheet import Worksheet

_AS_NUMBER = re.compile(r"0\d+|\d{12,}", re.ASCII)
_MAX_CELL_LENGTH = 32_767  # Excel's limit
_CUT_MARK = "…[其余内容超出 Excel 单元格上限 / the rest does not fit an Excel cell]"
_MAX_NAME_LENGTH = 31  # in UTF-16 units, of which an emoji takes two
_FORBIDDEN_IN_NAME = re.compile(r"[\[\]:*?/\\']")
_RESERVED_NAMES = ("history", "历史记录")
_A4 = 9  # Excel's code for the paper size
_UPRIGHT_WIDTH = 95  # in characters
_LANDSCAPE_WIDTH = 240  # in characters
_LINE_HEIGHT = 16  # in points
_MAX_ROW_HEIGHT = 409  # in points: Excel's limit


def _cell_value(value: object) -> object:
    if isinstance(value, datetime):
        return value.isoformat(sep=" ", timespec="minutes")
    if value is None or isinstance(value, bool | int | float):
        return value
    return clean_text(str(value))


def _fit_into_cell(value: object) -> object:
    """Shorten a text that Excel cannot hold, and say so at its end."""
    if isinstance(value, str) and len(value) > _MAX_CELL_LENGTH:
        return value[: _MAX_CELL_LENGTH - len(_CUT_MARK)] + _CUT_MARK
    return value


def escape_for_csv(value: object) -> object:
    text = _cell_value(value)
    if not isinstance(text, str):
        return text
    if text.startswith(FORMULA_STARTS):
        return f"'{text}"
    return f"\t{text}" if _AS_NUMBER.fullmatch(text) else text


@giving_way()
def write_csv(columns: Sequence[str], rows: Iterable[Sequence[object]]) -> bytes:
    """Write CSV as UTF-8 with a BOM, as Excel expects.

    Text that looks like a formula is prefixed with an apostrophe. Digits that Excel would show as
    3.77E+11, or strip of a leading zero, are prefixed with a tab.
    """
    out = io.StringIO(newline="")
    csv.writer(out).writerows(
        [escape_for_csv(value) for value in line] for line in (columns, *rows)
    )
    return out.getvalue().encode("utf-8-sig")


@giving_way()
def write_xlsx(
    columns: Sequence[str], rows: Iterable[Sequence[object]], title: str, *, is_export: bool = False
) -> bytes:
    """Write one sheet with a frozen, bold header. Text never becomes a formula or a link."""
    out = io.BytesIO()
    with workbook(out) as book:
        sheet = fill_sheet(book, title, columns, rows)
        if is_export:
            book.set_custom_property(export_mark(sheet.name), True)
    return out.getvalue()


def workbook(out: io.BytesIO, *, in_memory: bool = False) -> Workbook:
    """Create a workbook that does not convert text to formulas or links.

    ``in_memory`` is faster than temporary files, but too costly for an export of all records.
    """
    from xlsxwriter import Workbook  # 2 MB that most processes never need

    options = {"strings_to_formulas": False, "strings_to_urls": False, "in_memory": in_memory}
    return Workbook(out, options)


def display_width(text: str) -> int:
    """Return the width in Excel's units, of which a Chinese character takes two."""
    return sum(1 + (letter > "\u2e7f") for letter in text)


def _row_height(row: Sequence[object], column_width: int) -> int:
    """Estimate the height of wrapped text, allowing for lines that break early at a space."""
    counts = (
        sum(1 + display_width(line) // (column_width - 3) for line in str(value).split("\n"))
        for value in row
    )
    return min(_MAX_ROW_HEIGHT, _LINE_HEIGHT * max(counts, default=1))


def _sheet_name(title: str, taken: Set[str]) -> str:
    """Return a name that Excel accepts, numbered if its case-folded form is taken or reserved."""
    base = " ".join(_FORBIDDEN_IN_NAME.sub("", clean_text(title)).split()) or "Sheet"
    for number in count(1):
        suffix = f" ({number})" if number > 1 else ""
        units = base.encode("utf-16-le")[: 2 * (_MAX_NAME_LENGTH - len(suffix))]
        name = units.decode("utf-16-le", "ignore").rstrip() + suffix  # drops half an emoji
        if name.casefold() not in {*taken, *_RESERVED_NAMES}:
            break
    return name


def add_sheet(book: Workbook, title: str) -> Worksheet:
    """Add an empty sheet. Its name is as much of ``title`` as Excel allows."""
    taken = {sheet.name.casefold() for sheet in book.worksheets()}
    return book.add_worksheet(_sheet_name(title, taken))


def fill_sheet(
    book: Workbook,
    title: str,
    columns: Sequence[str],
    rows: Iterable[Sequence[object]],
    style: Mapping[str, object] | None = None,
    wrap_at: int = 24,
    min_lines: int = 1,
) -> Worksheet:
    """Add and fill a sheet. Its name is as much of ``title`` as Excel allows.

    ``style`` holds XlsxWriter format properties for every cell. If it wraps text, columns are at
    most ``wrap_at`` wide, and each row is high enough for its text and for ``min_lines``.
    """
    sheet = add_sheet(book, title)
    sheet.freeze_panes(1, 0)
    plain = book.add_format({**style}) if style else None
    bold = book.add_format({**(style or {}), "bold": True, "bg_color": "#EEEEEE"})
    wraps = bool(style and style.get("text_wrap"))
    widths = [8] * len(columns)
    widest = wrap_at if wraps else 60
    for number, line in enumerate((columns, *rows)):
        for column, value in enumerate(line):
            cell = _fit_into_cell(_cell_value(value))
            # ``write`` would still turn a text such as "{=1}" into an array formula.
            write = sheet.write_string if isinstance(cell, str) else sheet.write
            write(number, column, cell, bold if number == 0 else plain)
            widths[column] = min(widest, max(widths[column], display_width(str(cell)[:60]) + 2))
        if wraps:  # LibreOffice does not always fit rows to their text
            sheet.set_row(number, max(_row_height(line, widest), min_lines * _LINE_HEIGHT))
    for column, width in enumerate(widths):
        sheet.set_column(column, column, width)
    _set_up_printing(sheet, sum(widths))
    return sheet


def _set_up_printing(sheet: Worksheet, width: int) -> None:
    """Print on A4 with the headings on every page, as few pages wide as stays legible."""
    sheet.set_paper(_A4)
    if width > _UPRIGHT_WIDTH:
        sheet.set_landscape()
    sheet.fit_to_pages(1 + width // _LANDSCAPE_WIDTH, 0)
    sheet.repeat_rows(0)
    if width >= _LANDSCAPE_WIDTH:
        sheet.repeat_columns(0, 1)
    sheet.hide_gridlines(0)
    sheet.set_header("&C&B&A")  # the sheet's name
    sheet.set_footer("&C— &P —")
