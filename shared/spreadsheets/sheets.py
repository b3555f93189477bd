"""The raw content of a table file (sheets, lines and cells), its size limits and its errors."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple

from shared import refusal
from shared.refusal import Invalid

MAX_BYTES = 10_000_000
MAX_UNCOMPRESSED = 50_000_000
MAX_ROWS = 10_000
MAX_COLUMNS = 300
MAX_UPLOAD_BYTES = MAX_BYTES + 900_000  # with its form and mapping; refusals round down to 10 MB
MAX_SHEETS = 1_000
MAX_MERGES = 300_000
_EXTRA_LINES = 200  # allowance for titles, notes, totals and signature lines


class NotATable(Invalid):
    """Raised when a file is in no supported format, or has no header or no rows."""

    zh = "无法读取“{name}”：{zh}。请使用 CSV 或 Excel、WPS 工作簿（.xlsx、.xls、.et）。"
    en = "“{name}” cannot be read: {en}. Use a CSV file or a workbook (.xlsx, .xls or .et)."


ErrorFactory = Callable[[str, str], NotATable]
"""A function that builds NotATable from a reason in Chinese and English."""


class TableTooLarge(refusal.TooLarge):
    zh = "表格太大（{zh}）。最多 10 MB、{rows} 行、300 列、解压后 50 MB：请分成几个文件。"
    en = (
        "The file is too large: {en}. The limits are 10 MB, {rows:,} rows, 300 columns "
        "and 50 MB uncompressed. Split it into smaller files."
    )

    def __init__(self, *, field: str | None = None, **facts: object) -> None:
        super().__init__(field=field, **{"rows": MAX_ROWS, **facts})


@dataclass(frozen=True, slots=True)
class Line:
    """A row of trimmed cell texts, with its number as Excel shows it."""

    number: int
    cells: list[str]
    hidden: bool = False


class Merge(NamedTuple):
    """An inclusive range of merged cells: rows as in ``Line.number``, columns as cell indexes.

    The value is in the top left cell, and is repeated in the left cell of each later line.
    """

    top: int
    left: int
    bottom: int
    right: int


class Annotation(NamedTuple):
    """A cell that has a ``comment`` or, if that is empty, whose text is struck through."""

    row: int
    column: int
    comment: str = ""


class ColouredCell(NamedTuple):
    """A cell with text that is not black on white. Cells that look alike have one ``colour``."""

    row: int
    column: int
    colour: str


@dataclass(frozen=True, slots=True)
class Sheet:
    """A sheet's non-empty lines. A hidden sheet has none; a CSV file is one unnamed sheet."""

    name: str
    lines: list[Line]
    hidden: bool = False
    merged: tuple[Merge, ...] = ()  # sorted, cut to the last line and column, and never overlapping
    hidden_columns: frozenset[int] = frozenset()
    is_export: bool = False  # see export_mark
    annotations: tuple[Annotation, ...] = ()  # sorted
    coloured: tuple[ColouredCell, ...] = ()  # sorted; see Grid.set_colour
    floating_texts: tuple[str, ...] = ()  # in no cell: text boxes, page headers and footers


def export_mark(sheet_name: str) -> str:
    """Name the workbook property that marks a sheet as our own export, with only records in it."""
    return f"Kindhours export of {sheet_name}"


def too_large(*, zh: str, en: str) -> TableTooLarge:
    """Build a TableTooLarge error that names the exceeded limit."""
    return TableTooLarge(field="file", zh=zh, en=en)


def too_large_uncompressed() -> TableTooLarge:
    return too_large(zh="解压后超过 50 MB", en="it is larger than 50 MB uncompressed")


def too_long(max_rows: int) -> TableTooLarge:
    return TableTooLarge(
        field="file",
        zh=f"超过 {max_rows} 行",
        en=f"it has more than {max_rows:,} rows",
        rows=max_rows,
    )


def check_area(lines: int, columns: int) -> None:
    """Raise TableTooLarge for a long table with more cells than the largest ordinary one."""
    if lines * columns > (MAX_ROWS + _EXTRA_LINES + 1) * MAX_COLUMNS:
        raise too_large(zh="超过 300 万个单元格", en="it has more than 3 million cells")


def max_lines(max_rows: int) -> int:
    """Return the most non-empty lines of a sheet below its first."""
    return max_rows + _EXTRA_LINES


def check_length(lines: int, max_rows: int = MAX_ROWS) -> None:
    """Raise TableTooLarge if there are too many lines."""
    if lines > max_lines(max_rows):
        raise too_long(max_rows)


def check_width(columns: int) -> None:
    """Raise TableTooLarge if there are too many columns."""
    if columns > MAX_COLUMNS:
        raise too_large(zh=f"{columns} 列", en=f"it has {columns:,} columns")
