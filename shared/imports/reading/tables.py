"""Divide a sheet into its tables, which may stand below or beside each other.

A second header further down starts a new table if its headings differ or it has its own title. A
header that repeats from left to right, as in 姓名 | 电话 | 姓名 | 电话, gives one table for each
block of columns. Each table is returned as a ``Layout``.

Internally a table is a pair: the index of its first line, titles included, and its ``Header``,
which has the indexes of the first and last header lines. Indexes are into ``sheet.lines``, and
differ from row numbers. ``Parts`` are one column's header texts, from the top.
"""

import re
import sys
from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence, Set
from dataclasses import replace
from itertools import pairwise
from operator import itemgetter
from typing import TypeVar

from shared.imports.choices import HEADER, Choices
from shared.imports.headings import normalise_heading
from shared.imports.layout import Layout
from shared.imports.reading.header import Header, HeaderFinder, Parts
from shared.imports.reading.line_texts import is_form_line, is_signature, is_total
from shared.parsing.date_words import YEAR_IN_TEXT
from shared.spreadsheets import Line, Sheet
from shared.spreadsheets.columns import column_name
from shared.spreadsheets.sheets import Annotation, ColouredCell, Merge

_Located = TypeVar("_Located", Annotation, ColouredCell, Merge)


def find_tables(
    sheet: Sheet,
    name: str,
    choices: Choices,
    field_of: Callable[[str], str | None],
    known_headings: Set[str] | None,
) -> Iterator[Layout]:
    """Yield the tables with their headings. ``name`` is the sheet's name in addresses.

    Without ``known_headings``, the sheet is one table. Headers that the user chose replace all
    that would be detected in their sheet.
    """
    finder = HeaderFinder(sheet, field_of)
    lines = sheet.lines
    chosen = _chosen_tables(lines, name, choices)
    tables = chosen or [(0, finder.first_header())]
    if known_headings is not None and not chosen:
        tables += _later_tables(lines, finder, tables[0][1], known_headings)
    merges = sorted(sheet.merged)
    ends = [*(start for start, _ in tables[1:]), len(lines)]
    for (start, header), end in zip(tables, ends, strict=True):
        parts = finder.parts(header)
        width = max((position for position, own in enumerate(parts, 1) if own), default=0)
        if sheet.name:  # in a CSV file, cells beyond the header come from a stray comma
            width = max(len(line.cells) for line in lines[start:end])
        first = lines[start].number
        last = lines[end - 1].number
        # A comment may stand in an empty row, which then belongs to the table above it.
        numbers = range(
            first if start else 0, lines[end].number if end < len(lines) else sys.maxsize
        )
        layout = Layout(
            sheet_name=sheet.name,
            sheet=name,
            label=name,
            above=lines[start : header.first],
            header=lines[header.first : header.last + 1],
            below=lines[header.last + 1 : end],
            headings=finder.headings(parts, range(width)),
            merges=_select_rows(merges, range(first, last + 1)),
            hidden_columns=sheet.hidden_columns,
            choices=choices,
            annotations=_select_rows(sheet.annotations, numbers),
            coloured=_select_rows(sheet.coloured, numbers),
            floating_texts=sheet.floating_texts,
        )
        blocks = _blocks(parts, width) if known_headings is not None else []
        captions = {line.number for line in layout.above if _captions_each(line, blocks)}
        yield from [_narrow(layout, finder, parts, block, captions) for block in blocks] or [layout]


def _select_rows(items: Sequence[_Located], numbers: range) -> Sequence[_Located]:
    """Return those of the sorted items that start in these rows."""
    start = bisect_left(items, numbers.start, key=itemgetter(0))
    end = bisect_left(items, numbers.stop, key=itemgetter(0))
    return items[start:end]


def _chosen_tables(lines: Sequence[Line], name: str, choices: Choices) -> list[tuple[int, Header]]:
    """Return the first line and header of a table for each run of rows chosen as a header."""
    # A row's key in the choices: "7", "Sheet1!7" or, for a block, "Sheet1 (A:B)!7".
    reference = re.compile(rf"(?:{re.escape(name)} ?(?:\([A-Z]+:[A-Z]+\))?!)?(\d+)")
    numbers = {
        match[1]
        for key, choice in choices.rows.items()
        if choice == HEADER and (match := reference.fullmatch(key)) and ("!" in key or not name)
    }
    tables: list[tuple[int, Header]] = []
    if not numbers:
        return tables
    for index in range(len(lines) - 1):  # a header needs a row under it
        if str(lines[index].number) not in numbers:
            continue
        if tables and tables[-1][1].last == index - 1:
            tables[-1] = tables[-1][0], tables[-1][1]._replace(last=index)
        else:
            start = _find_start(lines, index, tables[-1][1]) if tables else 0
            tables.append((start, Header(index, index)))
    return tables


def _find_start(lines: Sequence[Line], first: int, previous: Header) -> int:
    """Return the first line of a later table, whose header starts at ``first``, with its titles."""
    # The previous table keeps at least one line under its header.
    while first > previous.last + 2 and _is_title_line(lines[first - 1]):
        first -= 1
    return first


def _later_tables(
    lines: Sequence[Line], finder: HeaderFinder, header: Header, known_headings: Set[str]
) -> Iterator[tuple[int, Header]]:
    """Yield the first line and header of each table that has other headings or its own title."""
    own = lines[header.first : header.last + 1]
    words = known_headings | {text for line in own for text in line.cells if len(text) > 1}
    for index in range(header.last + 2, len(lines)):
        if index <= header.last + 1 or words.isdisjoint(lines[index].cells):
            continue
        if lines[index].hidden or not finder.is_header(index):
            continue
        following = finder.extend(Header(index, index), floor=header.last + 2)
        start = _find_start(lines, following.first, header)
        is_new = start < index or any(map(is_total, lines[index - 1].cells))
        if not is_new and finder.is_record_under(header, index):
            continue
        if start < following.first or finder.parts(following) != finder.parts(header):
            header = following
            yield start, header


def _is_title_line(line: Line) -> bool:
    """Check for a form's labels, or a lone cell with a year or more text than a Chinese name."""
    texts = [text for text in line.cells if text]
    if not texts or is_total(texts[0]) or is_signature(texts[0]):
        return False
    is_long_or_year = len(texts[0]) > 4 or (len(texts[0]) == 4 and texts[0].isdecimal())
    return is_form_line(texts) or (len(texts) == 1 and is_long_or_year)


def _blocks(parts: Sequence[Parts], width: int) -> list[range]:
    """Return the columns of each table if the header repeats from left to right."""
    titled = [position for position, own in enumerate(parts) if own]
    names = [tuple(map(normalise_heading, parts[position])) for position in titled]
    # A block ends where the first heading recurs. All must be equal, with two or more columns.
    size = names.index(names[0], 1) if names and names[0] in names[1:] else 0
    if size < 2 or names != names[:size] * (len(names) // size):
        return []
    return [range(*edges) for edges in pairwise([0, *titled[size::size], width])]


def _captions_each(line: Line, blocks: Sequence[range]) -> bool:
    """Check whether a line has one caption of the same kind over each block: 青禾村 | 溪南村.

    填报单位：青禾村 | 日期：3月5日 is about all blocks, and so is 2019年名单 | （续）.
    """
    kinds = set()
    for block in blocks:
        texts = [text for text in line.cells[block.start : block.stop] if text]
        if len(texts) != 1:
            return False
        label = re.match(r"(?:.*?[:：])?", texts[0])
        kinds.add((label and label[0], bool(YEAR_IN_TEXT.search(texts[0]))))
    return len(kinds) == 1


def _narrow(
    layout: Layout, finder: HeaderFinder, parts: Sequence[Parts], block: range, captions: Set[int]
) -> Layout:
    """Return one of the tables side by side. A title across all of them belongs to each.

    ``captions`` are the numbers of the lines above the header that have a text for each table.
    """
    across = {merge.top for merge in layout.merges if merge.left < block.start <= merge.right}
    across |= {line.number for line in layout.above} - captions

    def narrow(lines: Sequence[Line]) -> list[Line]:
        narrowed = (
            line
            if line.number in across
            else replace(line, cells=[""] * block.start + line.cells[block.start : block.stop])
            for line in lines
        )
        return [line for line in narrowed if any(line.cells)]

    letters = f"{column_name(block.start)}:{column_name(block.stop - 1)}"
    own = replace(layout, header=narrow(layout.header), below=narrow(layout.below)).copy()
    own.above = narrow(layout.above)
    own.titles_across = layout.titles
    own.label = f"{layout.sheet} ({letters})".strip()
    own.headings = finder.headings(parts, block)
    return own
