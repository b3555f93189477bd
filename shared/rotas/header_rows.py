"""Tell a table's header rows from its body, and read its bare numbers as days.

Under 日期, a 2 is the 2nd, and in the row 一 | 二 | 三 each numeral is a weekday. The classifier
works in place: it sets the rows' flags and changes the kinds of their tokens.
"""

import re
from collections.abc import Sequence
from itertools import pairwise, takewhile

from shared.parsing.weekdays import WEEKDAY_SIGNS
from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell, Row
from shared.rotas.dates import read_week
from shared.rotas.records import Slot
from shared.rotas.structure import DAYS, NO_PEOPLE, find_name_columns
from shared.rotas.tokens import AXIS_KINDS, make_day, make_weekday, promote_words, select

_DATE_HEADING = re.compile("日期|^[日号]$|^时间$|^date$")
_DAYS_HEADING = re.compile("^(?:值班)?(?:日期|星期|时间)$")
_WEEKDAY_HEADING = re.compile("^(?:星期|周|礼拜)几?$")


class RowClassifier:
    """Flags a table's header rows from the top, and gives numbers the meaning of their heading."""

    def __init__(self, table: list[Row]) -> None:
        self._table = table
        self._labels: dict[int, str] = {}
        self._weekday_columns: set[int] = set()
        self._dated_columns: set[int] = set()
        for row in table:
            row.is_header = not row.is_line and _has_headings(row)
        _keep_hours_as_marks(table)
        self._name_columns = find_name_columns(table)
        self._side_columns = {
            column
            for row in table
            if row.has(kinds.NAME) and not (row.is_line or row.is_header)
            for column, cell in row.cells.items()
            if cell.has(DAYS) and column not in self._name_columns
        }

    def run(self) -> None:
        for row in self._table:
            if row.is_line:
                continue
            if not row.is_header:
                self._find_names(row)
            if row.is_header or not row.has(kinds.NAME):
                self._read_heading_numbers(row)
                row.is_header = row.is_header or self._is_header(row)
            if row.is_header:
                self._note_header(row)
            elif not row.is_line:
                self._read_body_numbers(row)

    def _find_names(self, row: Row) -> None:
        """Take a column's heading and its other cells as evidence of what is a name."""
        for column, cell in row.cells.items():
            label = self._labels.get(column, "")
            is_other = "备注" in label or re.match("[nD]", cell.shape)
            if NO_PEOPLE.search(label) and not re.search("人|姓名", label):
                for token in select(cell.tokens, kinds.NAME):
                    token.kind = kinds.NAME if token.is_known else kinds.VENUE
            elif _DAYS_HEADING.search(label) and self._name_columns - {column}:
                # Among the days, what only looks like a name is a word: 单号 (odd days).
                for token in select(cell.tokens, kinds.NAME):
                    token.kind = kinds.NAME if token.is_known else kinds.WORD
            elif self._labels and column in self._name_columns and not is_other:
                promote_words(cell.tokens)

    def _is_side(self, column: int) -> bool:
        """Return whether a column gives the days or shifts of its rows."""
        label = self._labels.get(column, "")
        is_labelled = re.search("日期|星期|时间|时段|班次|开始|结束|^[日号]$", label)
        is_free = column not in self._name_columns and column not in self._dated_columns
        return column in self._side_columns or bool(is_labelled and is_free)

    def _read_heading_numbers(self, row: Row) -> None:
        """Read 一 | 二 | 三 as weekdays and 1 | 2 | 3 as days, in a row that may be a header."""
        cells = list(dict.fromkeys(cell for at, cell in row.cells.items() if not self._is_side(at)))
        signs = [cell for cell in cells if cell.text in WEEKDAY_SIGNS]
        if len(signs) > 1 or _WEEKDAY_HEADING.match(row.distinct[0].text):
            for cell in signs:
                make_weekday(cell.tokens[0])
        # The cells that start with a number, and have no other number or date.
        numbered = [cell for cell in cells if re.fullmatch("n[^nD]*", cell.shape)]
        if self._are_days(row, numbered):
            for cell in numbered:
                make_day(cell.tokens[0])

    def _are_days(self, row: Row, numbered: Sequence[Cell]) -> bool:
        """Tell days of the month (29, 30, 1, 2) from other numbers, such as counts (2, 2, 1)."""
        label = row.distinct[0].text
        numbers = [int(cell.tokens[0].text) for cell in numbered]
        # Days rise except where a month ends, so about one number in five may drop.
        drops = sum(later <= earlier for earlier, later in pairwise(numbers))
        if 5 * drops > len(numbers) + 1 or "计" in label:  # 合计 is a total
            return False
        columns = {at for at, cell in row.cells.items() if cell in numbered}
        if columns <= self._weekday_columns or _DATE_HEADING.search(label):
            return True
        return len(numbers) > 2 or (len(numbers) == 2 and row.is_header)

    def _is_header(self, row: Row) -> bool:
        """Check whether a row without names gives days or shifts to the columns under it.

        A lone cell may instead become a line here. In a table of marks, a row of shifts under
        another body row is somebody's marks, and no header.
        """
        cells = {
            at: c for at, c in row.cells.items() if c.has(AXIS_KINDS) and not self._is_side(at)
        }
        is_over_names = not self._name_columns.isdisjoint(cells)
        if len(row.distinct) == 1 and not (self._weekday_columns or self._dated_columns):
            row.is_line = is_over_names  # a heading for all the names under it
            return False
        if len(row.distinct) > 1 and all(cell.has(kinds.MONTH) for cell in row.distinct):
            return True
        if not cells and self._is_above_all_names(row):  # unknown headings: 星期 | 上半月 | 下半月
            return len(row.distinct) > 1 and not row.has(AXIS_KINDS + kinds.NUMBER)
        is_of_marks = self._dated_columns and row.has(kinds.SHIFT) and not row.has(DAYS)
        if is_of_marks and self._has_body_above(row) and not is_over_names:
            return False
        return is_over_names or len(set(cells.values())) > 1

    def _is_above_all_names(self, row: Row) -> bool:
        """Check for a row that has text in a column of names, before any row with names or days."""
        earlier = takewhile(lambda other: other is not row, self._table)
        is_first = all(other.is_line or other.is_header for other in earlier)
        return is_first and not self._name_columns.isdisjoint(row.cells)

    def _has_body_above(self, row: Row) -> bool:
        above = self._table[self._table.index(row) - 1]
        return not (above.is_header or above.is_line)

    def _note_header(self, row: Row) -> None:
        for column, cell in row.cells.items():
            for token in select(cell.tokens, kinds.NAME):
                token.kind = kinds.WORD
            self._labels[column] = "" if cell.has(DAYS) else "".join(cell.text.split())
            if cell.has(kinds.WEEKDAY):
                self._weekday_columns.add(column)
            if cell.has(kinds.DATE):
                self._dated_columns.add(column)

    def _read_body_numbers(self, row: Row) -> None:
        """Read bare numbers as days in a calendar's boxes ("2 王芳"), or by their side heading."""
        is_calendar = any(re.fullmatch("n[^nD]*N[^nD]*", cell.shape) for cell in row.distinct)
        has_owner = False  # a name to the left, whose marks the numbers may be
        for column, cell in row.cells.items():
            if column in self._weekday_columns and (
                is_calendar or column not in self._dated_columns
            ):
                is_day = re.fullmatch("n[^nD]*", cell.shape)
                if is_day and not has_owner:
                    make_day(cell.tokens[0])
            elif column not in self._dated_columns and not cell.has(kinds.NAME):
                before = row.cells.get(column - 1)
                _read_side_cell(cell, self._labels.get(column, ""), before)
            has_owner |= cell.has(kinds.NAME) and column not in self._weekday_columns


def _keep_hours_as_marks(table: Sequence[Row]) -> None:
    """Stop reading 2.5 as 5 February beside a name and under a day, where it means hours."""
    headers = (row for row in table if row.is_header)
    days = {at for row in headers for at, c in row.cells.items() if c.has(DAYS + kinds.NUMBER)}
    for row in (row for row in table if row.has(kinds.NAME)):
        for column, cell in row.cells.items():
            if column in days and re.fullmatch(r"\d\.\d", cell.text):
                cell.tokens[0].kind = kinds.WORD


def _has_headings(row: Row) -> bool:
    """Check for 日期, 姓名 and the like. Another heading may look like a name, but is nobody's."""
    if any(token.is_known for cell in row.distinct for token in cell.tokens):
        return False
    headings = [cell for cell in row.distinct if re.fullmatch(r"[^ND]*[HLG][^ND]*", cell.shape)]
    if row.has(kinds.NAME):
        return len(headings) > 1 and not row.has(kinds.DATE)
    others = [c for c in row.distinct if c not in headings and c.has(AXIS_KINDS + "vn")]
    signs = [cell for cell in row.distinct if cell.text in ("月", "日", *WEEKDAY_SIGNS)]
    is_sum = "计" in row.distinct[0].text
    return (
        bool(headings)
        and len(headings) + len(others) + len(signs) > 1
        and not is_sum
        and (row.distinct[0] in headings or not row.distinct[0].has(DAYS + kinds.NUMBER))
    )


def _read_side_cell(cell: Cell, label: str, before: Cell | None) -> None:
    """Read a bare number by its heading: 3 is Wednesday under 星期, and the 3rd under 日期."""
    if not cell.tokens:
        return
    first = cell.tokens[0]
    is_after_date = before is not None and before.has(kinds.DATE) and cell.shape == kinds.WORD
    if _WEEKDAY_HEADING.match(label) or is_after_date:
        for token in select(cell.tokens, kinds.WORD + kinds.NUMBER):
            make_weekday(token)
    elif _DATE_HEADING.search(label) and re.fullmatch(r"[nDWS ,()]+", cell.shape):
        for token in cell.tokens:
            make_day(token)
    elif label in ("月", "月份") and cell.shape == kinds.NUMBER and 1 <= int(first.text) <= 12:
        first.kind = kinds.MONTH
        first.slot = Slot(months=(int(first.text),))
    elif label == "周次" and cell.shape == kinds.NUMBER:
        first.kind = kinds.WEEK
        first.slot = read_week(f"第{first.text}周")
