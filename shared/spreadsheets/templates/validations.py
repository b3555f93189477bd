"""Read a worksheet's data validations: its drop-down lists, limits and input prompts.

Excel stores a validation that refers to another sheet in an extension, where its range and formulas
are child elements instead of attributes. Both forms are read.
"""

import re
from decimal import Decimal
from typing import NamedTuple

from shared.spreadsheets.templates.book import WORKBOOK, Book, Worksheet
from shared.spreadsheets.templates.elements import (
    Element,
    child,
    name_of,
    text_of,
    walk,
)
from shared.spreadsheets.templates.references import LAST_ROW, parse_area

_LIMITED_KINDS = ("whole", "decimal", "textLength", "date", "time")
_NUMBER = re.compile(r"-?\d{1,20}(?:\.\d{1,20})?")
_RANGE = re.compile(
    r"(?:'?(?P<sheet>.+?)'?!)?(?P<area>\$?[A-Z]{1,3}(?:\$?\d+)?(?::\$?[A-Z]{1,3}(?:\$?\d+)?)?)"
)
_SIGNS = {
    "equal": "=",
    "notEqual": "≠",
    "greaterThan": ">",
    "greaterThanOrEqual": "≥",
    "lessThan": "<",
    "lessThanOrEqual": "≤",
}


class Limit(NamedTuple):
    """A bound on a number, a text's length, or Excel's number for a date or time."""

    kind: str  # one of _LIMITED_KINDS
    sign: str
    bound: Decimal

    def allows(self, amount: Decimal) -> bool:
        if self.kind == "whole" and amount % 1:
            return False
        if amount == self.bound:
            return self.sign in "=≥≤"
        return self.sign in ("≠>≥" if amount > self.bound else "≠<≤")


class Validation(NamedTuple):
    """The rule for one column. ``unread`` is the formula of a rule that only Excel can evaluate."""

    options: tuple[str, ...] = ()
    limits: tuple[Limit, ...] = ()
    prompt: str = ""
    unread: str = ""


def read_validations(
    book: Book, sheet: Worksheet, body: range, span: range
) -> dict[int, Validation]:
    """Return the validation of each column that has one in these rows, by position."""
    nodes: dict[int, Element] = {}
    parts = (part for part in sheet.root if name_of(part) != "sheetData")
    for node in (node for part in parts for node in walk(part, "dataValidation")):
        for reference in (node.get("sqref") or _read_child(node, "sqref")).split():
            area = parse_area(_add_rows(reference))
            if area and area.top < body.stop and area.bottom >= body.start:
                for position in range(max(area.left, span.start), min(area.right + 1, span.stop)):
                    nodes.setdefault(position, node)
    return {position: _read_validation(node, book, sheet) for position, node in nodes.items()}


def _read_validation(node: Element, book: Book, sheet: Worksheet) -> Validation:
    kind = node.get("type", "none")
    prompt = node.get("prompt", "").replace("_x000a_", "\n")
    formulas = [text for name in ("formula1", "formula2") if (text := _read_child(node, name))]
    if kind == "none" or not formulas:
        return Validation(prompt=prompt)
    if kind == "list" and (options := _read_options(formulas[0], book, sheet)):
        return Validation(options=options, prompt=prompt)
    if kind in _LIMITED_KINDS and all(map(_NUMBER.fullmatch, formulas)):
        operator = node.get("operator", "between")
        signs = "≥≤" if operator == "between" else _SIGNS.get(operator, "")
        bounds = zip(signs, map(Decimal, formulas), strict=False)
        if limits := tuple(Limit(kind, sign, bound) for sign, bound in bounds):
            return Validation(limits=limits, prompt=prompt)
    return Validation(prompt=prompt, unread=" … ".join(formulas))


def _read_child(node: Element, name: str) -> str:
    element = child(node, name)
    return "" if element is None else "".join(element.itertext()).strip().removeprefix("=")


def _read_options(formula: str, book: Book, sheet: Worksheet) -> tuple[str, ...]:
    """Return a list that is typed ("男,女"), in a range, or in a named range. Others are empty."""
    if formula.startswith('"'):
        texts = formula[1:-1].replace('"&"', "").replace('""', '"').split(",")
    else:
        names = walk(book.tree(WORKBOOK), "definedName")
        ranges = {name.get("name", "").casefold(): text_of(name) for name in names}
        texts = _read_range(ranges.get(formula.casefold(), formula), book, sheet)
    return tuple(dict.fromkeys(text.strip() for text in texts if text.strip()))


def _read_range(reference: str, book: Book, own_sheet: Worksheet) -> list[str]:
    match = _RANGE.fullmatch(reference[:200])
    area = parse_area(_add_rows(match["area"])) if match else None
    if not match or not area:
        return []
    name = (match["sheet"] or own_sheet.name).replace("''", "'")
    return [
        book.read_text(cell)
        for sheet in book.sheets
        if sheet.name == name
        for number, cells in sorted(sheet.cells.items())
        if area.top <= number <= area.bottom
        for position, cell in sorted(cells.items())
        if area.left <= position <= area.right
    ]


def _add_rows(reference: str) -> str:
    """Spell out whole columns.

    >>> _add_rows("$B:$C"), _add_rows("B2:B9")
    ('$B1:$C1048576', 'B2:B9')
    """
    return re.sub(r"^([$A-Z]+):([$A-Z]+)$", rf"\g<1>1:\g<2>{LAST_ROW}", reference)
