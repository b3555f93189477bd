"""Begin below an example that the template's own notes or formulas leave out.

With an example in row 5 and a total of SUM(G6:G9), a person in row 5 would be missing from the
total. With the note 从第6行开始填写, the platform skips her. So filling begins in row 6, and row 5
is hidden. An example that must not be deleted (示例行请勿删除), or whose row the platform
skips (示例不导入), stays as it is.
"""

import re
from collections.abc import Iterator

from shared.spreadsheets.templates.book import Book, Worksheet
from shared.spreadsheets.templates.elements import (
    add,
    has_child,
    text_of,
)
from shared.spreadsheets.templates.layout import SheetText, Table, table_span
from shared.spreadsheets.templates.references import LAST_ROW, copy_formula, list_areas

STATED_FIRST_ROW = re.compile(
    r"(?:[从自由]第\s*|(?:start|begin)\w* (?:in|at|from|on) row )(\d{1,2}|[一二三四五六七八九])"
    r"(?:\s*行(?:开始|起)|\b)",
    re.I,
)
DO_NOT_DELETE = (
    r"(?:切?勿|不要|不[可能得]|禁止)(?:(?:[修更]改|改动?|编辑|覆盖)[或和及、/]?)?删[除掉]?"
    r"|(?i:do not (?:(?:change|edit|modify) or )?(?:delete|remove))"
)
# In "示例请删除，表头不要删", it is the headings that stay.
_EXAMPLE = "(?:[示样范]例|(?i:example))"
_EXAMPLE_STAYS = re.compile(
    rf"{_EXAMPLE}[^。；;\n删头题列]{{0,12}}(?:{DO_NOT_DELETE})(?!表头|标题|.?列)"
    rf"|(?:{DO_NOT_DELETE})[^。；;，,\n]{{0,6}}{_EXAMPLE}"
)
# An example whose row the receiver skips, or wants unchanged, unless it also says 请删除.
_EXAMPLE_IS_SKIPPED = re.compile(
    rf"{_EXAMPLE}[^。；;\n删头题列]{{0,12}}"
    r"(?:不[会予被]?(?:参[与加])?(?:导入|读取)|(?:切?勿|不要|禁止)(?:[修更]改|改动|覆盖)(?!表头|标题|.?列|格式)"
    r"|(?i:not (?:be )?imported))(?![^。；;\n]*(?:删|(?i:delete)))"
)
_MAX_SKIPPED_ROWS = 10


def keep_examples(texts: SheetText, table: Table) -> Table:
    """Begin the body below the examples that say, or of which a note says, not to delete them.

    A note means the first filled row, and those after it that are marked as examples. Other rows
    may name real people, and are still removed.
    """
    layout, examples = table
    notes = "\n".join(text for cells in texts.rows.values() for text in cells.values())
    has_note = _EXAMPLE_STAYS.search(notes) or _EXAMPLE_IS_SKIPPED.search(notes)
    kept: list[int] = []
    for number in examples[:_MAX_SKIPPED_ROWS]:
        is_example = not kept or number not in layout.get("unmarked_rows", ())
        says_so = re.search(DO_NOT_DELETE, " ".join(texts.rows[number].values()))
        leaves_room = number + 1 != layout["foot_row"]
        if not (leaves_room and (says_so or (has_note and is_example))):
            break
        kept.append(number)
    if kept:
        layout["kept_rows"] = kept
        layout["first_row"] = kept[-1] + 1
        if unmarked := [row for row in layout.pop("unmarked_rows", []) if row not in kept]:
            layout["unmarked_rows"] = unmarked
    return Table(layout, examples[len(kept) :])


def move_formulas_below_examples(sheet: Worksheet, table: Table) -> None:
    """Keep the kept examples out of the totals, and give their formulas to the body's first row."""
    kept = table.layout.get("kept_rows")
    if not kept:
        return
    first_row = table.layout["first_row"]
    # The start of a range such as C2:C9 on this sheet, in the row of an example.
    start = re.compile(rf"(?<![!\w$])(\$?[A-Z]+\$?)(?:{'|'.join(map(str, kept))})(?=:)")
    for number, position, formula in list(sheet.formulas()):
        if number == kept[-1] and position in table_span(table.layout):
            cell = sheet.cell(first_row, position)
            if not has_child(cell, "f"):
                cell[:] = [add(cell, "f", text=copy_formula(text_of(formula), 1))]
        elif number >= (table.layout["foot_row"] or LAST_ROW) or number < kept[0]:
            formula.text = start.sub(rf"\g<1>{first_row}", text_of(formula))


def find_stated_first_row(texts: SheetText, table: Table) -> int:
    """Return the row in which the template's notes say to begin, or else the body's first."""
    layout = table.layout
    first_row = layout["first_row"]
    notes = "\n".join(text for cells in texts.rows.values() for text in cells.values())
    match = STATED_FIRST_ROW.search(notes)
    stated = read_row_number(match[1]) if match else first_row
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
        sheet.row(number).attrib["hidden"] = "1"
    layout["first_row"] = start


def _list_range_starts(book: Book, target: Worksheet, body: range, span: range) -> Iterator[int]:
    """Yield the first row of each range of the table that a total, on any sheet, adds or counts."""
    for sheet in book.sheets:
        for number, position, formula in sheet.formulas():
            if sheet is target and number in body and position in span:
                continue
            for area in list_areas(text_of(formula), sheet.name, target.name):
                if area.top < area.bottom and area.left in span:
                    yield area.top


def _list_formula_starts(sheet: Worksheet, body: range, span: range) -> Iterator[int]:
    """Yield the row of each column's first formula, unless it goes on from above, as A5+1 does."""
    firsts: dict[int, tuple[int, str]] = {}
    for number, position, formula in sheet.formulas():
        if number in body and position in span:
            candidate = (number, text_of(formula))
            firsts[position] = min(candidate, firsts.get(position, candidate))
    for number, text in firsts.values():
        areas = list_areas(text, sheet.name, sheet.name)
        if not any(body.start <= area.top < number for area in areas):
            yield number
