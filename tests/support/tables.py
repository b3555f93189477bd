"""Read a downloaded table: the rows of its first sheet below the header."""

from typing import NamedTuple

from shared.imports.reading.header import Header, HeaderFinder
from shared.spreadsheets import read_sheets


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
    finder = HeaderFinder(sheet, lambda _: None)
    headings = finder.headings(finder.parts(Header(0, 0)), range(len(header.cells)))
    columns = tuple(heading.name for heading in headings)
    return Table(
        columns,
        [Row(line.number, dict(zip(columns, line.cells, strict=False))) for line in lines],
    )
