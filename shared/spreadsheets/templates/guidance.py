"""Collect what a blank says about how to fill it: hints, notes, cell formats and validations.

Everything is read from the stored file, so every blank has its guidance.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from shared.spreadsheets.templates.book import Book, Worksheet
from shared.spreadsheets.templates.csv_file import CsvFile
from shared.spreadsheets.templates.elements import (
    join_runs,
    walk,
)
from shared.spreadsheets.templates.labels import LabelRow, list_label_rows, read_label_rows
from shared.spreadsheets.templates.layout import INSTRUCTION, Layout, is_instruction, table_span
from shared.spreadsheets.templates.references import LAST_ROW, parse_area
from shared.spreadsheets.templates.validations import Validation, read_validations
from shared.spreadsheets.templates.values import CellWriter

_MAX_TEXT_LENGTH = 2_000
_MAX_NOTES = 100
_SHEET_OF_NOTES = re.compile("说明|须知|注意|要求|instruction|read ?me|notes|help", re.I)
# Unlike a title or a label, a note is marked as one, is a sentence, demands something, or counts.
_NOTE = re.compile(
    r"^\W*(?:备?注|说\s*明|提示|要求|notes?\b|\d\d?[.、)）]\D)|[，。；]|[请须勿]|不[得能要可]|^共|人次"
    r"|[(（](?:小时|分钟)[)）]|[按以].*分钟|\b(?:must|please|only|minutes)\b",
    re.I,
)
# Any longer text is a note too, unless it is a title, an office, a date, a signature or a label.
_MIN_NOTE_LENGTH = 6
_NOT_A_NOTE = re.compile(
    r"(?:表|模[板版]|册|单|汇总|统计|记录|明细|台账|妇联|联合会)\W*$|盖\s*章|签\s*[字名]|年.*月|[:：]"
    r"|^[\d\W]*$|\b(?:template|form|report|sheet|upload|total)\b",
    re.I,
)
_UNIT_LABEL = re.compile(r"(?<!\w)(?:单位|unit)\s*[:：]\s*(?:\w{1,2}|[a-z]+)(?!\w)", re.I)
_WIDE_GAP = re.compile("[ \u3000]{2,}")  # separates the labels that share a cell
_COMMENTS_AUTHOR = re.compile(r"^[^\n]{1,30}[:：]\r?\n")

Texts = Mapping[int, Mapping[int, str]]
"""Texts by row number and position."""


class ColumnGuidance(NamedTuple):
    """One column's hints, as typed under or over its heading, in a comment or in a prompt."""

    hints: list[str]
    validation: Validation = Validation()
    cell_format: str = ""  # in lower case, such as "yyyy-mm-dd"


class Guidance(NamedTuple):
    """The guidance for each of a layout's columns, and the text around the table."""

    columns: list[ColumnGuidance]
    notes: list[str]
    label_rows: list[LabelRow]


def read_guidance(extension: str, content: bytes, layout: Layout) -> Guidance:
    positions = [column["position"] for column in layout["columns"]]
    if extension == "csv":
        rows = CsvFile(content).rows
        texts = {number: dict(enumerate(row)) for number, row in enumerate(rows, 1)}
        label_rows = list_label_rows(texts, layout)
        hints, notes = _sort_texts(texts, label_rows, layout)
        columns = [ColumnGuidance(_tidy(hints[position])) for position in positions]
        return Guidance(columns, _tidy(notes), label_rows)
    book = Book(content)
    sheet = next(sheet for sheet in book.sheets if sheet.name == layout["sheet"])
    label_rows = read_label_rows(book, sheet, layout)
    hints, notes = _sort_texts(_read_texts(book, sheet), label_rows, layout)
    for position, comment in _read_comments(book, sheet, layout):
        (hints[position] if position in positions else notes).append(comment)
    notes += _read_sheets_of_notes(book, sheet)
    body = range(layout["first_row"], max(layout["foot_row"] or LAST_ROW, layout["first_row"] + 1))
    validations = read_validations(book, sheet, body, table_span(layout))
    writer = CellWriter(book)
    columns = []
    for position in positions:
        validation = validations.get(position, Validation())
        cell_format = writer.format_of(int(sheet.style_of(layout["first_row"], position)))
        column_hints = _tidy([*hints[position], validation.prompt])
        columns.append(ColumnGuidance(column_hints, validation, cell_format))
    return Guidance(columns, _tidy(notes), label_rows)


def _read_texts(book: Book, sheet: Worksheet) -> Texts:
    return {
        number: {position: book.read_text(cell) for position, cell in cells.items()}
        for number, cells in sorted(sheet.cells.items())
    }


def _sort_texts(
    texts: Texts, label_rows: list[LabelRow], layout: Layout
) -> tuple[dict[int, list[str]], list[str]]:
    """Return the hints by position, and the notes, which stand at no one column."""
    hints: dict[int, list[str]] = defaultdict(list)
    notes: list[str] = []
    span = table_span(layout)
    around = {row.number for row in label_rows}
    for number, row in texts.items():
        if number in layout.get("kept_rows", ()):  # an example, which the layout describes
            continue
        cells = {position: text.strip() for position, text in row.items() if text.strip()}
        inside = {position: text for position, text in cells.items() if position in span}
        is_under_headings = layout["heading_row"] < number < layout["first_row"]
        is_over_headings = number in around and number < layout["heading_row"]
        if is_under_headings:
            has_hints = list(inside) != [span.start]  # a lone first cell is about the whole table
        else:
            is_row_of_hints = len(inside) > 1 and not any(map(_is_label, inside.values()))
            has_hints = is_over_headings and is_row_of_hints and is_instruction(inside)
        for position, text in cells.items():
            if position in span and has_hints:
                hints[position].append(text)
            elif position in span and is_under_headings:
                notes.append(text)
            elif position not in span and not re.search("[:：，。]", text):
                continue  # an entry of a drop-down list beside the table
            elif position not in span or number in around:
                notes += filter(_is_note, _WIDE_GAP.split(text))
    return hints, notes


def _is_label(text: str) -> bool:
    return text.endswith((":", "："))


def _is_note(text: str) -> bool:
    if _is_label(text):
        return False
    if _NOTE.search(text) or INSTRUCTION.search(text) or _UNIT_LABEL.search(text):
        return True
    return len(text) >= _MIN_NOTE_LENGTH and not _NOT_A_NOTE.search(text)


def _read_comments(book: Book, sheet: Worksheet, layout: Layout) -> Iterator[tuple[int, str]]:
    """Yield the position and text of each comment down to the table's first row."""
    for path in book.related(sheet.path, "comments"):
        for comment in walk(book.tree(path), "comment"):
            area = parse_area(comment.get("ref", ""))
            if area and area.top <= layout["first_row"]:
                text = join_runs(comment)
                # Excel begins a comment with a line such as "张三:".
                author = _COMMENTS_AUTHOR.match(text)
                yield area.left, text[author.end() :] if author else text


def _read_sheets_of_notes(book: Book, own_sheet: Worksheet) -> Iterator[str]:
    """Yield each row of a sheet such as 填写说明 as one note."""
    for sheet in book.sheets:
        if sheet is not own_sheet and _SHEET_OF_NOTES.search(sheet.name):
            for row in _read_texts(book, sheet).values():
                yield "，".join(filter(None, row.values()))


def _tidy(texts: list[str]) -> list[str]:
    distinct = dict.fromkeys(text.strip()[:_MAX_TEXT_LENGTH] for text in texts)
    return list(filter(None, distinct))[:_MAX_NOTES]
