"""Adjust the cell references of formulas and ranges when a formula is copied or a table grows.

Any range of cells has the type ``Merge`` even if unmerged.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass

from shared.spreadsheets.columns import column_index, column_name
from shared.spreadsheets.sheets import Merge

LAST_ROW = 1_048_576
# The groups are the column's $, its letters, the row's $ and its number. They count from 1 in a
# match, but from 0 in the tuples of ``findall``.
_CELL = re.compile(r"(\$?)([A-Z]{1,3})(\$?)(\d{1,7})")
_PLAIN_CELL = r"\$?[A-Z]{1,3}\$?\d{1,7}"
_TOKEN = re.compile(
    r'"[^"]*"|\[[^\[\]]*\]'  # texts and a table's column names only look like references
    r"|(?<![\w.$])(?:(?P<sheet>'(?:[^']|''){1,64}'|[\w.]{1,31})!)?"
    rf"(?P<area>{_PLAIN_CELL}(?::{_PLAIN_CELL})?)(?![\w(!])"
)


def parse_area(text: str) -> Merge | None:
    """Return the range that "B2:C5" or "B2" names, or None for whole rows and columns."""
    cells = _CELL.findall(text)
    if not cells:
        return None
    first = cells[0]
    last = cells[-1]
    return Merge(int(first[3]), column_index(first[1]), int(last[3]), column_index(last[1]))


def format_area(area: Merge) -> str:
    first = f"{column_name(area.left)}{area.top}"
    last = f"{column_name(area.right)}{area.bottom}"
    return first if first == last else f"{first}:{last}"


def copy_formula(formula: str, rows: int, columns: int = 0) -> str:
    """Return the formula as pasted elsewhere: "B2*$C$1" one row down is "B3*$C$1"."""

    def move(cell: re.Match[str]) -> str:
        column = column_index(cell[2]) + (0 if cell[1] else columns)
        row = int(cell[4]) + (0 if cell[3] else rows)
        return f"{cell[1]}{column_name(max(column, 0))}{cell[3]}{max(row, 1)}"

    return _replace_areas(formula, lambda _, area: _CELL.sub(move, area))


@dataclass(frozen=True, slots=True)
class Growth:
    """The change to the sheet ``sheet`` when its rows ``first_row`` to ``last_row`` are filled.

    ``foot_row`` is the first row after the blank's body. ``columns`` are those of the table.
    """

    sheet: str
    first_row: int
    last_row: int
    foot_row: int
    columns: range

    @property
    def inserted(self) -> int:
        return max(0, self.last_row + 1 - self.foot_row)

    def move_row(self, row: int) -> int:
        return min(row + self.inserted, LAST_ROW) if row >= self.foot_row else row

    def move(self, area: Merge, *, stretches: bool) -> Merge:
        """Move a range with the foot. If it ``stretches`` and ends in the body, cover all rows."""
        bottom = self.move_row(area.bottom)
        is_in_table = area.left < self.columns.stop and area.right >= self.columns.start
        if stretches and is_in_table and self.first_row <= area.bottom < self.foot_row:
            bottom = max(bottom, self.last_row)
        return area._replace(top=self.move_row(area.top), bottom=bottom)

    def adjust(self, formula: str, own_sheet: str, *, is_per_row: bool = False) -> str:
        """Adjust a formula of the sheet ``own_sheet``: SUM(D4:D13) may become SUM(D4:D303).

        In a formula that ``is_per_row``, such as SUM(D4:F4), only fixed ranges stretch.
        """

        def adjust_area(sheet: str, text: str) -> str:
            area = parse_area(text)
            if area is None or (sheet or own_sheet).casefold() != self.sheet.casefold():
                return text
            # Fixed means that every row number has a $, as in D$4:D$13.
            is_fixed = all(cell[2] for cell in _CELL.findall(text))
            moved = self.move(area, stretches=":" in text and (is_fixed or not is_per_row))
            rows = iter((moved.top, moved.bottom))
            return _CELL.sub(lambda cell: f"{cell[1]}{cell[2]}{cell[3]}{next(rows)}", text)

        return _replace_areas(formula, adjust_area)


def list_areas(formula: str, own_sheet: str, sheet: str) -> list[Merge]:
    """Return the ranges of ``sheet`` that a formula of the sheet ``own_sheet`` refers to."""
    areas = []

    def collect(named_sheet: str, text: str) -> str:
        area = parse_area(text)
        if area and (named_sheet or own_sheet).casefold() == sheet.casefold():
            areas.append(area)
        return text

    _replace_areas(formula, collect)
    return areas


def _replace_areas(formula: str, change: Callable[[str, str], str]) -> str:
    """Replace each reference by ``change(sheet, area)``; the sheet is empty if it is not named."""

    def replace(token: re.Match[str]) -> str:
        if not token["area"]:
            return token[0]
        sheet = token["sheet"] or ""
        if sheet.startswith("'"):
            sheet = sheet[1:-1].replace("''", "'")
        return token[0].removesuffix(token["area"]) + change(sheet, token["area"])

    return _TOKEN.sub(replace, formula)
