"""Make room for the rows in a worksheet, and keep everything that refers to its cells right.

If 300 rows go into a body of rows 4 to 13, the foot moves from row 14 to 304, and SUM(D4:D13)
stretches to SUM(D4:D303). In the XML, "ref" holds one range and "sqref" a list of them.
"""

import re

from shared.spreadsheets.sheets import Merge
from shared.spreadsheets.templates.book import WORKBOOK, Book, Worksheet
from shared.spreadsheets.templates.elements import (
    Element,
    add,
    child,
    children_of,
    name_of,
    text_of,
    walk,
)
from shared.spreadsheets.templates.references import Growth, format_area, parse_area

_STRETCHING = ("autoFilter", "sortState", "sortCondition", "table")
_RULES = ("formula", "formula1", "formula2", "f")
_NOTE_ROW = re.compile(rb"(<\w+:Row>)(\d{1,7})(?=</)")


def grow(book: Book, sheet: Worksheet, growth: Growth) -> None:
    """Move the foot down, and stretch the ranges that end in the body over all its rows."""
    _adjust_formulas(book, sheet, growth)
    sheet.rows = {growth.move_row(number): row for number, row in sheet.rows.items()}
    sheet.cells = {growth.move_row(number): cells for number, cells in sheet.cells.items()}
    settings = [node for part in _outside_cells(sheet) for node in part.iter()]
    attached = (*book.related(sheet.path, "table"), *book.related(sheet.path, "comments"))
    for node in (*settings, *(node for path in attached for node in book.tree(path).iter())):
        if area := parse_area(node.get("ref", "")):
            moved = growth.move(area, stretches=name_of(node) in _STRETCHING)
            node.attrib["ref"] = format_area(moved)
    _stretch_rules(settings, growth)
    _repeat_merges(sheet, growth)
    for node in children_of(sheet.root, "rowBreaks"):
        node.attrib["id"] = str(growth.move_row(int(node.get("id", 0))))
    _move_drawings(book, sheet, growth)


def _outside_cells(sheet: Worksheet) -> list[Element]:
    return [node for node in sheet.root if name_of(node) != "sheetData"]


def _adjust_formulas(book: Book, target: Worksheet, growth: Growth) -> None:
    for sheet in book.sheets:
        for number, _, formula in sheet.formulas():
            is_per_row = sheet is target and growth.first_row <= number < growth.foot_row
            formula.text = growth.adjust(text_of(formula), sheet.name, is_per_row=is_per_row)
            if sheet is target and (area := parse_area(formula.get("ref", ""))):
                formula.attrib["ref"] = format_area(growth.move(area, stretches=False))
        for rule in (node for part in _outside_cells(sheet) for node in walk(part, *_RULES)):
            rule.text = growth.adjust(text_of(rule), sheet.name, is_per_row=True)
    for name in walk(book.tree(WORKBOOK), "definedName"):  # among them the print area
        name.text = growth.adjust(text_of(name), "")


def _stretch_rules(settings: list[Element], growth: Growth) -> None:
    """Adjust validations and conditional formats. Of a column's ranges the lowest stretches."""
    lists = [
        (node, text_of(node) if name_of(node) == "sqref" else node.attrib["sqref"])
        for node in settings
        if name_of(node) == "sqref" or ("sqref" in node.attrib and name_of(node) != "selection")
    ]
    lowest: dict[tuple[str, int], int] = {}
    for node, text in lists:
        for area in filter(None, map(parse_area, text.split())):
            if area.top < growth.foot_row:
                key = (name_of(node), area.left)
                lowest[key] = max(lowest.get(key, 0), area.bottom)

    def adjust(kind: str, text: str) -> str:
        area = parse_area(text)
        if area is None:
            return text
        is_lowest = lowest.get((kind, area.left)) == area.bottom
        return format_area(growth.move(area, stretches=is_lowest))

    for node, text in lists:
        adjusted = " ".join(adjust(name_of(node), piece) for piece in text.split())
        if name_of(node) == "sqref":
            node.text = adjusted
        else:
            node.attrib["sqref"] = adjusted


def _repeat_merges(sheet: Worksheet, growth: Growth) -> None:
    """Merge the cells of each filled row as in the first, unless it has merged cells of its own."""
    listed = child(sheet.root, "mergeCells")
    if listed is None:
        return
    merges = [merge for merge in sheet.merges if merge.left in growth.columns]
    model = [merge for merge in merges if merge.top == growth.first_row]
    taken = {merge.top for merge in merges}
    for number in range(growth.first_row, growth.last_row + 1):
        if number in taken:
            continue
        for merge in model:
            area = format_area(Merge(number, merge.left, number, merge.right))
            add(listed, "mergeCell", {"ref": area})
    listed.attrib["count"] = str(len(listed))


def _move_drawings(book: Book, sheet: Worksheet, growth: Growth) -> None:
    """Move the foot's pictures and comments, whose rows are numbered from 0."""
    for path in book.related(sheet.path, "drawing"):
        for anchor in walk(book.tree(path), "twoCellAnchor", "oneCellAnchor"):
            corners = [node for node in anchor if name_of(node) in ("from", "to")]
            rows = [row for corner in corners for row in walk(corner, "row")]
            if rows and int(text_of(rows[-1])) + 1 >= growth.foot_row:
                for row in rows:
                    row.text = str(int(text_of(row)) + growth.inserted)
    for path in book.related(sheet.path, "vmlDrawing"):  # often not well-formed XML
        book.parts[path] = _NOTE_ROW.sub(
            lambda match: b"%s%d" % (match[1], growth.move_row(int(match[2]) + 1) - 1),
            book.parts[path],
        )
