"""Write rows into a copy of a blank.

The foot moves down if the rows need more room than the body has. In a cell's XML, "s" is the style
("0" by default), "f" the formula and "v" the value.
"""

import re
from collections.abc import Mapping, Sequence
from decimal import Decimal

from shared.precedence import giving_way
from shared.spreadsheets.templates.book import WORKBOOK, Book, Worksheet
from shared.spreadsheets.templates.csv_file import CsvFile
from shared.spreadsheets.templates.elements import (
    add,
    child,
    name_of,
    text_of,
)
from shared.spreadsheets.templates.growing import grow
from shared.spreadsheets.templates.labels import (
    FormFacts,
    complete_cells,
    complete_sheet,
    list_label_rows,
)
from shared.spreadsheets.templates.layout import Layout, table_span
from shared.spreadsheets.templates.references import LAST_ROW, Growth, copy_formula, parse_area
from shared.spreadsheets.templates.values import CellWriter, Value, as_text
from shared.spreadsheets.writing import escape_for_csv

Row = Mapping[int, Value]
"""Values by column position. A column that is left out keeps its formula."""

_SUM = re.compile(r"SUM\(([$A-Z\d]+:[$A-Z\d]+)\)")
# The elements that must precede calcPr in workbook.xml.
_BEFORE_CALCULATION = ("sheets", "functionGroups", "externalReferences", "definedNames")


@giving_way()
def fill(
    extension: str,
    content: bytes,
    layout: Layout,
    rows: Sequence[Row],
    totals: Row,
    facts: FormFacts | None = None,
) -> bytes:
    """Return the filled file. ``totals`` go into the empty cells of a total row.

    The layout's rows are numbered from 1 as in the blank, and ``growth.move_row`` gives their
    numbers after the foot has moved. A CSV blank has no body, so its rows are inserted.
    ``giving_way`` lets other threads run more often meanwhile.
    """
    if extension == "csv":
        file = CsvFile(content)
        if facts:
            _complete_csv(file, layout, facts)
        return _fill_csv(file, layout, rows, totals)
    book = Book(content)
    sheet = next(sheet for sheet in book.sheets if sheet.name == layout["sheet"])
    writer = CellWriter(book)
    if facts:
        complete_sheet(book, sheet, layout, facts, writer)
    growth = Growth(
        sheet=sheet.name,
        first_row=layout["first_row"],
        last_row=layout["first_row"] + len(rows) - 1,
        foot_row=layout["foot_row"] or LAST_ROW + 1,
        columns=table_span(layout),
    )
    grow(book, sheet, growth)
    _extend_body(sheet, growth)
    for number, row in enumerate(rows, growth.first_row):
        for position, value in row.items():
            writer.write(sheet.cell(number, position), value)
    if layout["total_row"]:
        _write_totals(sheet, growth.move_row(layout["total_row"]), totals, writer)
    _calculate_sums(sheet, growth, rows)
    if any(next(sheet.formulas(), None) for sheet in book.sheets):
        _calculate_on_opening(book)
    book.declare_as_xlsx()
    return book.to_bytes()


def _complete_csv(file: CsvFile, layout: Layout, facts: FormFacts) -> None:
    texts = {number: dict(enumerate(row)) for number, row in enumerate(file.rows, 1)}
    for row in list_label_rows(texts, layout):
        for position, text in complete_cells(row.texts, facts, is_title=row.is_title).items():
            file.rows[row.number - 1][position] = str(escape_for_csv(text))


def _fill_csv(file: CsvFile, layout: Layout, rows: Sequence[Row], totals: Row) -> bytes:
    width = max(layout["last_position"] + 1, len(file.rows[layout["heading_row"] - 1]))
    if layout["total_row"]:
        total = file.rows[layout["total_row"] - 1]
        total += [""] * (width - len(total))
        for position, value in totals.items():
            total[position] = total[position] or as_text(value)
    file.rows[layout["first_row"] - 1 : layout["first_row"] - 1] = [
        [str(escape_for_csv(as_text(row.get(position)))) for position in range(width)]
        for row in rows
    ]
    return file.to_bytes()


def _extend_body(sheet: Worksheet, growth: Growth) -> None:
    """Give each row to be filled the height, styles and formulas that it lacks, from the first."""
    body = range(growth.first_row, growth.move_row(growth.foot_row))
    formulas: dict[int, tuple[int, str]] = {}
    for number, position, formula in sheet.formulas():
        if number in body and position in growth.columns:
            # Keep each column's last formula. The first may differ, as in a running total.
            formulas[position] = (number, text_of(formula))
    model = dict(sheet.row(growth.first_row).attrib)
    styles = {position: sheet.style_of(growth.first_row, position) for position in growth.columns}
    for number in range(growth.first_row, growth.last_row + 1):
        row = sheet.row(number)
        if not sheet.cells[number]:
            row.attrib.clear()
            row.attrib.update(model)
        row.attrib.pop("hidden", None)
        for position, style in styles.items():
            cell = sheet.cell(number, position)
            if cell.get("s", "0") == "0":
                cell.attrib["s"] = style
            if position in formulas and number > formulas[position][0]:
                source, text = formulas[position]
                cell[:] = [add(cell, "f", text=copy_formula(text, number - source))]


def _write_totals(sheet: Worksheet, number: int, totals: Row, writer: CellWriter) -> None:
    merges = [merge for merge in sheet.merges if merge.top <= number <= merge.bottom]
    for position, value in totals.items():
        is_covered = any(merge.left < position <= merge.right for merge in merges)
        if not is_covered and len(cell := sheet.cell(number, position)) == 0:
            writer.write(cell, value)


def _calculate_sums(sheet: Worksheet, growth: Growth, rows: Sequence[Row]) -> None:
    """Store the result of each plain sum of a filled column, for viewers that do not calculate."""
    for number, position, formula in sheet.formulas():
        match = _SUM.fullmatch(text_of(formula))
        area = parse_area(match[1]) if match else None
        if not area or area.left != area.right or growth.first_row <= number <= growth.last_row:
            continue
        values = [row.get(area.left) for row in rows]
        numbers = [Decimal(value) for value in values if isinstance(value, int | Decimal)]
        is_whole = area.top <= growth.first_row and area.bottom >= growth.last_row
        if is_whole and len(numbers) == len(rows):
            cell = sheet.cells[number][position]
            cell[:] = [formula, add(cell, "v", text=as_text(sum(numbers, Decimal())))]


def _calculate_on_opening(book: Book) -> None:
    root = book.tree(WORKBOOK)
    settings = child(root, "calcPr")
    if settings is None:
        settings = add(root, "calcPr")
        last = max(at for at, node in enumerate(root) if name_of(node) in _BEFORE_CALCULATION)
        root.insert(last + 1, settings)
    settings.attrib["fullCalcOnLoad"] = "1"
