"""Read a downloaded table: the rows of its first sheet below the header."""

from typing import NamedTuple

from shared.imports.headings import unique_column_names
from shared.tables import read_sheets


class Row(NamedTuple):
    number: int
    cells: dict[str, str]


class Table(NamedTuple):
    columns: tuple[str, ...]
    rows: list[Row]


def read_table(name: str, data: bytes) -> Table:
    """Read the first sheet. Raises the same errors as ``read_sheets``."""
    sheet = read_sheets(name, data)[0]
    header, *lines = sheet.lines
    columns = unique_column_names(header.cells, sheet)
    return Table(
        columns,
        [Row(line.number, dict(zip(columns, line.cells, strict=False))) for line in lines],
    )
