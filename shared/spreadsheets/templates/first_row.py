"""Begin below an example that the template's own notes or formulas leave out.

With an example in row 5 and a total of SUM(G6:G9), a person in row 5 would be missing from the
total. With the note 从第6行开始填写, the platform skips her. So filling begins in row 6, and row 5
is hidden.
"""

import re
from collections.abc import Iterator

from shared.spreadsheets.templates.book import Book, Worksheet
from shared.spreadsheets.templates.layout import SheetText, Table, table_span
from shared.spreadsheets.templates.references import LAST_ROW, list_areas

STATED_FIRST_ROW = re.compile(
    r"(?:[从自由]第\s*|(?:start|begin)\w* (?:in|at|from|on) row )(\d{1,2}|[一二三四五六七八九])"
    r"(?:\s*行(?:开始|起)|\b)",
    re.I,
)
_EXAMPLE_STAYS = re.compile(
    r"[示样范]例[^。；;\n]{0,12}(?:勿|不要|不[可能得])删|(?:勿|不要|不[可能得])删除?[示样范]例"
)
_MAX_SKIPPED_ROWS = 10


def find_stated_first_row(texts: SheetText, table: Table) -> int:
    """Return the row in which the template's notes say to begin, or else the body's first."""
    layout = table.layout
    first_row = layout["first_row"]
    notes = "\n".join(text for cells in texts.rows.values() for text in cells.values())
    stated = first_row
    if match := STATED_FIRST_ROW.search(notes):
        stated = read_row_number(match[1])
    elif table.example_rows and _EXAMPLE_STAYS.search(notes):
        stated = table.example_rows[0] + 1
    end = min(layout["foot_row"] or LAST_ROW, first_row + _MAX_SKIPPED_ROWS)
    return stated if first_row <= stated < end else first_row


def read_row_number(text: str) -> int:
    return int(text) if text.isdigit() else "一二三四五六七八九".index(text) + 1


def skip_uncounted_rows(book: Book, sheet: Worksheet, texts: SheetText, table: Table) -> None:
    """Move the layout's first row down to where the notes say, or the formulas begin."""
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
    start = max(start, find_stated_first_row(texts, table))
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
