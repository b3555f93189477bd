"""Locate the header of an imported table and match its headings to import columns."""

import re
import unicodedata
from collections.abc import Callable, Sequence
from typing import NamedTuple

from xlsxwriter.utility import xl_col_to_name

from shared.imports.columns import Column
from shared.imports.surveys import question_subject
from shared.tables import Line, Sheet

_MAX_HEADER_DEPTH = 50  # lines searched for the header
_REMARK = re.compile(
    r"\((?:必填|选填|可不填|必填项|可选|required|optional|\d+位.*|如.*|例.*|格式.*|单位(?!.*分).*|"
    r"e\.?g\.?.*|[yYmMdD年月日/.\-]+|[^()]{1,4}/[^()]{1,4}|小时|人|hours)\)"
)


class Header(NamedTuple):
    """A table header: the indexes of its ``first`` and ``last`` lines, and its headings."""

    first: int
    last: int
    titles: list[str]


def normalise_heading(title: str) -> str:
    """Normalise a heading, so that 姓 名*, 姓名（必填） and 姓名 are equal."""
    normalised = "".join(unicodedata.normalize("NFKC", title).casefold().split())
    return question_subject(_REMARK.sub("", normalised)) or normalised


def index_headings(columns: Sequence[Column]) -> dict[str, tuple[int, str]]:
    """Map each normalised heading to (rank, column name). Standard names rank before synonyms."""
    known: dict[str, tuple[int, str]] = {}
    for column in columns:
        for rank, word in enumerate((column.zh, column.en, column.name, *column.also)):
            known.setdefault(normalise_heading(word), (rank, column.name))
    return known


def find_header(lines: Sequence[Line], column_of: Callable[[str], str | None]) -> Header:
    """Return the one- or two-line header that matches most columns.

    Without any match, it is the first line that is more than half as full as the fullest.
    """
    widths = [len(set(line.cells) - {""}) for line in lines[:_MAX_HEADER_DEPTH]]
    first = next((index for index, width in enumerate(widths) if 2 * width > max(widths)), 0)
    best, best_score = Header(first, first, lines[first].cells), (0, False)
    for index, line in enumerate(lines[:_MAX_HEADER_DEPTH]):
        headers = [Header(index, index, line.cells)]
        if index + 1 < len(lines):
            joined = _merge_header_lines(line.cells, lines[index + 1].cells, column_of)
            headers.append(Header(index, index + 1, joined))
        for header in headers:
            known = {column_of(title) for title in header.titles} - {None}
            if known and (score := (len(known), header.first == header.last)) > best_score:
                best, best_score = header, score
    return best


def _merge_header_lines(
    upper: Sequence[str], lower: Sequence[str], column_of: Callable[[str], str | None]
) -> list[str]:
    """Merge a two-line header into single headings.

    监护人 over 姓名 gives 监护人姓名; 联系方式 over 手机号 gives 手机号.
    """
    titles, group = [], ""
    for index in range(max(len(upper), len(lower))):
        above = upper[index] if index < len(upper) else ""
        below = lower[index] if index < len(lower) else ""
        group = above or group
        known = (title for title in (group + below, below) if below and column_of(title))
        titles.append(next(known, below or above))
    return titles


def unique_column_names(titles: Sequence[str], sheet: Sheet) -> tuple[str, ...]:
    """Return unique column names: "title (2)" for a duplicate, the column letter if untitled.

    In a workbook every cell belongs to a column. In a CSV file, cells beyond the header come from a
    stray comma and get no name.
    """
    width = max((index for index, title in enumerate(titles, 1) if title), default=0)
    if sheet.name:
        width = max(len(line.cells) for line in sheet.lines)
    names: list[str] = []
    for index, title in enumerate([*titles, *[""] * width][:width]):
        name, occurrence = title or xl_col_to_name(index), 2
        while name in names:
            name, occurrence = f"{title} ({occurrence})", occurrence + 1
        names.append(name)
    return tuple(names)
