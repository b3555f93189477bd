"""Reading CSV as offices save it: any usual encoding, any usual separator."""

import codecs
import csv
import io
import re
from collections import Counter
from collections.abc import Iterator

from shared.cells import UnmatchedQuotes, split_rows
from shared.tables.sheets import Line, No, Sheet, check_length, check_width

_SEPARATORS = ",;\t|"
_BEGINNING = 50_000
# Not \a, \b, \v, \x1a, \x1e or \x1f: Word, input methods and DOS leave those in ordinary text.
_BINARY = re.compile("[\x00-\x06\x0e-\x19\x1b-\x1d]")


def read_csv(data: bytes, no: No) -> list[Sheet]:
    """The one sheet a text file is. Raises what ``no`` makes of a reason, and TableTooLarge."""
    text = _decoded(data, no)
    if _BINARY.search(text):
        raise no("含有非文本内容", "it holds bytes that are no text")
    first, _, rest = text.partition("\n")
    if first.lower().startswith("sep=") and len(first.strip()) <= 5:
        separator, text = first[4:5].strip("\r") or ",", rest  # Excel's own first line, not shown
    else:
        separator = _separator(text)
    lines: list[Line] = []
    for number, cells in enumerate(_split(text, separator, no), 1):
        if any(cells):
            check_width(len(cells))
            check_length(len(lines))
            lines.append(Line(number, cells))
    return [Sheet("", lines)]


def _decoded(data: bytes, no: No) -> str:
    """UTF-8, UTF-16 with its mark, or GB18030: never two that would both do.

    Western code pages look like GB18030 with rare characters whose second byte is a letter; where
    those prevail, nobody can know.
    """
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        text = data.decode("utf-16", "replace")
    else:
        text = data.decode("utf-8-sig", "replace")
        wrong = text.count("\ufffd")
        right = sum(letter > "\x7f" for letter in text) - wrong
        if wrong > right:
            text = data.decode("gb18030", "replace")
            pairs = [letter.encode("gb18030") for letter in text if letter > "\x7f"]
            if 2 * sum(pair[-1] < 0x80 for pair in pairs) > len(pairs):
                raise no(
                    "编码不明，请另存为“CSV UTF-8”",
                    "its encoding is unclear, please save it as “CSV UTF-8”",
                )
    if "\ufffd" in text:
        line = text.count("\n", 0, text.index("\ufffd")) + 1
        raise no(
            f"第 {line} 行的编码有误，请另存为“CSV UTF-8”",
            f"the encoding of line {line} is broken, please save it as “CSV UTF-8”",
        )
    return text


def _separator(text: str) -> str:
    """What parts most cells in lines of one length: titles and notes have others."""

    def parted(separator: str) -> int:
        widths: Counter[int] = Counter()
        try:
            for line in csv.reader(io.StringIO(text[:_BEGINNING], newline=""), delimiter=separator):
                widths[len(line)] += 1
        except csv.Error:
            pass  # said when all of it is read
        return max((count * (width - 1) for width, count in widths.items()), default=0)

    return max(_SEPARATORS, key=parted)


def _split(text: str, separator: str, no: No) -> Iterator[list[str]]:
    try:
        yield from (cells for _, cells in split_rows(text, separator))
    except UnmatchedQuotes as error:
        raise no(
            f"第 {error.line} 行起引号不成对",
            f"from line {error.line} on its quotes do not match ({error})",
        ) from None
