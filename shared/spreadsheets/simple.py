"""Read a simple table: the first visible sheet, with headings in its first line."""

from dataclasses import dataclass
from itertools import zip_longest

from shared.spreadsheets.columns import unique_name
from shared.spreadsheets.reading import read_sheets
from shared.spreadsheets.sheets import NotATable


@dataclass(frozen=True, slots=True)
class Row:
    number: int  # as Excel shows it
    cells: dict[str, str]  # by column name; text beyond the last heading is under ""


@dataclass(frozen=True, slots=True)
class Table:
    columns: tuple[str, ...]  # a repeated heading becomes "name (2)", an empty one its letter
    rows: list[Row]


def read_table(name: str, data: bytes) -> Table:
    """Read a CSV file or a workbook. Raises NotATable and TableTooLarge."""
    lines = next((sheet.lines for sheet in read_sheets(name, data) if not sheet.hidden), [])
    if not lines[1:]:
        raise NotATable(name=name, zh="没有数据行", en="it has no data rows", field="file")
    columns = _column_names(lines[0].cells)
    rows = []
    for line in lines[1:]:
        cells = dict(zip_longest(columns, line.cells[: len(columns)], fillvalue=""))
        if extra := " ".join(filter(None, line.cells[len(columns) :])):
            cells[""] = extra
        rows.append(Row(line.number, cells))
    return Table(columns, rows)


def _column_names(headings: list[str]) -> tuple[str, ...]:
    while headings and not headings[-1]:
        headings = headings[:-1]
    names: list[str] = []
    for index, heading in enumerate(headings):
        names.append(unique_name(heading, index, names))
    return tuple(names)
