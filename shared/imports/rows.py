"""Separate the data rows of an imported table from totals, notes and signature lines."""

import re
import time
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import zip_longest

from shared.imports.columns import has_text
from shared.imports.mapping import FieldMap
from shared.tables import Line

_TOTAL = re.compile(
    r"(合计|总计|小计|共计|总数|(sub|grand )?total\b|sum\b)\s*([:：\d(（].*)?", re.I
)
_TOTAL_CELL = re.compile(r"(\d{4}年度?|个人|本页)?\s*[合总小]\s*计[:：]?")
_PHONE_OR_ID = re.compile(r"(?:\d[ -]?){11}")
_NARROW_TABLE_COLUMNS = 3
_LONG_NUMBER = re.compile(r"\d[\dxX \-]{10,}(?=[\dxX]{2})")
_LABEL = re.compile(r"注|备注|说明|note\b|[^:：\d]{1,20}[:：]|.*(签字|签名|盖章|公章)[)）]?$", re.I)

Reason = tuple[str, str]
"""The reason for skipping rows, in Chinese and English."""

HIDDEN_SHEET = ("整张表被隐藏", "the sheet is hidden")
HIDDEN = ("被隐藏或筛选掉", "hidden or filtered out")
ABOVE = ("在表头上方", "above the header")
_BELOW = ("在名单下方", "below the list")
_SUM = ("合计行", "total row")
_REPEATED_HEADER = ("重复的表头", "repeated header")
_UNMAPPED_ONLY = ("仅未使用的列有内容", "only unused columns are filled in")


@dataclass(frozen=True, slots=True)
class Row:
    """A table row, with its number as Excel shows it and its cell texts by heading.

    Anything to the right of the last named column is stored under "".
    """

    sheet: str
    number: int
    cells: dict[str, str]
    field_map: FieldMap

    @property
    def key(self) -> tuple[str, int]:
        return self.sheet, self.number

    @property
    def place(self) -> str:
        """The sheet name and row number, for error messages."""
        return f"{self.sheet} {self.number}".strip()

    def nearly_empty(self) -> bool:
        """Return whether only one of several mapped cells is filled in."""
        return len(self.filled_cells()) == 1 and len(self.field_map.used) > _NARROW_TABLE_COLUMNS

    def filled_cells(self) -> dict[str, str]:
        """Return the non-empty cells of mapped columns."""
        cells, used = self.cells, self.field_map.used
        return {name: text for name, text in cells.items() if name in used and has_text(text)}

    def beginning(self) -> str:
        """Return the text of the first non-empty cell."""
        return next(filter(None, self.cells.values()))


def build_row(sheet: str, line: Line, names: Sequence[str], field_map: FieldMap) -> Row:
    """Build a row by pairing the line's cells with the headings."""
    cells = dict(zip_longest(names, line.cells[: len(names)], fillvalue=""))
    beyond = " ".join(filter(None, line.cells[len(names) :]))
    return Row(sheet, line.number, cells | ({"": beyond} if beyond else {}), field_map)


def mask_long_numbers(text: str) -> str:
    """Mask all but the last two digits of long numbers, which may be ID numbers."""
    return _LONG_NUMBER.sub(lambda match: "*" * len(match[0]), text)


def separate_notes(rows: Sequence[Row]) -> tuple[list[Row], list[tuple[Row, Reason]]]:
    """Return the data rows, and the other rows with the reason for skipping each.

    A doubtful row counts as data, so that it is reported as invalid instead of being dropped.
    """
    notes: list[tuple[Row, Reason]] = []
    records: list[Row] = []
    for row in rows:
        if row.number % 1_000 == 0:
            time.sleep(0)  # yield to a worker's other green threads
        if reason := _skip_reason(row):
            notes.append((row, reason))
        elif any(map(has_text, row.cells.values())):
            records.append(row)
    while len(records) > 1 and _is_note(records[-1], records[0]):
        notes.append((records.pop(), _BELOW))
    return records, sorted(notes, key=lambda note: note[0].number)


def _skip_reason(row: Row) -> Reason | None:
    filled = row.filled_cells()
    if not filled:
        return (
            _UNMAPPED_ONLY
            if row.field_map.used and any(map(has_text, row.cells.values()))
            else None
        )
    if _TOTAL.fullmatch(next(iter(filled.values()))):
        return _SUM
    if all(name == text for name, text in filled.items()):
        return _REPEATED_HEADER
    return _SUM if any(map(_TOTAL_CELL.fullmatch, row.cells.values())) else None


def _is_note(row: Row, first: Row) -> bool:
    """Return whether a trailing row is a note or signature line.

    It is compared with the ``first`` row, not the header, as most template columns are left empty.
    """
    values = [text for text in row.filled_cells().values() if not _LABEL.match(text)]
    if 1 < len(values) == len(row.filled_cells()) and any(map(_PHONE_OR_ID.search, values)):
        return False  # a person with few entries in a wide table
    return row.nearly_empty() or 4 * len(values) <= len(first.filled_cells())


def format_ranges(numbers: Iterable[int]) -> str:
    """Format numbers as ranges: "5–7, 9"."""
    runs: list[list[int]] = []
    for number in sorted(numbers):
        if runs and number == runs[-1][1] + 1:
            runs[-1][1] = number
        else:
            runs.append([number, number])
    return ", ".join(f"{first}–{last}" if last > first else f"{first}" for first, last in runs)
