"""Read CSV files, detecting the separator."""

import csv
import io
import re
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress

from shared.parsing.cells import UnmatchedQuotes, split_rows
from shared.spreadsheets.sheets import (
    ErrorFactory,
    Line,
    Sheet,
    check_area,
    check_length,
    check_width,
    max_lines,
)

_SEPARATORS = ",;\t|"
_SAMPLE_LENGTH = 50_000
_WORD = re.compile(r"\w")
# Not \a, \b, \v, \x1a, \x1e or \x1f: Word, input methods and DOS leave those in ordinary text.
_BINARY = re.compile("[\x00-\x06\x0e-\x19\x1b-\x1d]")


def read_csv(text: str, make_error: ErrorFactory, max_rows: int) -> list[Sheet]:
    """Read a CSV file as one sheet. Raises NotATable (built by ``make_error``), TableTooLarge."""
    first, _, rest = text.partition("\n")
    if first.lower().startswith("sep=") and len(first.strip()) <= 5:
        # Excel's separator hint: a first line such as "sep=;".
        separator = first[4:5].strip("\r") or ","
        text = rest
    else:
        separator = detect_separator(text)
    _refuse_control_character(text, separator, make_error)
    _refuse_long_text(text, separator, max_rows)
    lines: list[Line] = []
    texts: dict[str, str] = {}  # a register repeats its names and dates: hold each text once
    for number, cells in enumerate(_split(text, separator, make_error), 1):
        if any(cells):
            check_width(len(cells))
            check_length(len(lines), max_rows)
            lines.append(Line(number, [texts.setdefault(cell, cell) for cell in cells]))
    check_area(len(lines), max((len(line.cells) for line in lines), default=0))
    return [Sheet("", lines)]


def _refuse_control_character(text: str, separator: str, make_error: ErrorFactory) -> None:
    """Raise NotATable with the row as Excel numbers it, in which a cell may have several lines."""
    match = _BINARY.search(text)
    if match is None:
        return
    before = io.StringIO(text[: match.end()], newline="")
    rows = csv.reader(before, delimiter=separator, skipinitialspace=True)
    try:
        number = sum(1 for _ in rows)
    except csv.Error:
        number = rows.line_num
    raise make_error(
        f"第 {number} 行含有控制字符等非文本内容，请重新输入这一行",
        f"row {number} contains a control character or other binary data; type that row again",
    )


def _refuse_long_text(text: str, separator: str, max_rows: int) -> None:
    """Raise TableTooLarge before any cell is cleaned, if too many rows have a letter or digit."""
    if text.count("\n") <= max_lines(max_rows):
        return
    rows = csv.reader(io.StringIO(text, newline=""), delimiter=separator, skipinitialspace=True)
    with suppress(csv.Error):  # reported when the whole file is parsed
        for count, _ in enumerate(filter(_WORD.search, map("".join, rows))):
            check_length(count, max_rows)


def detect_separator(text: str) -> str:
    """Choose the separator that yields the most cells in rows of equal width."""

    def score(separator: str) -> int:
        widths: Counter[int] = Counter()
        try:
            for line in csv.reader(
                io.StringIO(text[:_SAMPLE_LENGTH], newline=""), delimiter=separator
            ):
                widths[len(line)] += 1
        except csv.Error:
            pass  # reported when the whole file is parsed
        return max((count * (width - 1) for width, count in widths.items()), default=0)

    return max(_SEPARATORS, key=score)


def _split(text: str, separator: str, make_error: ErrorFactory) -> Iterator[list[str]]:
    try:
        yield from (cells for _, cells in split_rows(text, separator))
    except UnmatchedQuotes as error:
        raise make_error(
            f"从第 {error.line} 行起有引号不成对",
            f"there is an unmatched quote from line {error.line}",
        ) from None
