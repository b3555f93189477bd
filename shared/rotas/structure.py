"""Divide a sheet into tables and lines of running text, and find a table's columns of names.

A title, a note and a signature are lines, which are read without the columns' headings.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from shared.rotas import tokens as kinds
from shared.rotas import vocabulary
from shared.rotas.cells import Row
from shared.rotas.periods import list_spans
from shared.rotas.tokens import select

DAYS = kinds.DATE + kinds.WEEKDAY
# The heading of a column without names: 地点 (venue), 职务 (post), 农历 (lunar date).
NO_PEOPLE = re.compile("地点|岗位|点位|内容|事项|单位|所[在属]|住址|职务|农历|节日|^村|^社区")
_TOTAL = re.compile("人[数次]|[合小总共统]计|[次班]数|汇总|total")
_WIDE = 3  # the number of columns from which a merged cell spans the table


def is_line(row: Row, *, is_first: bool) -> bool:
    """Return whether a row is a title, a note or running text. ``is_first``: no table precedes."""
    first, *others = row.distinct
    has_signature = any(re.search("G[H() ]*:|^G[ :]?N", cell.shape) for cell in row.distinct)
    if first.is_note or has_signature:  # 制表人:王芳
        return True
    if others:
        is_period = re.fullmatch("[fH]*w[fH]*:? D", " ".join(cell.shape for cell in row.distinct))
        if (
            is_period and others[0].tokens[0].slot.last and "期" in first.text
        ):  # 值班期限 | 8日至20日
            return True
        is_signed = first.shape == kinds.SIGNER and row.has(kinds.NAME)  # 制表人 | 王芳
        return is_signed or (is_first and _is_caption(row))
    return is_first or first.is_title or _is_text_between_rows(row)


def _is_caption(row: Row) -> bool:
    """Tell cells above the table, such as 单位:红星村 | 2026年11月, from its header."""
    if row.has(kinds.NAME + kinds.WEEKDAY + kinds.SHIFT):
        return False
    has_title_or_label = any(cell.is_title or ":" in cell.shape for cell in row.distinct)
    month_count = sum(cell.has(kinds.MONTH) for cell in row.distinct)  # several head columns
    return has_title_or_label and month_count < 2


def _is_text_between_rows(row: Row) -> bool:
    """Check whether a row's only cell is to be read by itself, without its column's heading."""
    [cell] = row.distinct
    spans_table = len(row.cells) >= _WIDE and min(row.cells) == 0
    has_only_names = re.fullmatch("[N ,]+", cell.shape)
    if spans_table and not has_only_names:
        return True
    word_length = sum(len(token.text) for token in select(cell.tokens, kinds.WORD + kinds.VENUE))
    starts_like_entry = re.match("n|N[ ,(]", cell.shape)  # with a number, or a name set apart
    if word_length > 4 and not starts_like_entry:
        return True
    # "11月2日 王芳" on one line. On two lines it may be the box of a calendar.
    if re.match("D.*N", cell.shape) and "\n" not in cell.text:
        return True
    is_closure = kinds.NEGATION.search(cell.text) or cell.has(kinds.OFF + kinds.CHANGE)
    if is_closure and cell.has(DAYS) and not cell.has(kinds.NAME):  # 11月9日不开门
        return True
    is_edge = cell.has(kinds.DATE) and vocabulary.PERIOD_EDGE.search(cell.text)  # 截止11月20日
    is_period = cell.has(kinds.MONTH + kinds.WEEK) or any(token.slot.last for token in cell.tokens)
    return bool(is_edge or is_period) and not cell.has(kinds.NAME)  # a subheading: 第二周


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


def flag_closing_weekdays(table: Sequence[Row]) -> None:
    """Take a lone 周一至周五 under a table's last row for a line about the whole table."""
    for row in reversed(table):
        if row.has(kinds.NAME) or len(row.distinct) > 1:
            if not row.is_line:
                return
        elif list_spans(row.distinct[0].tokens):
            row.is_line = True


def turn_if_names_are_across(table: list[Row]) -> list[Row]:
    """Transpose a table that has the people in its header and the days down its side."""
    body = [row for row in table if not row.is_line]
    if not _has_names_across(body):
        return table
    columns = sorted({column for row in body for column in row.cells})
    turned = [
        Row(number, {at: row.cells[column] for at, row in enumerate(body) if column in row.cells})
        for number, column in enumerate(columns)
    ]
    start = table.index(body[0])
    return [*table[:start], *turned, *(row for row in table[start:] if row.is_line)]


def _has_names_across(body: Sequence[Row]) -> bool:
    """Check that most names are in the first row, and that days run down to the left of them."""
    if len(body) < 2 or body[0].has(DAYS):
        return False
    name_counts = [sum(cell.has(kinds.NAME) for cell in row.distinct) for row in body]
    if 2 * name_counts[0] <= sum(name_counts):
        return False
    first_name = min(column for column, cell in body[0].cells.items() if cell.has(kinds.NAME))
    sides = [cell for row in body[1:] for column, cell in row.cells.items() if column < first_name]
    return any(cell.has(DAYS + kinds.NUMBER) for cell in sides)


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
    # A column is a side if its heading says so, or it has three days for each name. One with a day
    # in its header, as in a calendar, never is.
    sides = {at for at in days if at in labelled or days[at] >= 3 * names[at]} - headed
    return names.keys() - sides
