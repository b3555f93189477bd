"""Tell a sheet's titles, headers and body apart, and read its bare numbers as days."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise

from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell, Row
from shared.rotas.dates import WEEKDAY_SIGNS, read_week
from shared.rotas.records import Slot
from shared.rotas.tokens import AXIS_KINDS, make_day, make_weekday, promote_words, select

DAYS = kinds.DATE + kinds.WEEKDAY
NO_PEOPLE = re.compile("地点|岗位|点位|内容|事项|单位|所[在属]|住址|职务|农历|节日|^村|^社区")
_DATE_HEADING = re.compile("日期|^[日号]$|^时间$|^date$")
_WEEKDAY_HEADING = re.compile("^(?:星期|周|礼拜)几?$")
_TOTAL = re.compile("人[数次]|[合小总共统]计|[次班]数|汇总|total")
_WIDE = 3


def is_line(row: Row, *, is_first: bool) -> bool:
    """Return whether a row is a title, a note or running text. ``is_first``: no table precedes."""
    first, *others = row.distinct
    if first.is_note or any(re.search("G[H() ]*:|^G[ :]?N", cell.shape) for cell in row.distinct):
        return True
    if others:
        is_signed = first.shape == kinds.SIGNER and row.has(kinds.NAME)
        is_caption = is_first and not row.has(kinds.NAME + kinds.WEEKDAY + kinds.SHIFT)
        is_caption &= any(cell.is_title or ":" in cell.shape for cell in row.distinct)
        return is_signed or (is_caption and sum(c.has(kinds.MONTH) for c in row.distinct) < 2)
    words = sum(len(token.text) for token in select(first.tokens, kinds.WORD + kinds.PLACE))
    is_period = first.has(kinds.MONTH + kinds.WEEK) or any(t.slot.last for t in first.tokens)
    is_wide = (
        len(row.cells) >= _WIDE and min(row.cells) == 0 and not re.fullmatch("[N ,]+", first.shape)
    )
    is_sentence = words > 4 and not re.match("n|N[ ,(]", first.shape)
    is_sentence |= bool(re.match("D.*N", first.shape)) and "\n" not in first.text
    return (
        is_first or first.is_title or is_wide or is_sentence or (is_period and not first.has("N"))
    )


def is_total(row: Row) -> bool:
    """Check for a row that only counts the others, such as 当日人数 2 4 1."""
    label, *others = row.distinct
    if not _TOTAL.search(label.text) or label.has(kinds.MONTH) or not others:
        return False
    is_named = any(token.is_known for token in label.tokens)
    return not is_named and all(re.fullmatch(r"[\d.]+[人次]*|[-—/]", cell.text) for cell in others)


def split_tables(rows: Sequence[Row]) -> Iterator[list[Row]]:
    """Yield the rows from each title to the next."""
    table: list[Row] = []
    for row in rows:
        if row.is_line and row.distinct[0].is_title and not all(other.is_line for other in table):
            yield table
            table = []
        table.append(row)
    yield table


def turn_if_names_are_across(table: list[Row]) -> list[Row]:
    """Transpose a table that has the people in its header and the days down its side."""
    body = [row for row in table if not row.is_line]
    counts = [sum(cell.has(kinds.NAME) for cell in row.distinct) for row in body]
    if len(body) < 2 or 2 * counts[0] <= sum(counts) or body[0].has(DAYS):
        return table
    left = min(column for column, cell in body[0].cells.items() if cell.has(kinds.NAME))
    sides = [cell for row in body[1:] for column, cell in row.cells.items() if column < left]
    if not any(cell.has(DAYS + kinds.NUMBER) for cell in sides):
        return table
    turned = [
        Row(number, {at: row.cells[column] for at, row in enumerate(body) if column in row.cells})
        for number, column in enumerate(sorted({at for row in body for at in row.cells}))
    ]
    start = table.index(body[0])
    return [*table[:start], *turned, *(row for row in table[start:] if row.is_line)]


def find_name_columns(table: Sequence[Row]) -> set[int]:
    """Return the columns with names, except one of days that only mentions somebody."""
    names: Counter[int] = Counter()
    days: Counter[int] = Counter()
    headed: set[int] = set()
    labelled: set[int] = set()
    for row in (row for row in table if not row.is_line):
        for column, cell in row.cells.items():
            if row.is_header:
                headed.update([column] if cell.has(DAYS) else ())
                labelled.update([column] if re.search("日期|星期$", cell.text) else ())
            elif cell.has(kinds.NAME):
                names[column] += 1
            elif cell.has(DAYS):
                days[column] += 1
    sides = {at for at in days if at in labelled or days[at] >= 3 * names[at]} - headed
    return names.keys() - sides


class Classifier:
    """Marks a table's header rows from the top, and gives numbers the meaning of their heading."""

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
                    token.kind = kinds.NAME if token.is_known else kinds.PLACE
            elif self._labels and column in self._name_columns and not is_other:
                promote_words(cell.tokens)

    def _is_side(self, column: int) -> bool:
        """Return whether a column gives the days or shifts of its rows."""
        label = self._labels.get(column, "")
        is_labelled = re.search("日期|星期|时间|时段|班次|开始|结束|^[日号]$", label)
        is_free = column not in self._name_columns and column not in self._dated_columns
        return column in self._side_columns or bool(is_labelled and is_free)

    def _read_heading_numbers(self, row: Row) -> None:
        cells = list(dict.fromkeys(c for at, c in row.cells.items() if not self._is_side(at)))
        label = row.distinct[0].text
        signs = [cell for cell in cells if cell.text in WEEKDAY_SIGNS]
        if len(signs) > 1 or _WEEKDAY_HEADING.match(label):
            for cell in signs:
                make_weekday(cell.tokens[0])
        numbered = [cell for cell in cells if re.fullmatch("n[^nD]*", cell.shape)]
        numbers = [int(cell.tokens[0].text) for cell in numbered]
        drops = sum(later <= earlier for earlier, later in pairwise(numbers))
        columns = {at for at, cell in row.cells.items() if cell in numbered}
        is_expected = columns <= self._weekday_columns or _DATE_HEADING.search(label)
        is_run = len(numbers) > 2 or (len(numbers) == 2 and row.is_header)
        if 5 * drops <= len(numbers) + 1 and (is_expected or is_run) and "计" not in label:
            for cell in numbered:
                make_day(cell.tokens[0])

    def _is_header(self, row: Row) -> bool:
        cells = {
            at: c for at, c in row.cells.items() if c.has(AXIS_KINDS) and not self._is_side(at)
        }
        is_over_names = not self._name_columns.isdisjoint(cells)
        if len(row.distinct) == 1 and not (self._weekday_columns or self._dated_columns):
            row.is_line = is_over_names  # a heading for all the names under it
            return False
        if len(row.distinct) > 1 and all(cell.has(kinds.MONTH) for cell in row.distinct):
            return True
        is_of_marks = self._dated_columns and row.has(kinds.SHIFT) and not row.has(DAYS)
        if is_of_marks and self._has_body_above(row) and not is_over_names:
            return False
        return is_over_names or len(set(cells.values())) > 1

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
    """Beside a name and under a day, 2.5 is a number of hours and not 5 February."""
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
