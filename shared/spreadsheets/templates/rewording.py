"""Change the texts above and below a blank's table, such as a name in its signature line."""

from collections.abc import Callable

from shared.spreadsheets.templates.book import Book
from shared.spreadsheets.templates.csv_file import CsvFile
from shared.spreadsheets.templates.elements import (
    has_child,
)
from shared.spreadsheets.templates.labels import list_label_rows, read_label_rows
from shared.spreadsheets.templates.layout import Layout
from shared.spreadsheets.templates.scrubbing import remove_traces
from shared.spreadsheets.templates.values import CellWriter
from shared.spreadsheets.writing import escape_for_csv


def reword_labels(
    extension: str, content: bytes, layout: Layout, reword: Callable[[str], str]
) -> tuple[bytes, list[int]]:
    """Return the blank without any trace of the replaced texts, and the changed rows' numbers."""
    if extension == "csv":
        return _reword_csv(content, layout, reword)
    book = Book(content)
    sheet = next(sheet for sheet in book.sheets if sheet.name == layout["sheet"])
    writer = CellWriter(book)
    changed = set()
    for row in read_label_rows(book, sheet, layout):
        # These are the cells themselves, because a phone number is often stored as a number.
        for cell in sheet.cells[row.number].values():
            text = book.read_text(cell)
            if not has_child(cell, "f") and (reworded := reword(text)) != text:
                writer.write_as_typed(cell, reworded)
                changed.add(row.number)
    if not changed:
        return content, []
    remove_traces(book)
    return book.to_bytes(), sorted(changed)


def _reword_csv(
    content: bytes, layout: Layout, reword: Callable[[str], str]
) -> tuple[bytes, list[int]]:
    file = CsvFile(content)
    texts = {number: dict(enumerate(row)) for number, row in enumerate(file.rows, 1)}
    changed = set()
    for row in list_label_rows(texts, layout):
        for position, text in row.texts.items():
            if (reworded := reword(text)) != text:
                file.rows[row.number - 1][position] = str(escape_for_csv(reworded))
                changed.add(row.number)
    return (file.to_bytes() if changed else content), sorted(changed)
