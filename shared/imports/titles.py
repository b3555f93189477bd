"""Finding a list's header among titles and notes, whatever words its columns have."""

import re
import unicodedata
from collections.abc import Callable, Sequence
from typing import NamedTuple

from xlsxwriter.utility import xl_col_to_name

from shared.imports.columns import Column
from shared.imports.surveys import question_subject
from shared.tables import Line, Sheet

_DEEPEST = 50  # lines a header may have above it
_REMARK = re.compile(
    r"\((?:必填|选填|可不填|必填项|可选|required|optional|\d+位.*|如.*|例.*|格式.*|单位.*|"
    r"e\.?g\.?.*|[yYmMdD年月日/.\-]+|[^()]{1,4}/[^()]{1,4}|小时|人|hours)\)"
)


class Header(NamedTuple):
    """``first`` and ``last`` are the places of its lines, ``titles`` its columns' names."""

    first: int
    last: int
    titles: list[str]


def folded_title(title: str) -> str:
    """A title without what makes no difference: 姓 名*, 姓名（必填） and 姓名 are one."""
    plain = "".join(unicodedata.normalize("NFKC", title).casefold().split())
    return question_subject(_REMARK.sub("", plain)) or plain


def words_of(columns: Sequence[Column]) -> dict[str, tuple[int, str]]:
    """Which column a folded title means, and how well: our own words before those of others."""
    known: dict[str, tuple[int, str]] = {}
    for column in columns:
        for rank, word in enumerate((column.zh, column.en, column.name, *column.also)):
            known.setdefault(folded_title(word), (rank, column.name))
    return known


def find_header(lines: Sequence[Line], column_of: Callable[[str], str | None]) -> Header:
    """The line, or the two lines of which the lower one says more precisely what the upper one
    groups, in which most columns are known. Without any, the first line."""
    best, most = Header(0, 0, lines[0].cells), (0, False)
    for at, line in enumerate(lines[:_DEEPEST]):
        headers = [Header(at, at, line.cells)]
        if at + 1 < len(lines):
            joined = _joined(line.cells, lines[at + 1].cells, column_of)
            headers.append(Header(at, at + 1, joined))
        for header in headers:
            known = {column_of(title) for title in header.titles} - {None}
            if known and (found := (len(known), header.first == header.last)) > most:
                best, most = header, found
    return best


def _joined(
    upper: Sequence[str], lower: Sequence[str], column_of: Callable[[str], str | None]
) -> list[str]:
    """监护人 over 姓名 is 监护人姓名; 联系方式 over 手机号 is 手机号; 姓名 over nothing is 姓名."""
    titles, group = [], ""
    for place in range(max(len(upper), len(lower))):
        above = upper[place] if place < len(upper) else ""
        below = lower[place] if place < len(lower) else ""
        group = above or group
        known = (title for title in (group + below, below) if below and column_of(title))
        titles.append(next(known, below or above))
    return titles


def named(titles: Sequence[str], sheet: Sheet) -> tuple[str, ...]:
    """Each column's name: a second one of the same title is "title (2)", one without its letter.

    A workbook's cells all belong to a column, titled or not; in a CSV file, what stands beyond the
    titles came there by a comma too many.
    """
    width = max((place for place, title in enumerate(titles, 1) if title), default=0)
    if sheet.name:
        width = max(len(line.cells) for line in sheet.lines)
    names: list[str] = []
    for place, title in enumerate([*titles, *[""] * width][:width]):
        name, again = title or xl_col_to_name(place), 2
        while name in names:
            name, again = f"{title} ({again})", again + 1
        names.append(name)
    return tuple(names)
