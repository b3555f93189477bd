"""Write values into a workbook's cells, in the type that each cell's format expects.

A date becomes Excel's day number in a cell with a date format, and text in any other. A number
becomes text in a cell with a date, time or Text format.

In the XML, a cell's "s" is an index into the styles ("cellXfs"), each of which names a number
format. "v" is the value, which with t="s" is the index of a shared string ("si"). "is" is an inline
string.
"""

import re
from copy import deepcopy
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import NamedTuple

from shared.parsing.cells import FORMULA_STARTS
from shared.parsing.text import clean_text
from shared.spreadsheets.number_formats import BUILT_IN_FORMATS
from shared.spreadsheets.templates.book import WORKBOOK, Book, clear_cell
from shared.spreadsheets.templates.elements import (
    Element,
    add,
    child,
    children_of,
)
from shared.spreadsheets.xml_reader import is_true

_TEXT_FORMAT = 49  # Excel's built-in format Text, whose code is "@"
_MAX_CELL_LENGTH = 32_767
_EPOCH = datetime(1899, 12, 30)  # noqa: DTZ001  a workbook has no time zone
_DAYS_TO_1904 = 1462
# The parts of a format whose letters are no date codes, such as "days" or [Red]. [h] is kept.
_LITERAL = re.compile(r'"[^"]*"|\\.|\[(?![hms]+\])[^\]]*\]|general|g/通用格式', re.I)
# Excel reads _x0041_ as "A", so such an underscore is itself escaped, as _x005F_.
_KEEP_SPACES = {"{http://www.w3.org/XML/1998/namespace}space": "preserve"}
_ESCAPE = re.compile(r"_(?=x[0-9A-Fa-f]{4}_)")


class Moment(NamedTuple):
    """A local date or time, with its text for a cell that has no format for it."""

    value: date | datetime | time
    text: str


Value = str | int | Decimal | Moment | None


def as_text(value: Value) -> str:
    if isinstance(value, Moment):
        return value.text
    if isinstance(value, Decimal):
        return f"{value.normalize():f}"
    return "" if value is None else clean_text(str(value))[:_MAX_CELL_LENGTH]


class CellWriter:
    """A writer of cells. Text never becomes a formula, a number or a date."""

    def __init__(self, book: Book) -> None:
        self._strings = book.workbook_part("sharedStrings")
        self._indexes: dict[str, int] = {}
        self._string_count = 0 if self._strings is None else len(self._strings)
        styles = book.workbook_part("styles")
        self._formats = children_of(styles, "cellXfs")
        self._text_styles: dict[int, int] = {}
        codes = {**BUILT_IN_FORMATS, _TEXT_FORMAT: "@"}
        for node in children_of(styles, "numFmts"):
            codes[int(node.attrib["numFmtId"])] = node.get("formatCode", "")[:255]
        self._codes = [
            _LITERAL.sub("", codes.get(int(style.get("numFmtId", 0)), "")).lower()
            for style in self._formats
        ]
        settings = child(book.tree(WORKBOOK), "workbookPr")
        self._is_1904 = settings is not None and is_true(settings.get("date1904"))

    def format_of(self, style: int) -> str:
        """Return a style's number format in lower case, without its literal text."""
        return self._codes[style] if 0 <= style < len(self._codes) else ""

    def write(self, cell: Element, value: Value) -> None:
        """Replace a cell's value or formula."""
        clear_cell(cell)
        cell[:] = []
        style = int(cell.get("s", 0))
        code = self.format_of(style)
        if (number := self._as_number(value, code)) is not None:
            add(cell, "v", text=number)
        elif text := as_text(value):
            self._write_text(cell, text)
            if code != "@" and (text[0].isdigit() or text.startswith(FORMULA_STARTS)):
                cell.attrib["s"] = str(self._text_style(style))  # stays text when it is edited

    def write_as_typed(self, cell: Element, text: str) -> None:
        """Replace a cell's text, and keep the spaces and line breaks that lay it out."""
        clear_cell(cell)
        cell[:] = []
        self._write_text(cell, text[:_MAX_CELL_LENGTH])

    def _as_number(self, value: Value, code: str) -> str | None:
        has_date = bool(re.search("[yd]", code))
        has_time = "h" in code
        if isinstance(value, int | Decimal):
            return None if has_date or has_time or code == "@" else as_text(value)
        if not isinstance(value, Moment):
            return None
        if isinstance(value.value, time):
            fraction = (value.value.hour * 60 + value.value.minute) / (24 * 60)
            return repr(fraction) if has_time and not has_date else None
        if isinstance(value.value, datetime):
            moment = value.value.replace(tzinfo=None, second=0, microsecond=0)
        elif has_date:
            moment = datetime.combine(value.value, time())
        else:
            return None
        days = (moment - _EPOCH) / timedelta(days=1) - _DAYS_TO_1904 * self._is_1904
        # Up to day 60, Excel's numbers are off by one, as it counts a 29 February 1900.
        return repr(days).removesuffix(".0") if (has_date or has_time) and days > 60 else None

    def _write_text(self, cell: Element, text: str) -> None:
        """Prefer a shared string, as Excel does: some importers read no other kind."""
        escaped = _ESCAPE.sub("_x005F_", text)
        if self._strings is None:
            cell.attrib["t"] = "inlineStr"
            add(add(cell, "is"), "t", _KEEP_SPACES, escaped)
            return
        if text not in self._indexes:
            add(add(self._strings, "si"), "t", _KEEP_SPACES, escaped)
            self._indexes[text] = self._string_count
            self._string_count += 1  # lxml's ``len`` would walk the whole list
            self._strings.attrib["uniqueCount"] = str(self._string_count)
        cell.attrib["t"] = "s"
        add(cell, "v", text=str(self._indexes[text]))

    def _text_style(self, style: int) -> int:
        """Return a copy of the style with the format Text."""
        if not 0 <= style < len(self._formats):
            return style
        if style not in self._text_styles:
            copy = deepcopy(self._formats[style])
            copy.attrib.update({"numFmtId": str(_TEXT_FORMAT), "applyNumberFormat": "1"})
            self._text_styles[style] = len(self._formats)
            self._formats[-1].addnext(copy)
            self._formats.append(copy)
            next(copy.iterancestors()).attrib["count"] = str(len(self._formats))
        return self._text_styles[style]
