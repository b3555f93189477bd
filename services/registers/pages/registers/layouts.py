"""Read the header row of an uploaded spreadsheet, ignoring titles above it and data below."""

from collections.abc import Sequence

from werkzeug.datastructures import FileStorage

from services.registers.domain.headings import Column, NoHeadings, match_headings
from shared.imports.headings import find_header, normalise_heading


def read_headings(file: FileStorage, columns: Sequence[Column]) -> list[dict[str, str]]:
    """Return each heading with its matching column. Raises NotATable, TableTooLarge, NoHeadings."""
    from shared.tables import read_sheets  # imported lazily to save memory

    def column_of(title: str) -> str | None:
        [match] = match_headings([title], columns, normalise_heading)
        return match["column"] or None

    sheets = read_sheets(file.filename or "", file.read())
    for sheet in (sheet for sheet in sheets if sheet.lines):  # most workbooks have empty ones
        titles = [title for title in find_header(sheet.lines, column_of).titles if title]
        if any(column_of(title) for title in titles):
            return match_headings(titles, columns, normalise_heading)
    raise NoHeadings(field="file")
