"""Begin below an example that the template's own formulas leave out.

With an example in row 5 and a total of SUM(G6:G9), a person in row 5 would be missing from the
total, and the platform may skip that row too. So filling begins in row 6, and row 5 is hidden.
"""

from collections.abc import Iterator

from shared.spreadsheets.templates.book import Book, Worksheet
from shared.spreadsheets.templates.layout import Table, table_span
from shared.spreadsheets.templates.references import LAST_ROW, list_areas


def skip_uncounted_rows(book: Book, sheet: Worksheet, table: Table) -> None:
    """Move the layout's first row down to where the formulas begin, at most past the examples."""
    layout = table.layout
    first_row = layout["first_row"]
    body = range(first_row, layout["foot_row"] or LAST_ROW + 1)
    after_examples = max([first_row, *table.example_rows]) + 1
    span = table_span(layout)
    starts = (
        *_list_range_starts(book, sheet, body, span),
        *_list_formula_starts(sheet, body, span),
    )
    start = max((row for row in starts if row in body and row <= after_examples), default=first_row)
    for number in range(first_row, start):
        sheet.row(number).attributes["hidden"] = "1"
    layout["first_row"] = start


def _list_range_starts(book: Book, target: Worksheet, body: range, span: range) -> Iterator[int]:
    """Yield the first row of each range of the table that a total, on any sheet, adds or counts."""
    for sheet in book.sheets:
        for number, position, formula in sheet.formulas():
            if sheet is target and number in body and position in span:
                continue
            for area in list_areas(formula.text, sheet.name, target.name):
                if area.top < area.bottom and area.left in span:
                    yield area.top


def _list_formula_starts(sheet: Worksheet, body: range, span: range) -> Iterator[int]:
    """Yield the row of each column's first formula, unless it goes on from above, as A5+1 does."""
    firsts: dict[int, tuple[int, str]] = {}
    for number, position, formula in sheet.formulas():
        if number in body and position in span:
            candidate = (number, formula.text)
            firsts[position] = min(candidate, firsts.get(position, candidate))
    for number, text in firsts.values():
        areas = list_areas(text, sheet.name, sheet.name)
        if not any(body.start <= area.top < number for area in areas):
            yield number
