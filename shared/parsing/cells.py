"""Split text into rows and cells, for imported CSV files and for tables pasted into a form."""

import csv
import io
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from shared.parsing.text import clean_text

FORMULA_STARTS = ("=", "+", "-", "@", "\t", "\r", "\n")
UNCALCULATED = "#FORMULA!"
"""The text of a cell whose formula was saved without its result."""
_TEXT_MARK = re.compile(r"'(?=\d+[\dXx]$)")
_TEXT_FORMULA = re.compile(r'="((?:[^"]|"")*)"')
_INDENT_WIDTHS = {"\t": 4, "\u3000": 2}
_ORDINAL = r"(?:\d{1,3}|[一二三四五六七八九十]{1,3})"
_LIST_MARKER = re.compile(
    rf"{_ORDINAL}(?:[、)）]|[.．](?!\d))|[(（]{_ORDINAL}[)）][、.]?|[①-⒛][、.]?"
    r"|[•·●○■□◆◇▪\uf000-\uf0ff]|[-*](?=\s|$)"  # Word's bullets are private-use characters
)
_LIST_SEPARATOR = re.compile(r"[，;；、|｜┋\t\n]|(?<!\d),|,(?!0\d\d(?!\d))")  # not 1,000
_LINE_SEPARATOR = re.compile(r"[;；]?\n|[;；]$|[┋\t]")
_WRAPPED_LINE = re.compile(r"[,，、] *\n")


class UnmatchedQuotes(ValueError):
    """A quoted cell that starts in ``line`` does not end properly."""

    def __init__(self, line: int, reason: str) -> None:
        super().__init__(reason)
        self.line = line


@dataclass(frozen=True, slots=True)
class PastedRow:
    """A row of pasted text. ``number`` is its first line, ``indent`` counts leading blanks."""

    number: int
    cells: list[str]
    indent: int
    text: str


def clean_cell(text: str) -> str:
    """Clean and trim a cell, and remove a spreadsheet's text marks: '3306… and ="3306…"."""
    text = clean_text(text).strip()
    if formula := _TEXT_FORMULA.fullmatch(text):
        return formula[1].replace('""', '"').strip()
    # A CSV export puts ' before a text that would run as a formula, such as '+8613800138000.
    guarded = text.startswith("'") and text[1:].startswith(FORMULA_STARTS)
    return text[1:] if guarded or _TEXT_MARK.match(text) else text


def split_rows(text: str, separator: str) -> Iterator[tuple[int, list[str]]]:
    """Yield each row's first line number and its cleaned cells. Raises UnmatchedQuotes."""
    reader = csv.reader(
        io.StringIO(text, newline=""), delimiter=separator, skipinitialspace=True, strict=True
    )
    number = 1
    try:
        for cells in reader:
            yield number, [clean_cell(cell) for cell in cells]
            number = reader.line_num + 1
    except csv.Error as error:
        raise UnmatchedQuotes(number, str(error)) from None


def read_pasted(text: str) -> list[PastedRow]:
    """Return the non-empty rows of text that was typed, or pasted from Excel or Word.

    Cells end at tabs, and empty ones keep their place. Only the caller knows what a comma means.
    """
    text = clean_text(text)
    lines = text.split("\n")
    try:
        rows = list(split_rows(text, "\t"))
    except UnmatchedQuotes:  # not from a spreadsheet, so the quotes are part of the text
        rows = list(enumerate(([*map(clean_cell, line.split("\t"))] for line in lines), 1))
    return [
        PastedRow(number, cells, _indent(lines[number - 1]), " ".join(filter(None, cells)))
        for number, cells in rows
        if any(cells)
    ]


def strip_list_marker(text: str) -> str:
    """Remove a leading bullet or list number: 1. 2、 (3) ④ 五、 •."""
    marker = _LIST_MARKER.match(text)
    return text[marker.end() :].lstrip() if marker else text


def split_list(text: str) -> list[str]:
    """Split a list in one field or cell. A separator inside brackets belongs to its item.

    Text with a line break has one item to a line, unless a line ends with a comma.
    """
    text = clean_text(text)
    if "\n" in text and not _WRAPPED_LINE.search(text):
        return [item for line in _LINE_SEPARATOR.split(text) if (item := line.strip())]
    # Blank out bracketed text at equal length, so that positions still apply to ``text``.
    masked = re.sub(r"[(（〖][^()（）〖〗\n]*[)）〗]", lambda note: "_" * len(note[0]), text)
    ends = [separator.start() for separator in _LIST_SEPARATOR.finditer(masked)]
    spans = zip([-1, *ends], [*ends, len(text)], strict=True)
    return [item for start, end in spans if (item := text[start + 1 : end].strip())]


def join_list(items: Sequence[str], separator: str = "、") -> str:
    """Join items for ``split_list``: in one line, or one to a line if that would cut an item."""
    line = separator.join(items)
    return line if split_list(line) == list(items) else "".join(f"{item}\n" for item in items)


def _indent(line: str) -> int:
    blanks = line[: len(line) - len(line.lstrip())]
    return sum(_INDENT_WIDTHS.get(blank, 1) for blank in blanks)
