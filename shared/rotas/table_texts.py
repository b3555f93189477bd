"""Collect the unused text that governs a name in a table: in its headings, and along its row."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from shared.parsing.marks import read_answer, read_attendance
from shared.rotas import tokens as kinds
from shared.rotas import vocabulary
from shared.rotas.cells import Cell, Row
from shared.rotas.columns import (
    COUNTS,
    DETAILS,
    MAX_MARK,
    REMARKS,
    SIGNED,
    STATUS,
    WHEN,
    Cells,
    Columns,
)
from shared.rotas.overlaps import list_parts_of_day
from shared.rotas.records import Turn, UnusedText
from shared.rotas.stakes import is_figure_or_mark, may_change_turn
from shared.rotas.tokens import AXIS_KINDS, REMARK_KINDS, quote
from shared.rotas.unused import UnusedFinder, describe, describe_rival

_CALENDAR_UNIT = re.compile(r"^(?!.*(?:[次天]数|[合累]计)).*[月日周期\d]")


class TableTexts:
    """The unused text of one table, under the headings that are in force."""

    def __init__(self, columns: Columns, finder: UnusedFinder) -> None:
        self._columns = columns
        self._headers = columns.headers
        self._finder = finder

    def list_for_column(self, column: int) -> list[UnusedText]:
        cells = self._headers.list_cells(column)
        return [text for cell in cells for text in self._finder.find(cell, "heading")]

    def list_for_name(self, turn: Turn, column: int, row: Cells) -> list[UnusedText]:
        texts = self.list_for_column(column) or self._find_rival_heading(column)
        own_cells = self._columns.drop_other_slots(column, row)
        for at, cell in row.items():
            is_shown = turn.remark == quote(cell.tokens)  # by the question about that remark
            if at not in own_cells:
                if not (at in self._columns.with_names or self._columns.holds_marks(at)):
                    self._finder.prose += self._finder.find(cell, "cell")
            elif self._headers.says(at, REMARKS):
                found = [] if is_shown else self._find_in_remark(cell, row)
                # A row of marks is a person's, and any other row a day's.
                texts += self._drop_prose(cell, found) if self._columns.has_marks else found
            elif self._columns.is_aside(at) and cell.has(kinds.NAME):  # a signature
                texts += self._finder.find(cell, "note")
            elif self._may_say_when(at, cell):
                found = self._find_in_side(at, cell)
                is_timed = cell.has(AXIS_KINDS) or self._headers.says(at, vocabulary.PERIODS)
                if found or is_timed or is_figure_or_mark(cell):
                    texts += self._list_for_side(at, cell)
                texts += (text for text in found if text.needs_days or not is_shown)
        return texts

    def list_for_attendance(self, turn: Turn, column: int, row: Cells) -> list[UnusedText]:
        """Return the unused headings of attendance after a name, and each no that was not applied.

        The 否 (no) under 是否参加 beside a row of marks may be about any of that row's days.
        """
        texts: list[UnusedText] = []
        for at, cell in self._columns.drop_other_slots(column, row).items():
            if at < column or not self._headers.says(at, SIGNED):
                continue
            if self._headers.says(at, STATUS) and not self._columns.has_marks:
                texts += map(_as_not_pressing, self.list_for_column(at))
            elif not (turn.is_off or turn.remark == quote(cell.tokens)):
                texts += _describe_no(self._headers.label(at), cell)
        return texts

    def list_for_day(self, column: int, rows: Sequence[Row]) -> list[UnusedText]:
        """Return what ``rows`` without a person say in a day's column of marks: 备注 | | 装修."""
        texts: list[UnusedText] = []
        for row in rows:
            label = row.distinct[0]
            cell = row.cells.get(column)
            if cell is None or cell is label:
                continue
            if no := _describe_no(quote(label.tokens), cell):
                texts += no
            else:
                texts += self._finder.find(label if is_figure_or_mark(cell) else cell, "cell")
        return [_as_not_pressing(text) for text in texts]

    def list_for_counts(self, row: Cells, turns: Sequence[Turn]) -> list[UnusedText]:
        """Return each heading such as 人数 whose figure is not the number of the row's turns."""
        texts: list[UnusedText] = []
        for at, cell in row.items():
            figure = re.match(r"\d{1,4}(?:\.\d+)?", cell.text)
            if not (figure and self._headers.says(at, COUNTS)) or cell.has(AXIS_KINDS):
                continue
            if float(figure[0]) not in {self._columns.names_beside[cell], *_list_counts(turns)}:
                heading = self._headers.list_cells(at)[-1]
                texts += map(_as_not_pressing, describe_rival(heading, "heading"))
        return texts

    def _list_for_side(self, column: int, cell: Cell) -> list[UnusedText]:
        """Return the unused text of a side cell's headings, which for a count is not pressing."""
        texts = self.list_for_column(column)
        is_number = cell.shape in (kinds.NUMBER, kinds.DIGITS)
        if is_number and not self._headers.says(column, _CALENDAR_UNIT):
            return [_as_not_pressing(text) for text in texts]
        return texts

    def _drop_prose(self, cell: Cell, texts: list[UnusedText]) -> list[UnusedText]:
        """Return the texts that may change a turn. The others are only shown."""
        self._finder.prose += texts
        return [text for text in texts if may_change_turn(cell, text)]

    def _find_rival_heading(self, column: int) -> list[UnusedText]:
        """Return a plain heading such as 值班人 if another column is headed 调整后值班人."""
        name_columns = self._columns.with_names
        has_versions = any(self._headers.says(at, vocabulary.VERSIONS) for at in name_columns)
        cells = self._headers.list_cells(column)
        if has_versions and cells and not self._headers.has(column, AXIS_KINDS):
            return describe_rival(cells[-1], "heading")
        return []

    def _find_in_remark(self, cell: Cell, row: Cells) -> list[UnusedText]:
        """Return a remark's unused text. Its days and shifts are not used either: 仅上午."""
        names = {token.text for token in cell.tokens if token.is_known}
        if names:
            # Such a remark is a turn of that person. It governs the row's own people only if it is
            # about somebody else and denies something: 不用来，李娟去 (no need to come, 李娟 goes).
            others = (
                token for other in row.values() if other is not cell for token in other.tokens
            )
            is_about_row = any(token.text in names for token in others)
            if is_about_row or cell.has(REMARK_KINDS) or not kinds.NEGATION.search(cell.text):
                return []
        unused_kinds = kinds.WORD + kinds.VENUE + AXIS_KINDS
        if not cell.has(REMARK_KINDS):  # without 替 or 请假, what looks like a name is only a word
            unused_kinds += kinds.NAME
        words = self._finder.list_words(cell.tokens, unused_kinds)
        return describe(cell.where, cell.tokens, words, "cell")

    def _may_say_when(self, column: int, cell: Cell) -> bool:
        """Check for a cell beside the names and marks that is no mere detail, as a phone is."""
        if column in self._columns.with_names or self._columns.holds_marks(column):
            return False
        is_number = cell.shape in (kinds.NUMBER, kinds.DIGITS)
        if is_number and self._headers.says(column, _CALENDAR_UNIT):  # under 月 or 周次
            return True
        if self._columns.states_duty_time(column, cell) or not self._headers.says(column, DETAILS):
            return True
        return bool(vocabulary.CANCELS.search(cell.text))

    def _find_in_side(self, column: int, cell: Cell) -> list[UnusedText]:
        texts = self._finder.find(cell, "cell")
        if self._headers.says(column, WHEN) and not cell.has(AXIS_KINDS):  # 节后 under 日期
            return [text._replace(is_pressing=True) for text in texts]
        if is_figure_or_mark(cell) and self.list_for_column(column):
            return []  # the question is about its heading
        # Without a heading, the words are a remark beside the day.
        is_detail = self._headers.label(column) and not self._headers.says(column, _CALENDAR_UNIT)
        return self._drop_prose(cell, texts) if is_detail else texts


def _list_counts(turns: Sequence[Turn]) -> set[int]:
    """Return the ways to count a row's turns: by name, by day, by half day, or in one shift."""
    serving = [turn for turn in turns if not (turn.is_off or turn.role)]
    return {
        len(serving),
        len({turn.name for turn in serving}),
        len({(turn.name, replace(turn.slot, shifts=())) for turn in serving}),
        sum(len(list_parts_of_day(turn.slot)) or 1 for turn in serving),
        *Counter(turn.slot for turn in serving).values(),
    }


def _describe_no(heading: str, cell: Cell) -> list[UnusedText]:
    """Return a no or a cross together with its heading, and nothing for any other cell."""
    readings = (read_answer(cell.text), read_attendance(cell.text))
    if cell.text.isdecimal() or not any(reading.certain is False for reading in readings):
        return []
    text = f"{heading[:MAX_MARK]}: {quote(cell.tokens)}"
    return [UnusedText("cell", cell.where, text, text)]


def _as_not_pressing(text: UnusedText) -> UnusedText:
    return text._replace(is_pressing=False, needs_days=False)
