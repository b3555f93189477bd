"""Parse the cells of rows into the values of an import's fields.

A field that ``repeats`` may have several columns, such as hours for each year, and gets one
``Part`` for each filled cell.

A ``Row`` has ``cells`` (texts by heading), ``stated`` (texts by field, from titles or the sheet's
name), ``origins`` (by heading, the earlier row that supplied a cell) and ``doubts`` (problems found
while reading). ``stated[HOME]`` is the id of the organisation that the title names.
"""

import re
from collections import defaultdict
from collections.abc import Hashable, Sequence
from typing import Any

from shared.imports.columns import Column, normalise_code
from shared.imports.importer import ParsedRow, Part
from shared.imports.layout import Heading
from shared.imports.mapping import FieldMap
from shared.imports.phone_notes import find_further_phones, is_own_phone, own_phone
from shared.imports.questions import Question, answer
from shared.imports.rows import HOME, CellProblem, Row
from shared.refusal import Conflict, Invalid, Refusal

_MASKED = re.compile(r"(?:\+?\d[\d -]*[*×x#•●]{2,}|\*{3,})[\dx* -]*", re.I)
_MAX_KNOWN_TEXTS = 20_000  # for each column
_NO_HEADING = Heading("", -1, ())
MASKED_NUMBERS = "masked numbers"
LEAVE_OUT = "leave out"


class NumberMasked(Invalid):
    zh = "号码有一部分被隐去（如 138****8000），无法使用。请填写完整号码，或者不填。"
    en = "This number is masked, as in 138****8000. Enter it in full or leave it out."


class MoreCells(Conflict):
    zh = "这一行的列数比表头多。请检查内容中是否有多余的逗号。"
    en = "This row has more cells than the header. Check it for a stray comma."


class RowParser:
    """A parser of one import's rows."""

    def __init__(self, columns: Sequence[Column], *, is_reviewed: bool = False) -> None:
        self._is_reviewed = is_reviewed
        self._columns = columns
        self._blank_values: dict[str, Any] = {column.name: None for column in columns}
        self._remark_field = next((column.name for column in columns if column.is_remark), "")
        self._field_map: FieldMap | None = None
        self._active: list[Column] = []
        self._known: defaultdict[str, dict[str, Any]] = defaultdict(dict)
        """The values of the current table, by column and text."""

    def parse(self, row: Row) -> tuple[ParsedRow, list[CellProblem]]:
        """Return the row's values and all of its problems. An invalid cell's value is None."""
        field_map = row.field_map
        values = self._blank_values.copy()
        # The key "" holds the cells of a CSV line that lie beyond its header.
        problems = [CellProblem(MoreCells(), ())] * ("" in row.cells) + list(row.doubts)
        parts: list[Part] = []
        captioned: list[str] = []
        masked: dict[str, str] = {}
        for column in self._columns_in(field_map):
            if column.repeats and (not column.is_usually_single or field_map.is_repeated(column)):
                parts += _parse_parts(row, column, problems)
                continue
            try:
                text = field_map.text(column.name, row.cells)
                if not text and (text := row.stated.get(column.name, "")):
                    text = field_map.replace(column.name, text)
                    captioned.append(column.name)
                values[column.name] = self._parse_once(text, column, field_map)
                if text and values[column.name] is None and is_masked(text):
                    masked[column.name] = text
            except Refusal as error:
                problems.append(CellProblem(error, tuple(field_map.names(column.name))))
        if self._remark_field:
            asides = _list_asides(row, has_phone=bool(values.get("phone")))
            parts += (Part(self._remark_field, _NO_HEADING, text) for text in asides)
        inherited: dict[str, int] = {}
        if row.origins:
            inherited = {
                name: row.origins[heading]
                for name in field_map.fields
                for heading in field_map.names(name)
                if heading in row.origins
            }
        parsed = ParsedRow(
            row.number,
            values,
            row.sheet,
            field_map.fields,
            parts=parts,
            inherited=inherited,
            captioned=captioned,
            section=row.section,
            answers=field_map.answers,
            findings=field_map.findings,
            share=row.share,
            home=row.stated.get(HOME, ""),
            has_left_out_text=row.has_left_out_text,
            masked=masked,
            settled=[] if self._is_reviewed else None,
        )
        return parsed, problems

    def _parse_once(self, text: str, column: Column, field_map: FieldMap) -> Any:
        """Parse a cell, caching the value by column and text. Lists and errors are not cached."""
        known = self._known[column.name]
        if text in known:
            return known[text]
        value = _parse_cell(text, column, field_map)
        if isinstance(value, Hashable) and len(known) < _MAX_KNOWN_TEXTS:
            known[text] = value
        return value

    def _columns_in(self, field_map: FieldMap) -> list[Column]:
        """Return the columns to parse in a table: those that it has, and the required ones."""
        if field_map is not self._field_map:
            present = {*field_map.fields, *field_map.constants, *field_map.stated}
            self._active = [
                column
                for column in self._columns
                if column.required or not present.isdisjoint((column.name, *column.variants))
            ]
            self._field_map = field_map
            self._known.clear()
        return self._active


def is_masked(text: str | None) -> bool:
    if not text or text.isdecimal() or text.isalpha():
        return False
    return bool(_MASKED.fullmatch(normalise_code(text)))


def is_stored_number(column: Column) -> bool:
    """Check for a phone or ID number that is saved, rather than only used to find a person."""
    is_stored = not (column.identifies or column.is_hint)
    return is_stored and column.name.endswith(("phone", "identity_number"))


def _parse_cell(text: str, column: Column, field_map: FieldMap) -> Any:
    """Parse a cell. A masked number that ``identifies`` is kept, as it tells namesakes apart."""
    if is_own_phone(column) and not (text.isdecimal() or is_masked(text)):
        text = own_phone(text, column.name, field_map.answers)
    if not (is_stored_number(column) and is_masked(text)):
        return column.value(text, field_map.dates)
    if field_map.answers.get(MASKED_NUMBERS) == LEAVE_OUT:
        return None
    zh = "有些号码带星号，不完整。是否不导入这些号码？"
    en = "Some numbers are masked. Leave them out?"
    option = answer(MASKED_NUMBERS, LEAVE_OUT, "不填，其余照常导入", "Import the rows without them")
    raise NumberMasked(field=column.name).asking(Question(MASKED_NUMBERS, zh, en, [option]))


def _list_asides(row: Row, *, has_phone: bool) -> list[str]:
    """List the extra text to keep as a remark: 队长 of 王芳（队长）, and any second phone."""
    asides = [row.name_remark] if row.name_remark else []
    text = row.field_map.text("phone", row.cells) if has_phone else ""
    if not text.isdecimal() and (further := find_further_phones(text)):
        asides.append(f"其他电话：{further}")
    return asides


def _parse_parts(row: Row, column: Column, problems: list[CellProblem]) -> list[Part]:
    field_map = row.field_map
    parts = []
    for name in field_map.names(column.name):
        try:
            text = field_map.replace(column.name, row.cells[name])
            value = _parse_cell(field_map.add_unit(name, text), column, field_map) if text else None
        except Refusal as error:
            problems.append(CellProblem(error, (name,)))
            continue
        if value is not None:
            parts.append(Part(column.name, field_map.headings[name], value))
    # A mapping file may name a part directly, as in_2019. It gets a heading without a position.
    for name in filter(column.variants.__contains__, field_map.fields if column.variants else ()):
        try:
            value = column.value(field_map.text(name, row.cells), field_map.dates)
        except Refusal as error:
            problems.append(CellProblem(error, tuple(field_map.names(name))))
            continue
        if value is not None:
            parts.append(Part(column.name, Heading(name, -1, (name,)), value))
    return parts
