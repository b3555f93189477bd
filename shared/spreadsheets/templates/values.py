"""Write values into a workbook's cells, in the type that each cell's format expects.

A date becomes Excel's day number in a cell with a date format, and text in any other. A number
becomes text in a cell with a date, time or Text format.

In the XML, a cell's "s" is an index into the styles ("cellXfs"), each of which names a number
format. "v" is the value, which with t="s" is the index of a shared string ("si"). "is" is an inline
string.
"""

import re
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import NamedTuple

from shared.parsing.cells import FORMULA_STARTS
from shared.parsing.text import clean_text
from shared.spreadsheets.number_formats import BUILT_IN_FORMATS
from shared.spreadsheets.templates.book import WORKBOOK, Book, clear_cell
from shared.spreadsheets.templates.xml_tree import Node
from shared.spreadsheets.xml_reader import is_true

_TEXT_FORMAT = 49  # Excel's built-in format Text, whose code is "@"
_MAX_CELL_LENGTH = 32_767
_EPOCH = datetime(1899, 12, 30)  # noqa: DTZ001  a workbook has no time zone
_DAYS_TO_1904 = 1462
# The parts of a format whose letters are no date codes, such as "days" or [Red]. [h] is kept.
_LITERAL = re.compile(r'"[^"]*"|\\.|\[(?![hms]+\])[^\]]*\]|general|g/通用格式', re.I)
# Excel reads _x0041_ as "A", so such an underscore is itself escaped, as _x005F_.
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
        styles = book.workbook_part("styles") or Node("styleSheet")
        self._formats = styles.child("cellXfs") or Node("cellXfs")
        self._text_styles: dict[int, int] = {}
        codes = {**BUILT_IN_FORMATS, _TEXT_FORMAT: "@"}
        for node in (styles.child("numFmts") or Node("numFmts")).children:
            codes[int(node.attributes["numFmtId"])] = node.attributes.get("formatCode", "")[:255]
        self._codes = [
            _LITERAL.sub("", codes.get(int(style.attributes.get("numFmtId", 0)), "")).lower()
            for style in self._formats.children
        ]
        settings = book.tree(WORKBOOK).child("workbookPr")
        self._is_1904 = bool(settings and is_true(settings.attributes.get("date1904")))

    def format_of(self, style: int) -> str:
        """Return a style's number format in lower case, without its literal text."""
        return self._codes[style] if 0 <= style < len(self._codes) else ""

    def write(self, cell: Node, value: Value) -> None:
        """Replace a cell's value or formula."""
        clear_cell(cell)
        cell.children = []
        style = int(cell.attributes.get("s", 0))
        code = self.format_of(style)
        if (number := self._as_number(value, code)) is not None:
            cell.children = [cell.new("v", text=number)]
        elif text := as_text(value):
            self._write_text(cell, text)
            if code != "@" and (text[0].isdigit() or text.startswith(FORMULA_STARTS)):
                cell.attributes["s"] = str(self._text_style(style))  # stays text when it is edited

    def write_as_typed(self, cell: Node, text: str) -> None:
        """Replace a cell's text, and keep the spaces and line breaks that lay it out."""
        clear_cell(cell)
        cell.children = []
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

    def _write_text(self, cell: Node, text: str) -> None:
        """Prefer a shared string, as Excel does: some importers read no other kind."""
        run = (self._strings or cell).new(
            "t", {"xml:space": "preserve"}, _ESCAPE.sub("_x005F_", text)
        )
        item = (self._strings or cell).new("si" if self._strings else "is")
        item.children = [run]
        if self._strings is None:
            cell.attributes["t"] = "inlineStr"
            cell.children = [item]
            return
        if text not in self._indexes:
            self._indexes[text] = len(self._strings.children)
            self._strings.children.append(item)
            self._strings.attributes["uniqueCount"] = str(len(self._strings.children))
        cell.attributes["t"] = "s"
        cell.children = [cell.new("v", text=str(self._indexes[text]))]

    def _text_style(self, style: int) -> int:
        """Return a copy of the style with the format Text."""
        styles = self._formats.children
        if not 0 <= style < len(styles):
            return style
        if style not in self._text_styles:
            model = styles[style]
            changes = {"numFmtId": str(_TEXT_FORMAT), "applyNumberFormat": "1"}
            self._text_styles[style] = len(styles)
            styles.append(Node(model.tag, model.attributes | changes, model.children))
            self._formats.attributes["count"] = str(len(styles))
        return self._text_styles[style]
