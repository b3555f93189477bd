"""The days, shifts and labels that a table's header rows give each column."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise

from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell, Row
from shared.rotas.records import Slot
from shared.rotas.slots import build_slots
from shared.rotas.tokens import AXIS_KINDS, Token, select


class Headers:
    """The headings that apply to each column while a table is read from the top.

    There is a *layer* for each kind of token: months, weeks, dates, weekdays and shifts. A header
    row replaces only the layers of its own kinds. So a calendar's one row of weekdays stays in
    force, while each week brings a new row of dates. A *label* is a heading without a day: 备注.
    """

    def __init__(self, name_columns: set[int]) -> None:
        self._name_columns = name_columns
        # Kind of token -> column -> the cells that have such tokens.
        self._layers: dict[str, dict[int, list[Cell]]] = {}
        self._labels: dict[int, list[Cell]] = {}
        self._slots: dict[int, list[Slot]] = {}
        self.corner = Slot()  # a week or range to the left of the weekdays
        self._corner_cells: list[Cell] = []
        self._rows: list[Row] = []  # of the latest header

    def add(self, row: Row, *, is_continued: bool) -> None:
        """Apply a header row. It ``is_continued`` from the row above if that is one too."""
        self._slots = {}  # the cache of ``slots``
        if not is_continued:
            self._start_header(row)
        self._rows.append(row)
        cells = dict(row.cells)
        if self._has_period_in_corner(row):
            self._corner_cells = [cells.pop(0)]
            self.corner = build_slots(self._corner_cells[0].tokens)[0]
        for kind in AXIS_KINDS:
            layer = self._build_layer(cells, kind)
            if not layer:
                continue
            if is_continued and kind == kinds.SHIFT:  # keep both 上午 and the 8:30-11:30 under it
                above = self._layers.get(kind, {})
                layer = above | {at: above.get(at, []) + layer[at] for at in layer}
            self._layers[kind] = layer
        for column, cell in cells.items():
            if not cell.has(kinds.DAY_KINDS):
                self._labels.setdefault(column, []).append(cell)

    def _start_header(self, row: Row) -> None:
        """Forget the earlier labels. A row such as 日期 | 值班人员 ends the earlier days too."""
        self._labels = {}
        self.corner = Slot()
        self._corner_cells = []
        self._rows = []
        heading_count = sum(cell.has(kinds.HEADING) for cell in row.distinct)
        if heading_count > 1 and not row.has(kinds.DAY_KINDS):
            self._layers = {}

    def _has_period_in_corner(self, row: Row) -> bool:
        """Check for a first cell that applies to the days beside it: 第一周 | 周一 | 周二."""
        first, *others = row.distinct
        is_range = any(token.slot.last for token in first.tokens)
        is_period = is_range or first.has(kinds.WEEK + kinds.MONTH)
        dates_own_column = 0 in self._name_columns and first.has(kinds.DATE)
        is_corner = 0 in row.cells and not dates_own_column
        return (
            is_period and is_corner and any(cell.has(kinds.DATE + kinds.WEEKDAY) for cell in others)
        )

    def _build_layer(self, cells: dict[int, Cell], kind: str) -> dict[int, list[Cell]]:
        """Map each column to the row's cell with tokens of one kind.

        Pasted cells have lost their merges, so a heading also covers the blanks after it. A date or
        weekday reaches as far as the smallest gap between two of them; others, to the next cell.
        """
        layer = {at: [cell] for at, cell in cells.items() if cell.has(kind)}
        width = min((right - left for left, right in pairwise(layer)), default=1)
        if kind in (kinds.MONTH, kinds.WEEK, kinds.SHIFT):
            width = max([*cells, *self._name_columns], default=0) + 1
        if kind == kinds.MONTH:
            width += 31  # room for a column for each day
        for start in list(layer):
            for column in range(start + 1, start + width):
                if column in cells:
                    break
                layer[column] = layer[start]
        return layer

    def has(self, column: int, wanted: str) -> bool:
        """Check for a heading of any of these kinds of token: "D" is a date, "W" a weekday."""
        return any(column in self._layers.get(kind, ()) for kind in wanted)

    def slots(self, column: int) -> list[Slot]:
        """Return the days and shifts that a column's headings state together."""
        if column not in self._slots:
            tokens = [
                token
                for kind in AXIS_KINDS
                for cell in self._layers.get(kind, {}).get(column, ())
                for token in select(cell.tokens, kind)
            ]
            slots = build_slots(tokens)
            if kinds.DATE in self._layers and self.has(column, "W") and not self.has(column, "D"):
                slots = [replace(slot, weekdays=()) for slot in slots]  # a calendar's empty box
            self._slots[column] = slots
        return self._slots[column]

    def list_cells(self, column: int) -> list[Cell]:
        """Return every heading that is in force for a column."""
        layered = [cell for layer in self._layers.values() for cell in layer.get(column, ())]
        return [
            *self._corner_cells,
            *layered,
            *self._list_spanning(column),
            *self._labels.get(column, ()),
        ]

    def _list_spanning(self, column: int) -> Iterator[Cell]:
        """Yield the labels to the left of a blank heading, as pasted cells lose their merges."""
        for row in self._rows:
            left = max((at for at in row.cells if at <= column), default=column)
            is_blank = left != column and {left, column} <= self._name_columns
            if is_blank and not row.cells[left].has(AXIS_KINDS):
                yield row.cells[left]

    def label(self, column: int) -> str:
        return "".join("".join(cell.text.split()) for cell in self._labels.get(column, ()))

    def label_tokens(self, column: int) -> list[Token]:
        return [token for cell in self._labels.get(column, ()) for token in cell.tokens]

    def says(self, column: int, pattern: re.Pattern[str]) -> bool:
        return bool(pattern.search(self.label(column)))
