"""Collect the unused text that governs a name in a table: in its headings, and along its row."""

import re

from shared.rotas import tokens as kinds
from shared.rotas import vocabulary
from shared.rotas.cells import Cell
from shared.rotas.columns import DETAILS, REMARKS, WHEN, Cells, Columns
from shared.rotas.records import Turn, UnusedText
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
        for at, cell in row.items():
            is_shown = turn.remark == quote(cell.tokens)  # by the question about that remark
            if self._headers.says(at, REMARKS):
                texts += [] if is_shown else self._find_in_remark(cell, row)
            elif self._columns.is_aside(at) and cell.has(kinds.NAME):  # a signature
                texts += self._finder.find(cell, "note")
            elif self._may_say_when(at, cell):
                texts += self.list_for_column(at)
                texts += [] if is_shown else self._find_in_side(at, cell)
        return texts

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
        unused_kinds = kinds.WORD + AXIS_KINDS
        if not cell.has(REMARK_KINDS):  # without 替 or 请假, what looks like a name is only a word
            unused_kinds += kinds.NAME
        words = self._finder.list_words(cell.tokens, unused_kinds)
        return describe(cell.where, cell.tokens, words, "cell")

    def _may_say_when(self, column: int, cell: Cell) -> bool:
        """Check for a cell beside the names and marks that is no mere detail, as a phone is."""
        if column in self._columns.with_names or self._columns.holds_marks(column):
            return False
        if cell.shape in (kinds.NUMBER, kinds.DIGITS):  # a count, unless it is under 月 or 周次
            return self._headers.says(column, _CALENDAR_UNIT)
        if self._columns.states_duty_time(column, cell) or not self._headers.says(column, DETAILS):
            return True
        return bool(vocabulary.CANCELS.search(cell.text))

    def _find_in_side(self, column: int, cell: Cell) -> list[UnusedText]:
        texts = self._finder.find(cell, "cell")
        if self._headers.says(column, WHEN) and not cell.has(AXIS_KINDS):  # 节后 under 日期
            return [text._replace(is_pressing=True) for text in texts]
        return texts
