"""Read the header row of an uploaded spreadsheet, ignoring titles above it and data below."""

from collections.abc import Sequence

from werkzeug.datastructures import FileStorage

from services.registers.domain.headings import Column, NoHeadings, matched
from shared.imports.titles import find_header, folded_title


def read_heads(file: FileStorage, columns: Sequence[Column]) -> list[dict[str, str]]:
    """Return each heading with its matching column. Raises NotATable, TableTooLarge, NoHeadings."""
    from shared.tables import read_sheets  # imported lazily to save memory

    def column_of(title: str) -> str | None:
        [match] = matched([title], columns, folded_title)
        return match["column"] or None

    sheets = read_sheets(file.filename or "", file.read())
    for sheet in (sheet for sheet in sheets if sheet.lines):  # most workbooks have empty ones
        titles = [title for title in find_header(sheet.lines, column_of).titles if title]
        if any(column_of(title) for title in titles):
            return matched(titles, columns, folded_title)
    raise NoHeadings(field="file")
