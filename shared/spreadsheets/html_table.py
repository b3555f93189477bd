"""Read the tables of a web page, which some platforms export under the name .xls.

As in Excel, all tables and the text between them form one sheet. ``html.parser`` is not used,
because it takes quadratic time on unfinished tags.
"""

import html
import re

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

# Comments, scripts and declarations are skipped whole. Group 2 is any other tag's name, with the
# slash of an end tag, and group 3 its attributes.
_MARKUP = re.compile(
    r"<!--.*?(?:-->|\Z)|<(script|style|title|xml)[\s>].*?(?:</\1\s*>|\Z)|<[!?][^<>]*+>"
    r"|<(/?[a-z][\w:]*+)([^<>]*+)>",
    re.IGNORECASE | re.DOTALL,
)
_SPAN = re.compile(r"""\b(row|col)span\s*+=[\s"']*+(\d{1,7})""", re.IGNORECASE)
_SPACES = re.compile(r"[ \t\r\n]+")
_LINE_BREAKS = frozenset(("br", "/p", "/div", "/li", "/h1", "/h2", "/h3", "/h4"))
_TABLE_TAGS = frozenset(("td", "th", "/td", "/th", "tr", "/tr", "table", "/table"))
_LABELS = {"s": STRUCK, "strike": STRUCK, "del": STRUCK, "rt": PHONETIC, "rp": PHONETIC}
_WITHOUT_END = frozenset(("br", "col", "hr", "img", "input"))
# Excel hides the part of a text that overflows its column, and shows it again on opening the page.
_EXCEL_NAMESPACE = "urn:schemas-microsoft-com:office:excel"


def read_html(text: str, make_error: ErrorFactory, max_rows: int) -> list[Sheet]:
    """Read a page as one sheet. Raises NotATable (built by ``make_error``) and TableTooLarge."""
    is_for_excel = _EXCEL_NAMESPACE in text[:2_000]
    page = _Page(Grid(Usage(max_rows)), StyleSheet(text), is_for_excel=is_for_excel)
    position = 0
    for match in _MARKUP.finditer(text):
        if match.start() > position:
            page.add_text(_SPACES.sub(" ", text[position : match.start()]))
        position = match.end()
        tag = (match[2] or "").lower()
        if tag in _TABLE_TAGS:
            page.read_tag(tag, match[3])
        elif tag:
            page.read_inline_tag(tag, match[3])
    if page.open_tables or page.has_table_in_row or not page.has_cells:
        raise make_error(
            "这是网页，其中没有完整的简单表格，请打开后另存为 .xlsx",
            "it is a web page without a complete, simple table; open it and save it as .xlsx",
        )
    return [page.grid.to_sheet("")]


def _unescape(text: str) -> str:
    return html.unescape(text).replace("\xa0", " ")


class _Page:
    """The position in a page's tables. End tags of cells and rows are optional."""

    def __init__(self, grid: Grid, styles: StyleSheet, *, is_for_excel: bool) -> None:
        self.grid = grid
        self._styles = styles
        self._is_for_excel = is_for_excel
        self._pieces: list[str] = []
        self._labels: dict[int, str] = {}  # by index, of the pieces that are no part of the value
        # The element whose text is being left out, and how many of its name are open.
        self._label = self._labelled_tag = ""
        self._depth = 0
        self.open_tables = 0
        self.has_cells = self.has_table_in_row = False
        self._number = self._column = 0
        self._cell: int | None = None  # the open cell's column; ``_column`` is the next one's
        self._is_in_row = self._row_has_text = False
        # By column, the last row that a merged cell covers. A new cell skips such columns.
        self._spanned_until = [0] * MAX_COLUMNS

    def read_tag(self, tag: str, attributes: str) -> None:
        self._store_text()
        look = self._styles.find_look(tag, attributes)
        if tag in ("td", "th"):
            self._start_cell(attributes)
            if look.is_hidden:
                self.grid.hide_columns(self._cell or 0, self._column - 1)
        elif tag == "tr":
            self._start_row()
            if look.is_hidden:
                self.grid.hidden_rows.add(self._number)
        elif tag not in ("/td", "/th"):
            # A table nested beside text cannot be flattened. One in an empty wrapper cell can.
            self.has_table_in_row |= tag == "table" and self._is_in_row and self._row_has_text
            self._is_in_row = False
            if tag != "/tr":
                self.open_tables = max(self.open_tables + (1 if tag == "table" else -1), 0)
                self._spanned_until = [0] * MAX_COLUMNS
        if look.is_struck:
            self._strike_cell()

    def read_inline_tag(self, tag: str, attributes: str) -> None:
        if tag in _LINE_BREAKS:
            self._pieces.append("\n")
        if self._label:
            self._depth += (tag == self._labelled_tag) - (tag == f"/{self._labelled_tag}")
            if not self._depth or (tag == "/ruby" and self._label == PHONETIC):  # </rt> is optional
                self._label = ""
        elif tag not in _WITHOUT_END:
            self._label = self._find_label(tag, attributes)
            self._labelled_tag = tag
            self._depth = 1
            if self._label == STRUCK and self._cell is None:
                self._strike_cell()

    def add_text(self, text: str) -> None:
        if self._label:
            self._labels[len(self._pieces)] = self._label
        self._pieces.append(text)

    def _find_label(self, tag: str, attributes: str) -> str:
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
        self._label = ""
        if not self._pieces:
            return
        text = "".join(self._pieces)
        visible = None
        if self._labels:
            pieces = enumerate(map(_unescape, self._pieces))
            visible = read_runs([Run(piece, self._labels.get(at, "")) for at, piece in pieces])
            self._labels.clear()
        text = clean_cell(visible.text if visible else _unescape(text))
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

    def _start_cell(self, attributes: str) -> None:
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
        spans = {side.lower(): max(int(size), 1) for side, size in _SPAN.findall(attributes)}
        if max(spans.values(), default=1) > 1:
            bottom = number + spans.get("row", 1) - 1
            self._column = left + spans.get("col", 1)
            self.grid.merge(Merge(number, left, bottom, self._column - 1))
            end = min(self._column, MAX_COLUMNS)
            self._spanned_until[left:end] = [bottom] * (end - left)
