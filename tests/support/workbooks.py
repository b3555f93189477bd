"""Build small workbooks whose cells are all text."""

import io
from collections.abc import Mapping, Sequence

from xlsxwriter import Workbook

Book = Mapping[str, Sequence[Sequence[str]]]
"""The rows of each sheet, by the sheet's name."""


def parse_rows(table: str) -> list[list[str]]:
    """Split a table that is written as CSV with ``|`` between its lines."""
    return [line.split(",") for line in table.split("|")]


def build_workbook(book: Book) -> bytes:
    out = io.BytesIO()
    with Workbook(out, {"in_memory": True}) as workbook:
        for name, rows in book.items():
            sheet = workbook.add_worksheet(name)
            for number, row in enumerate(rows):
                for position, text in enumerate(row):
                    if text:
                        sheet.write_string(number, position, text)
    return out.getvalue()
