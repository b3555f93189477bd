"""Write a service's records as a zip of workbooks that the imports read back.

Each text is tried on the import's own parser, and quoted if only that preserves it. For example, a
list item that contains the separator 、 would otherwise be read back as two items.
"""

import io
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache
from itertools import groupby
from typing import Any
from zipfile import ZipFile

from shared.imports.columns import Column, normalise_code, parse_list
from shared.imports.quoting import quote
from shared.parsing.cells import clean_cell
from shared.refusal import Invalid
from shared.spreadsheets import write_xlsx
from shared.spreadsheets.sheets import MAX_ROWS

Cells = Mapping[str, object]
"""A row's values by column name."""
# A nameless column, only for trying a text on the list parser.
_LIST = Column("", "", "", "", "", parse=parse_list)
_PLAIN_NAME = re.compile(r"[^\W\d_]{2,}(?:[ ·][^\W\d_]{2,})*")


@dataclass(frozen=True)
class ExportTable:
    """The rows for the import called ``name``.

    More than ``max_rows`` are split into several files, never within a ``group_by`` value.
    """

    name: str
    columns: Sequence[Column]
    rows: Iterable[Cells]
    group_by: str | None = None
    max_rows: int = MAX_ROWS


@dataclass(frozen=True)
class ExportFile:
    """A finished file, for records that no import reads. ``name`` is its path in the zip."""

    name: str
    content: bytes


def without(columns: Sequence[Column], *names: str) -> list[Column]:
    return [column for column in columns if column.name not in names]


def format_list(items: Sequence[str]) -> str:
    """Join items in one line, quoting them if ``parse_list`` would read anything else."""
    line = "、".join(items)
    is_plain = "\n" not in line and _read(_LIST, line) == (list(items) or None)
    return line if is_plain else "、".join(map(quote, items))


def format_person(person: Mapping[str, Any]) -> str:
    """Name a volunteer in one cell; by number alone if the name could be read as other details."""
    is_plain = _PLAIN_NAME.fullmatch(person["name"])
    return f"{person['name']} {person['number']}" if is_plain else str(person["number"])


def write_archive(tables: Iterable[ExportTable | ExportFile], language: str) -> bytes:
    """Write name.xlsx, name-2.xlsx and so on. An empty table gives a file of headings.

    Each workbook is marked as an export, so that an import reads every line as a record, even one
    that says 合计 (total) or 同上 (ditto).
    """
    out = io.BytesIO()
    with ZipFile(out, "w") as archive:
        for table in tables:
            if isinstance(table, ExportFile):
                archive.writestr(table.name, table.content)
                continue
            headings = [getattr(column, language) for column in table.columns]
            formats = {column.name: _formatter(column, language) for column in table.columns}
            for number, part in enumerate(_split(table), 1):
                rows = ([write(row.get(name)) for name, write in formats.items()] for row in part)
                name = table.name if number == 1 else f"{table.name}-{number}"
                content = write_xlsx(headings, rows, table.name, is_export=True)
                archive.writestr(f"{name}.xlsx", content)
    return out.getvalue()


def _split(table: ExportTable) -> Iterator[list[Cells]]:
    """Yield each file's rows. A group's rows must be adjacent, and may exceed ``max_rows``."""
    groups = ([row] for row in table.rows)
    if key := table.group_by:
        groups = (list(rows) for _, rows in groupby(table.rows, lambda row: row[key]))
    part: list[Cells] = []
    for group in groups:
        if part and len(part) + len(group) > table.max_rows:
            yield part
            part = []
        part += group
    yield part


def _formatter(column: Column, language: str) -> Callable[[object], object]:
    labels = dict(column.options(language))

    @lru_cache(maxsize=1024)
    def format_text(text: str) -> str:
        # A text that is not read back either way, such as a date, stays unquoted.
        if _reads_as(column, text, text) or not _reads_as(column, quote(text), text):
            return text
        return quote(text)

    def format_value(value: object) -> object:
        if isinstance(value, bool):
            return labels["yes" if value else "no"]
        if isinstance(value, list):
            return format_list(value)
        return (
            labels.get(value) or format_text(value) if value and isinstance(value, str) else value
        )

    return format_value


def _reads_as(column: Column, cell: str, text: str) -> bool:
    value = _read(column, cell)
    return isinstance(value, str) and normalise_code(value) == normalise_code(text)


def _read(column: Column, cell: str) -> object:
    """Return the value that an import would read, or None if it would refuse the cell."""
    with suppress(Invalid):
        return column.value(clean_cell(cell), ())
    return None
