"""The days, shifts and labels that a table's header rows give each column."""

import re
from dataclasses import replace
from itertools import pairwise

from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell, Row
from shared.rotas.records import Slot
from shared.rotas.slots import build_slots
from shared.rotas.tokens import AXIS_KINDS, Token, select


class Headers:
    """The latest header row of each kind. Weeks may be stacked under one row of weekdays."""

    def __init__(self, name_columns: set[int]) -> None:
        self._name_columns = name_columns
        self._layers: dict[str, dict[int, list[Token]]] = {}
        self._labels: dict[int, list[Cell]] = {}
        self._slots: dict[int, list[Slot]] = {}
        self.corner = Slot()  # a week or range to the left of the weekdays

    def add(self, row: Row, *, is_continued: bool) -> None:
        """Take a header row. It ``is_continued`` from the row above if that is one too."""
        self._slots = {}
        if not is_continued:
            self._labels = {}
            self.corner = Slot()
            if not row.has(kinds.DAY_KINDS) and sum(c.has("H") for c in row.distinct) > 1:
                self._layers = {}
        first = row.distinct[0]
        is_period = first.has(kinds.WEEK + kinds.MONTH) or any(t.slot.last for t in first.tokens)
        cells = dict(row.cells)
        is_corner = 0 in cells and not (0 in self._name_columns and first.has(kinds.DATE))
        if is_period and is_corner and any(cell.has("DW") for cell in row.distinct[1:]):
            self.corner = build_slots(cells.pop(0).tokens)[0]
        for kind in AXIS_KINDS:
            if layer := self._build_layer(cells, kind):
                above = self._layers.get(kind, {}) if is_continued and kind == kinds.SHIFT else {}
                self._layers[kind] = above | {at: above.get(at, []) + layer[at] for at in layer}
        for column, cell in cells.items():
            if not cell.has(kinds.DAY_KINDS):
                self._labels.setdefault(column, []).append(cell)

    def _build_layer(self, cells: dict[int, Cell], kind: str) -> dict[int, list[Token]]:
        """Pasted cells have lost their merges, so a heading also covers the blanks after it."""
        layer = {at: select(cell.tokens, kind) for at, cell in cells.items() if cell.has(kind)}
        width = min((right - left for left, right in pairwise(layer)), default=1)
        if kind in (kinds.MONTH, kinds.WEEK, kinds.SHIFT):
            width = max([*cells, *self._name_columns], default=0) + 1
        if kind == kinds.MONTH:
            width += 31
        for start in list(layer):
            for column in range(start + 1, start + width):
                if column in cells:
                    break
                layer[column] = layer[start]
        return layer

    def has(self, column: int, wanted: str) -> bool:
        return any(column in self._layers.get(kind, ()) for kind in wanted)

    def slots(self, column: int) -> list[Slot]:
        if column not in self._slots:
            tokens = [t for kind in AXIS_KINDS for t in self._layers.get(kind, {}).get(column, ())]
            slots = build_slots(tokens)
            if kinds.DATE in self._layers and self.has(column, "W") and not self.has(column, "D"):
                slots = [replace(slot, weekdays=()) for slot in slots]  # a calendar's empty box
            self._slots[column] = slots
        return self._slots[column]

    def label(self, column: int) -> str:
        return "".join("".join(cell.text.split()) for cell in self._labels.get(column, ()))

    def label_tokens(self, column: int) -> list[Token]:
        return [token for cell in self._labels.get(column, ()) for token in cell.tokens]

    def says(self, column: int, pattern: re.Pattern[str]) -> bool:
        return bool(pattern.search(self.label(column)))
