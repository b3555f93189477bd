"""Parse a pasted list of organisations: one per line, with children indented.

青禾镇妇联
  青禾村妇联，330603100200
  镇卫生院妇委会，单位

A table pasted from Excel may instead have a column for each level, and columns of codes.

The example is a town with two children: a village with its area code, and a workplace (单位).
"""

import re
import unicodedata
from collections.abc import Iterator
from dataclasses import replace
from itertools import dropwhile
from typing import NamedTuple

from services.volunteers.core.organisations.domain.tree import LEVELS
from shared.parsing.cells import PastedRow, read_pasted, strip_list_marker
from shared.parsing.text import HAN
from shared.refusal import Invalid, Refusal

MAX_LINES = 500
_UNIT = ("单位", "unit")
_MAX_NAME_LENGTH = 100
_MIN_INDENT = 2
# The indent that each further column of a table counts as.
_COLUMN_WIDTH = 4
_HEADING = re.compile(
    r"序号|编号|名称|类型|备注|(?:行政)?(?:区划)?(?:代码|编码)|no\.?|name|(?:area )?code"
    r"|town|village"
    r"|(?:所属)?(?:组织|单位|行政村|社区|街道|网格|乡镇|镇街|区县|县区|村社区|[县镇村])"
    r"(?:[/、(（](?:街道|社区|市、区|区)[)）]?)?(?:名称?|代码)?",
    re.I,
)
# Splits at commas, before a final 单位, and around a code, which the group keeps as a part.
_PARTS = re.compile(r"[,，]|\s+(?=单位$)|(?<!\d)[\s:：(（]{0,4}(\d{6,})[)）]?")
# Matches "东村、西村" (two villages); not "东村 妇联" (one name with a space).
_SEVERAL_NAMES = re.compile(r"[;；|\n]|[镇乡道村区联会][、/\s]+(?!妇)\w")
_STRAY_SPACE = re.compile(f"(?<=[{HAN}]) (?=[{HAN}])")  # as in 南 湾社区
# The first match wins, so 社区 (a village) must come before 区 (a county).
_LEVEL_SUFFIXES = {"town": "镇|乡|街道", "village": "村|社区", "grid": "网格", "county": "县|区"}


class TooManyLines(Invalid):
    zh = "一次最多{most}行，请分批添加。"
    en = "You can add up to {most} lines at a time. Split the list and try again."


class LineRefused(Invalid):
    zh = "第{number}行“{text}”：{zh}"
    en = "Line {number}, “{text}”: {en}"


class NameUnclear(Invalid):
    zh = "每行请写一个名称（最多100字），后面只能跟一个区划代码或“单位”。"
    en = "Enter one name per line (up to 100 characters), followed only by an area code or “unit”."


class LevelUnclear(Invalid):
    zh = (
        "从名称看，它不像这一级的组织（如镇排在了村的下面）。请检查行首的空格；如确实无误，"
        "请单独添加并选择层级。"
    )
    en = (
        "The name does not fit this level, like a town under a village. Check the indent, or "
        "add it separately and select its level."
    )


class CodeDiffers(Invalid):
    zh = "已有同名组织，但区划代码与此不同。请去掉代码，或到该组织的页面修改。"
    en = (
        "This organisation already exists without this area code. Remove the code, or edit "
        "it on the organisation's page."
    )


class Line(NamedTuple):
    """An organisation in line ``number``. At ``depth`` 0 it is a child of the chosen parent."""

    depth: int
    name: str
    code: str | None
    unit: bool  # marked as a workplace (单位) rather than an administrative area
    number: int


def parse_outline(text: str) -> list[Line]:
    """Return the organisations, parents first. Raises TooManyLines, LineRefused."""
    rows = read_pasted(text)
    if len(rows) > MAX_LINES:
        raise TooManyLines(field="rows", most=MAX_LINES)
    if len(rows) > 1 and all(_HEADING.fullmatch(cell) for cell in rows[0].cells if cell):
        rows = rows[1:]
    if _has_only_stray_spaces(rows):
        rows = [replace(row, indent=0) for row in rows]
    lines: list[Line] = []
    # The indents of the current line's ancestors. Any deeper indent makes a child, whatever its
    # size.
    indents: list[int] = []
    for row in rows:
        try:
            entries = _read_row(row)
        except NameUnclear as error:
            raise line_error(row.number, row.text, error) from None
        for indent, line in entries:
            while indents and indents[-1] >= indent:
                indents.pop()
            lines.append(line._replace(depth=len(indents)))
            indents.append(indent)
    return lines


def line_error(number: int, text: str, reason: Refusal) -> LineRefused:
    """Wrap an error with the number and text of the line that caused it."""
    return LineRefused(
        field="rows", number=number, text=text[:60], zh=reason.text("zh"), en=reason.text("en")
    )


def level_below(level: str, unit: bool) -> str:
    """Return the default level for a child. The caller must still validate its placement.

    LEVELS runs city, county, town, village, grid, unit.
    """
    return "unit" if unit or level == "unit" else LEVELS[LEVELS.index(level) + 1]


def check_level(line: Line, level: str) -> None:
    """Raise LevelUnclear if, for example, a lost indent would make 东村 a town."""
    suggested = _infer_level(line.name)
    if suggested in ("town", "village") and suggested != level and not (line.unit or line.code):
        raise LevelUnclear


def _has_only_stray_spaces(rows: list[PastedRow]) -> bool:
    """Check that no line is indented. " 西村" is untidy after 东村, but a child after 青禾镇."""
    if any(row.indent >= _MIN_INDENT for row in rows):
        return False
    flush: set[str] = set()
    spaced: set[str] = set()
    for row in rows:
        levels = (_infer_level(part) for _, part in _split_row(row))
        (spaced if row.indent else flush).update(filter(None, levels))
    return not (flush and spaced and flush.isdisjoint(spaced))


def _infer_level(name: str) -> str | None:
    for level, ending in _LEVEL_SUFFIXES.items():
        if re.search(f"(?:{ending})(?:妇联|妇女联合会|妇代会|委会|居委会|办事处)?$", name):
            return level
    return None


def _read_row(row: PastedRow) -> list[tuple[int, Line]]:
    """Return the row's organisations, each with its indent. Raises NameUnclear."""
    # By column. A code or 单位 belongs to the last name before it.
    lines: dict[int, Line] = {}
    for column, part in _split_row(row):
        last = max(lines, default=-1)
        if part.isdecimal() and lines and not lines[last].code:
            lines[last] = lines[last]._replace(code=unicodedata.normalize("NFKC", part))
        elif part.lower() in _UNIT and lines:
            lines[last] = lines[last]._replace(unit=True)
        elif column not in lines and _is_name(part):
            lines[column] = Line(0, _STRAY_SPACE.sub("", part), None, False, row.number)
        else:
            raise NameUnclear
    # Extra columns may hold contacts or remarks, so each must be recognisable as an organisation.
    children = list(lines.values())[1:]
    if not lines or not all(line.unit or line.code or _infer_level(line.name) for line in children):
        raise NameUnclear
    return [(row.indent + column * _COLUMN_WIDTH, line) for column, line in lines.items()]


def _split_row(row: PastedRow) -> Iterator[tuple[int, str]]:
    """Yield names, codes and unit flags with their column, without list and row numbers."""
    first, *others = dropwhile(lambda cell: not cell, row.cells)
    first = strip_list_marker(re.sub(r"^\d{1,3}(?:\.\d{1,3})*(?:\s+|$)", "", first))
    # A first cell that held only a row number does not count as a column.
    for column, cell in enumerate([first, *others] if first else others):
        for part in _PARTS.split(re.sub(r"[^\S\n]+", " ", cell).rstrip("。；;、")):
            if part and part.strip():
                yield column, part.strip()


def _is_name(text: str) -> bool:
    return (
        len(text) <= _MAX_NAME_LENGTH
        and text.lower() not in (*_UNIT, "合计", "总计", "total")
        and any(map(str.isalpha, text))
        and not _SEVERAL_NAMES.search(text)
    )
