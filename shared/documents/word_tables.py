"""Lay out a table in a Word document: its column widths, alignment and page breaks.

Text is measured in half-width characters, of which a Chinese character is two. Column widths are in
python-docx's unit, the EMU (12,700 to a point).
"""

from collections.abc import Sequence
from typing import Any

from shared.documents.tables import (
    Cell,
    Table,
    display_width,
    format_number,
    is_money,
)
from shared.documents.word_layout import (
    LINE_HEIGHT,
    STYLES,
)
from shared.parsing.text import clean_text
from shared.refusal import write_amount

_MAX_UNDIVIDED_ROWS = 14  # the months, with headings and a total
_UNIT = 6  # the width of （元）, which must not break
_MAX_NAME = 12  # in half-width characters
_MAX_CENTRED = 16  # in half-width characters; a column with longer text is aligned left
# Widths in a table, in half-width characters.
_MIN_COLUMN = 4
_MAX_COLUMN = 36
_UNBROKEN = 10  # the longest date or number kept on one line, such as 2026-05-20
_CELL_PADDING = 2.4


def add_table(document: Any, table: Table, text_width: int) -> None:
    """Append the headings, rows and total, and any signature lines with the note."""
    from docx.enum.table import WD_CELL_VERTICAL_ALIGNMENT
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.oxml import OxmlElement
    from docx.shared import Pt

    rows = [table.heads, *(_row_texts(row, table.heads) for row in table.rows_with_total)]
    grid = document.add_table(len(rows), len(table.heads), style="Table Grid")
    grid.autofit = False
    fixed = [text_width * share // sum(table.widths) for share in table.widths]
    widths = fixed or _column_widths(rows, text_width, table.signature_column)
    for column, width in zip(grid.columns, widths, strict=True):
        column.width = width  # LibreOffice reads these, Word those of the cells
    short_columns = [
        max(map(display_width, column[1:]), default=0) <= _MAX_CENTRED
        for column in zip(*rows, strict=True)
    ]
    for line, row in zip(grid.rows, rows, strict=True):
        line._tr.get_or_add_trPr().append(OxmlElement("w:cantSplit"))
        if table.signature_column is not None:
            line.height = Pt(LINE_HEIGHT)
        for cell, text, width, is_centred in zip(
            line.cells, row, widths, short_columns, strict=True
        ):
            cell.width = width
            cell.vertical_alignment = WD_CELL_VERTICAL_ALIGNMENT.CENTER
            [paragraph] = cell.paragraphs
            paragraph._p.style = "Cell"  # by id, which avoids a lookup per cell
            paragraph.add_run(clean_text(text))
            if is_centred or row is rows[0]:
                paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
    grid.rows[0]._tr.get_or_add_trPr().append(OxmlElement("w:tblHeader"))
    for cell in grid.rows[0].cells:
        cell.paragraphs[0].runs[0].bold = True
    _limit_page_breaks(grid, table, has_short_cells=all(short_columns))
    if table.signatures:
        _add_signature_row(grid, table)


def _limit_page_breaks(grid: Any, table: Table, *, has_short_cells: bool) -> None:
    """Keep a small table whole, and otherwise its headings and its signatures with some rows."""
    lines = [*grid.rows]
    kept = lines[:-1] if has_short_cells and len(lines) <= _MAX_UNDIVIDED_ROWS else lines[:1]
    if table.note or table.signatures:
        kept += lines[-2:] if table.total else lines[-1:]
    for line in kept:
        line.cells[0].paragraphs[0].paragraph_format.keep_with_next = True


def _add_signature_row(grid: Any, table: Table) -> None:
    """Put the note and signatures in a row without borders.

    LibreOffice keeps a row with the next row, but not with a paragraph below the table.
    """
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn
    from docx.shared import Pt

    line = grid.add_row()
    line._tr.get_or_add_trPr().append(OxmlElement("w:cantSplit"))
    cell = line.cells[0].merge(line.cells[-1])
    borders = OxmlElement("w:tcBorders")
    for side in ("left", "bottom", "right"):
        borders.append(OxmlElement(f"w:{side}", {qn("w:val"): "nil"}))
    cell._tc.get_or_add_tcPr().append(borders)
    note = cell.paragraphs[0]
    signatures = cell.add_paragraph()
    for paragraph, text in ((note, table.note), (signatures, table.signature_block)):
        paragraph._p.style = "Cell"
        paragraph.add_run(clean_text(text))
        paragraph.paragraph_format.space_before = Pt(8)


def _row_texts(row: Sequence[Cell], heads: Sequence[str]) -> list[str]:
    return [_cell_text(value, head) for value, head in zip(row, heads, strict=False)]


def _cell_text(value: Cell, head: str) -> str:
    if isinstance(value, int | float) and is_money(head):
        return write_amount(value)
    return value if isinstance(value, str) else format_number(value)


def _column_widths(
    rows: Sequence[Sequence[str]], total_width: int, signature_column: int | None
) -> list[int]:
    """Give each column room for its dates and numbers, and share the rest by length of text.

    ``rows`` starts with the headings, which may take two lines. ``signature_column`` is left wide
    enough to sign in. If the minimum widths do not fit, all columns shrink in proportion.
    """
    from docx.shared import Pt

    half_width = Pt(STYLES["Cell"].size / 2)
    needed = []  # each column's minimum width
    names = []  # the same, but wide enough for a short name
    wanted = []  # each column's weight in sharing the spare width
    for index, (head, *cells) in enumerate(zip(*rows, strict=True)):
        # A record number starts with one Chinese character.
        unbroken = max((len(text) for text in cells if text[1:].isascii()), default=0)
        unbroken = _UNBROKEN if index == signature_column else unbroken
        least = max(min(unbroken, _UNBROKEN) * 1.25, _MIN_COLUMN)  # substitute fonts are wider
        least = max(least, _UNIT) if head.endswith("）") else least
        longest = max([display_width(head) // 2, least, *map(display_width, cells)])
        needed.append((least + _CELL_PADDING) * half_width)
        name = min(max(map(display_width, cells), default=0), _MAX_NAME)
        names.append((max(least, name) + _CELL_PADDING) * half_width)
        wanted.append(min(longest, _MAX_COLUMN) - least + 2)
    if sum(names) <= 0.9 * total_width:  # there is room to keep short names on one line
        needed = names
    spare = max(total_width - sum(needed), 0)
    shares = [
        least + spare * more / sum(wanted) for least, more in zip(needed, wanted, strict=True)
    ]
    return [int(total_width * share / sum(shares)) for share in shares]
