"""Read the tables of a web page, which some platforms export under the name .xls.

As in Excel, all tables and the text between them form one sheet. lxml's parser calls the methods
``start``, ``end`` and ``data`` of the classes here, so that no tree of the page is built.
"""

import re
from collections.abc import Mapping
from typing import Any

from lxml import etree

from shared.parsing.cells import clean_cell
from shared.spreadsheets.grid import Grid, Usage
from shared.spreadsheets.sheets import (
    MAX_COLUMNS,
    Annotation,
    ErrorFactory,
    Merge,
    Sheet,
    check_area,
)
from shared.spreadsheets.style_sheets import StyleSheet
from shared.spreadsheets.visible_text import HIDDEN, PHONETIC, STRUCK, Run, read_runs

_MAX_STYLE_LENGTH = 1_000_000  # about a second of parsing
_SPAN = re.compile(r"\s*(\d{1,7})")
_SPACES = re.compile(r"[ \t\r\n]+")
_ENDS_LINE = frozenset(("br", "p", "div", "li", "h1", "h2", "h3", "h4"))
_TABLE_TAGS = frozenset(("td", "th", "tr", "table"))
_NOT_SHOWN = frozenset(("script", "style", "title", "xml"))
_SKIPPED = "skipped"
_LABELS = {"s": STRUCK, "strike": STRUCK, "del": STRUCK, "rt": PHONETIC, "rp": PHONETIC}
# Excel hides the part of a text that overflows its column, and shows it again on opening the page.
_EXCEL_NAMESPACE = "urn:schemas-microsoft-com:office:excel"


def read_html(text: str, make_error: ErrorFactory, max_rows: int) -> list[Sheet]:
    """Read a page as one sheet. Raises NotATable (built by ``make_error``) and TableTooLarge."""
    is_for_excel = _EXCEL_NAMESPACE in text[:2_000]
    styles = _StyleElements()
    _feed(styles, text)
    if sum(map(len, styles.texts)) > _MAX_STYLE_LENGTH:
        raise make_error(
            "这是网页，其中的样式过多，请打开后另存为 .xlsx",
            "it is a web page with too many styles; open it and save it as .xlsx",
        )
    page = _Page(Grid(Usage(max_rows)), StyleSheet(styles.texts), is_for_excel=is_for_excel)
    _feed(page, text)
    if page.open_tables or page.has_table_in_row or not page.has_cells:
        raise make_error(
            "这是网页，其中没有完整的简单表格，请打开后另存为 .xlsx",
            "it is a web page without a complete, simple table; open it and save it as .xlsx",
        )
    return [page.grid.to_sheet("")]


def _feed(target: Any, text: str) -> None:
    """Parse without closing the parser, which would end the tables of a file that was cut off."""
    etree.HTMLParser(target=target).feed(text)


class _StyleElements:
    """A collector of the style sheets that apply on a screen."""

    def __init__(self) -> None:
        self.texts: list[str] = []
        self._is_in_style = False

    def start(self, tag: str, attributes: Mapping[str, str]) -> None:
        media = attributes.get("media", "")
        self._is_in_style = tag == "style" and ("print" not in media or "screen" in media)
        if self._is_in_style:
            self.texts.append("")

    def end(self, tag: str) -> None:
        self._is_in_style = False

    def data(self, text: str) -> None:
        if self._is_in_style:
            self.texts[-1] += text

    def close(self) -> None:
        """Do nothing; lxml calls this after an error."""


def _read_span(attributes: Mapping[str, str], name: str) -> int:
    match = _SPAN.match(attributes.get(name, ""))
    return max(int(match[1]), 1) if match else 1


class _Page:
    """The position in a page's tables."""

    def __init__(self, grid: Grid, styles: StyleSheet, *, is_for_excel: bool) -> None:
        self.grid = grid
        self._styles = styles
        self._is_for_excel = is_for_excel
        self._pieces: list[str] = []
        self._labels: dict[int, str] = {}  # by index, of the pieces that are no part of the value
        # For each open element, why its text is left out of the value, or "".
        self._open_labels = [""]
        self.open_tables = 0
        self.has_cells = self.has_table_in_row = False
        self._number = self._column = 0
        self._cell: int | None = None  # the open cell's column; ``_column`` is the next one's
        self._is_in_row = self._row_has_text = False
        # By column, the last row that a merged cell covers. A new cell skips such columns.
        self._spanned_until = [0] * MAX_COLUMNS

    def start(self, tag: str, attributes: Mapping[str, str]) -> None:
        if tag in _TABLE_TAGS:
            self._open_labels.append("")
            self._start_table_part(tag, attributes)
            return
        outer = self._open_labels[-1]
        label = _SKIPPED if tag in _NOT_SHOWN else outer or self._find_label(tag, attributes)
        self._open_labels.append(label)
        if label == STRUCK and not outer and self._cell is None:
            self._strike_cell()

    def end(self, tag: str) -> None:
        self._open_labels.pop()
        if tag in _ENDS_LINE:
            self._pieces.append("\n")
        elif tag in _TABLE_TAGS:
            self._store_text()
            if tag in ("tr", "table"):
                self._is_in_row = False
            if tag == "table":
                self.open_tables -= 1
                self._spanned_until = [0] * MAX_COLUMNS

    def data(self, text: str) -> None:
        label = self._open_labels[-1]
        if label == _SKIPPED:
            return
        if label:
            self._labels[len(self._pieces)] = label
        self._pieces.append(_SPACES.sub(" ", text).replace("\xa0", " "))

    def close(self) -> None:
        """Do nothing; lxml calls this after an error."""

    def _start_table_part(self, tag: str, attributes: Mapping[str, str]) -> None:
        self._store_text()
        look = self._styles.find_look(tag, attributes)
        if tag == "table":
            # A table nested beside text cannot be flattened. One in an empty wrapper cell can.
            self.has_table_in_row |= self._is_in_row and self._row_has_text
            self._is_in_row = False
            self.open_tables += 1
            self._spanned_until = [0] * MAX_COLUMNS
        elif tag == "tr":
            self._start_row()
            if look.is_hidden:
                self.grid.hidden_rows.add(self._number)
        else:
            self._start_cell(attributes)
            if look.is_hidden:
                self.grid.hide_columns(self._cell or 0, self._column - 1)
        if look.is_struck:
            self._strike_cell()

    def _find_label(self, tag: str, attributes: Mapping[str, str]) -> str:
        look = self._styles.find_look(tag, attributes)
        if look.is_hidden and not self._is_for_excel:
            return HIDDEN
        return STRUCK if look.is_struck else _LABELS.get(tag, "")

    def _strike_cell(self) -> None:
        """Record a strike in the open cell or, if the row has none yet, in its first cell."""
        if self._is_in_row:
            self.grid.annotations.append(Annotation(self._number, self._cell or 0))

    def _store_text(self) -> None:
        column = self._cell
        self._cell = None
        if not self._pieces:
            return
        text = "".join(self._pieces)
        visible = None
        if self._labels:
            pieces = enumerate(self._pieces)
            visible = read_runs([Run(piece, self._labels.get(at, "")) for at, piece in pieces])
            self._labels.clear()
        text = clean_cell(visible.text if visible else text)
        self._pieces.clear()
        if text and column is not None:
            self.grid.put(self._number, column, text)
            self._row_has_text = True
        elif (text or (visible and visible.left_out)) and not self._is_in_row:  # a title or a note
            self._number += 1
            self.grid.put(self._number, 0, text)
        if visible:
            self.grid.annotate(self._number, column or 0, visible)

    def _start_row(self) -> None:
        self._number = self._number + 1
        self._column = 0
        self._is_in_row = True
        self._row_has_text = False

    def _start_cell(self, attributes: Mapping[str, str]) -> None:
        if not self._is_in_row:
            self._start_row()
        left = self._column
        number = self._number
        while left < MAX_COLUMNS and self._spanned_until[left] >= number:
            left += 1
        check_area(number, left)  # also for empty cells
        self._cell = left
        self._column = left + 1
        self.has_cells = True
        rows = _read_span(attributes, "rowspan")
        columns = _read_span(attributes, "colspan")
        if max(rows, columns) > 1:
            bottom = number + rows - 1
            self._column = left + columns
            self.grid.merge(Merge(number, left, bottom, self._column - 1))
            end = min(self._column, MAX_COLUMNS)
            self._spanned_until[left:end] = [bottom] * (end - left)
