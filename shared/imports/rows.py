"""A row of an imported table before it is parsed.

A line whose cell names three people becomes three rows with one number, told apart by ``share``.
*Captions* are the sheet's name and the titles above the row.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from types import MappingProxyType
from typing import NamedTuple

from shared.imports.columns import has_text
from shared.imports.mapping import FieldMap
from shared.refusal import Refusal

_NARROW_TABLE_COLUMNS = 3
_LONG_NUMBER = re.compile(r"\d[\dxX \-]{10,}(?=[\dxX]{2})")
_BLOCK = re.compile(r"(.*?) ?\(([A-Z]+):([A-Z]+)\)")
_NO_ORIGINS: Mapping[str, int] = MappingProxyType({})

HOME = "(home)"
"""The key in a row's ``stated`` for the id of the organisation that the table's title names."""


class CellProblem(NamedTuple):
    """An error, with the headings of the cells that cause it."""

    error: Refusal
    headings: tuple[str, ...]


class Share(NamedTuple):
    """A person's position among those whom one cell names."""

    position: int = 0
    people: int = 1


ALONE = Share()


class RowLocation(NamedTuple):
    """Rows of a sheet in a message: "与{rows:zh}相同" in Chinese, and "row {rows}" in English."""

    sheet: str
    rows: int | str

    @property
    def reference(self) -> str:
        """A row's name in the ``rows`` of a mapping."""
        return f"{self.sheet}!{self.rows}" if self.sheet else str(self.rows)

    def __format__(self, language: str) -> str:
        zh, en = word_table(self.sheet)
        return (
            f"{zh}第 {self.rows} 行"
            if language == "zh"
            else f"{self.rows}" + f" of {en}" * bool(en)
        )


def split_label(label: str) -> tuple[str, str]:
    """Split a table's label into its sheet and, for tables side by side, columns such as A–D."""
    match = _BLOCK.fullmatch(label) if label.endswith(")") else None
    return (match[1], f"{match[2]}–{match[3]}") if match else (label, "")


def word_table(label: str) -> tuple[str, str]:
    """Name a table in Chinese and English. The only table of a file needs no name."""
    sheet, letters = split_label(label)
    zh = [f"工作表“{sheet}”"] * bool(sheet) + [f"{letters} 列"] * bool(letters)
    en = [f"columns {letters}"] * bool(letters) + [f"sheet “{sheet}”"] * bool(sheet)
    return "".join(zh), " of ".join(en)


@dataclass(slots=True)
class Row:
    """A table row, with its number as Excel shows it and its cell texts by heading.

    In a CSV file, anything to the right of the last named column is stored under "".

    ``sheet`` is the table's label: "" for a file with one sheet, "2019年", or "2019年 (A:D)" for a
    table beside another. ``field_map`` says which headings supply which fields.
    """

    sheet: str
    number: int
    cells: dict[str, str]
    field_map: FieldMap
    stated: Mapping[str, str]
    """The texts that captions give, by field."""
    section: str
    origins: Mapping[str, int] = field(default_factory=lambda: _NO_ORIGINS)
    """By heading, the number of the row above from which a cell has its text."""
    doubts: tuple[CellProblem, ...] = ()
    share: Share = ALONE
    name_remark: str = ""
    """The remark after the name, such as 队长."""
    cells_above: Mapping[str, str] = field(default_factory=dict, compare=False, repr=False)
    """The texts that "as above" stands for, by heading."""
    has_left_out_text: bool = False
    """True if struck, hidden or phonetic text was left out of its cells or headings."""

    @property
    def key(self) -> tuple[str, int, int]:
        return self.sheet, self.number, self.share.position

    @property
    def location(self) -> RowLocation:
        """The sheet name and row number, for error messages."""
        return RowLocation(self.sheet, self.number)

    @property
    def reference(self) -> str:
        """The row's name in the ``rows`` of a mapping."""
        return self.location.reference

    def address(self, heading: str) -> str:
        """Return the address of the cell that holds a column's text for this row."""
        sheet = self.field_map.sheet
        letter = self.field_map.headings[heading].letter
        return f"{sheet}!" * bool(sheet) + f"{letter}{self.origin_of(heading)}"

    def origin_of(self, heading: str) -> int:
        return self.origins.get(heading, self.number)

    def inherit(self, heading: str, origin: int, text: str) -> None:
        """Fill a cell from row ``origin``. Pass "" for a merged amount that counts only there."""
        self.cells[heading] = text
        self.origins = {**self.origins, heading: origin}

    def doubt(self, error: Refusal, headings: tuple[str, ...]) -> None:
        """Attach an error to these columns' cells. Validation then refuses the row."""
        self.doubts += (CellProblem(error, headings),)

    def nearly_empty(self) -> bool:
        """Return whether only one of several mapped cells is filled in."""
        return len(self.filled_cells()) == 1 and len(self.field_map.used) > _NARROW_TABLE_COLUMNS

    def is_filled(self) -> bool:
        """Return whether any mapped column has text."""
        return any(has_text(self.cells.get(name, "")) for name in self.field_map.used)

    def filled_cells(self) -> dict[str, str]:
        """Return the non-empty cells of mapped columns."""
        cells = self.cells
        used = self.field_map.used
        return {name: text for name, text in cells.items() if name in used and has_text(text)}

    def beginning(self) -> str:
        """Return the text of the first non-empty cell."""
        return next(filter(None, self.cells.values()), "")


def mask_long_numbers(text: str) -> str:
    """Mask all but the last two digits of long numbers, which may be ID numbers."""
    return _LONG_NUMBER.sub(lambda match: "*" * len(match[0]), text)


def format_ranges(numbers: Iterable[int]) -> str:
    """Format numbers as ranges: "5–7, 9"."""
    runs: list[list[int]] = []
    for number in sorted(set(numbers)):
        if runs and number == runs[-1][1] + 1:
            runs[-1][1] = number
        else:
            runs.append([number, number])
    return ", ".join(f"{first}–{last}" if last > first else f"{first}" for first, last in runs)
