"""Prepare a sheet's cells: keep a merged value in one cell only, and apply the user's edits."""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Mapping

from shared.imports.choices import BadMapping
from shared.parsing.cells import clean_cell
from shared.spreadsheets import Sheet
from shared.spreadsheets.columns import column_index
from shared.spreadsheets.sheets import MAX_COLUMNS

_ADDRESS = re.compile(r"([A-Z]{1,2})([1-9]\d{0,6})")


def remove_merged_copies(sheet: Sheet) -> None:
    """Empty the cells into which the table reader copied a vertically merged value."""
    numbers = [line.number for line in sheet.lines] if sheet.merged else []
    # Rows count from 1 and columns from 0. Lines can be missing, so they are found by number.
    for top, left, bottom, _ in sheet.merged:
        lines = sheet.lines[bisect_left(numbers, top) : bisect_right(numbers, bottom)]
        if lines and lines[0].number == top and left < len(lines[0].cells):
            for line in lines[1:]:
                if line.cells[left : left + 1] == [lines[0].cells[left]]:
                    line.cells[left] = ""


def edit_cells(sheets: Mapping[str, Sheet], edits: Mapping[str, str]) -> dict[str, str]:
    """Apply edits by address and return the texts that they replace. Raises BadMapping.

    An address is "2019年!C7". If the file has one sheet, it is "C7", and that sheet's key in
    ``sheets`` is "".
    """
    replaced: dict[str, str] = {}
    if not edits:
        return replaced
    lines = {(name, line.number): line for name, sheet in sheets.items() for line in sheet.lines}
    for address, text in edits.items():
        name, _, cell = address.rpartition("!")
        match = _ADDRESS.fullmatch(cell)
        number, position = (int(match[2]), column_index(match[1])) if match else (0, 0)
        line = lines.get((name, number))
        if line is None or position >= MAX_COLUMNS:
            raise BadMapping(
                field="mapping", zh=f"表格没有单元格 {address}", en=f"there is no cell {address}"
            )
        line.cells.extend([""] * (position + 1 - len(line.cells)))
        replaced[address] = line.cells[position]
        line.cells[position] = clean_cell(text)
    return replaced
