"""What a table file holds before anybody knows what it means: sheets of lines of texts."""

from collections.abc import Callable
from dataclasses import dataclass

from shared import refusal
from shared.refusal import Invalid

MAX_BYTES, MAX_UNFOLDED, MAX_ROWS, MAX_COLUMNS = 10_000_000, 50_000_000, 10_000, 300
MAX_UPLOAD_BYTES = MAX_BYTES + 900_000  # with its form and mapping; refusals round down to 10 MB
_AROUND = 200  # lines above and below a list: titles, notes, totals, signatures


class NotATable(Invalid):
    """Raised when the bytes are no CSV text and no XLSX workbook, or have no header or no row."""

    zh = "无法读取“{name}”：{zh}。请使用 CSV 或 Excel 工作簿（.xlsx）。"
    en = "“{name}” cannot be read: {en}. Tables are CSV or Excel workbooks (.xlsx)."


No = Callable[[str, str], NotATable]
"""Makes the refusal of a file from its reason, in Chinese and English."""


class TableTooLarge(refusal.TooLarge):
    zh = "表格太大（{zh}）。最多 10 MB、10000 行、300 列、解压后 50 MB：请分成几个文件。"
    en = (
        "The table is too large: {en}. At most 10 MB, 10,000 rows, 300 columns, 50 MB unpacked: "
        "split it into files."
    )


@dataclass(frozen=True, slots=True)
class Line:
    """``number`` is the row's number as Excel shows it, ``cells`` are trimmed texts."""

    number: int
    cells: list[str]
    hidden: bool = False


@dataclass(frozen=True, slots=True)
class Sheet:
    """Its lines that say something. Of a hidden sheet none are read; a CSV file is one sheet
    without a name."""

    name: str
    lines: list[Line]
    hidden: bool = False


def too_large(*, zh: str, en: str) -> TableTooLarge:
    """The refusal, with what is too much."""
    return TableTooLarge(field="file", zh=zh, en=en)


def check_length(lines: int) -> None:
    """Raises TableTooLarge for more lines than a list and what stands around it can have."""
    if lines > MAX_ROWS + _AROUND:
        raise too_large(zh=f"超过 {MAX_ROWS} 行", en=f"it has more than {MAX_ROWS:,} rows")


def check_width(columns: int) -> None:
    """Raises TableTooLarge."""
    if columns > MAX_COLUMNS:
        raise too_large(zh=f"{columns} 列", en=f"it has {columns:,} columns")
