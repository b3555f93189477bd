"""Serve a table as a printable page, an Excel file or a Word file."""

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from flask import Response, request

from services.registers.core.documents.views.downloads import download, sheet_as_docx, sheet_as_xlsx
from shared.documents.tables import Cell, Table, is_money
from shared.pages import show, t
from shared.pages.words import amount

_WRITERS: dict[str, Callable[[Table], bytes]] = {"docx": sheet_as_docx, "xlsx": sheet_as_xlsx}
_ROW_NUMBER_HEADS = ("序号", "No.")
_MAX_COLUMN_BYTES = 21  # seven Chinese characters fit into one of a phone's columns


class BackLink(NamedTuple):
    """A page's back link."""

    href: str
    label: str


class SheetCell(NamedTuple):
    """A cell of the page. ``label`` precedes it on a phone, and ``style`` is a CSS class."""

    text: str
    label: str
    style: str


def _format_cell(value: Cell, head: str) -> tuple[str, str]:
    """Return a cell's text and its CSS class.

    >>> _format_cell(1200, "金额（元）"), _format_cell("2026-03-08", "日期")
    (('1,200', 'number'), ('2026-03-08', 'text-nowrap'))
    >>> _format_cell("Part-time vice-chair", "Post")
    ('Part-time vice-chair', '')
    """
    text = "" if value is None else str(value)
    if isinstance(value, int | float):
        if is_money(head):
            text = amount(value)
        return text, "number"
    if text[:4].isdigit() and text[4:5] == "-":  # a date
        return text, "text-nowrap"
    if text[:1].isdigit() and "人次" in text:
        return text, "quantities"
    if 0 < len(text) <= 4:  # a name or a state
        return text, "short"
    return text, ""


def sheet_cells(
    table: Table, row: Sequence[Cell], *, is_total: bool = False, title_column: int = 1
) -> list[SheetCell]:
    """Format a row. A total row labels only its sums. ``title_column`` heads it on a phone."""
    cells = []
    for position, (head, value) in enumerate(zip(table.heads, row, strict=False)):
        text, style = _format_cell(value, head)
        style += _width_style(text)
        is_labelled = not is_total or (text and (style == "number" or position > 1))
        if position == (0 if is_total else title_column) and style != "number":
            style = f"{style} sheet-title"
            is_labelled = False
        elif not is_total and head in _ROW_NUMBER_HEADS:
            style += " row-number"
        elif not is_total and value == 0:
            style += " zero"
        cells.append(SheetCell(text, head if is_labelled else "", style))
    return cells


def find_blank_columns(table: Table) -> list[int]:
    """List the columns without a value, which a page may show only on paper."""
    return [
        index
        for index in range(len(table.heads))
        if index != table.signature_column and all(row[index] in ("", None) for row in table.rows)
    ]


def _find_number_columns(table: Table) -> set[int]:
    """Return the columns with a number, whose headings and empty cells are aligned with it."""
    return {
        index
        for row in table.rows
        for index, value in enumerate(row)
        if isinstance(value, int | float)
    }


def _width_style(text: str) -> str:
    if "\n" in text:
        return " lines"
    return " long" if len(text.encode()) > _MAX_COLUMN_BYTES else ""


def is_download() -> bool:
    """Check whether the request asks for a file rather than the page."""
    return request.args.get("format") in _WRITERS


def table_label(zh: str, en: str, *, exported: str) -> str:
    """Translate a label whose English wording in downloads, which programs rely on, differs."""
    return t(zh, exported if is_download() else en)


def table_response(
    table: Table, name: str, back: BackLink, template: str = "documents/sheet.html", **extra: Any
) -> Response:
    """Render the table, or download it as ``name`` if the ``format`` parameter is set."""
    if not is_download():
        extra = {"title": table.title, "sheet_cells": sheet_cells, **extra}
        number_columns = _find_number_columns(table)
        return show(template, table=table, back=back, number_columns=number_columns, **extra)
    kind = request.args["format"]
    return download(_WRITERS[kind](table), name, kind, table.title)
