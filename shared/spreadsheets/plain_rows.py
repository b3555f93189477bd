"""Find the cells of an XLSX worksheet without an XML parser, if its rows have the plainest form.

A long list of texts, numbers and dates is usually saved in this form. Anything else, such as a
formula, an inline text, a hidden row or a comment, leaves the whole sheet to the XML parser.
"""

import re
import time
from collections.abc import Iterator
from typing import NamedTuple

_START = b"<sheetData>"
_END = b"</sheetData>"
_ROW_END = b"</row>"
_CHUNK = 1 << 16
_MAX_CHUNK = 1 << 18  # bounds the memory for matching
# <c r="B2" s="1" t="s"><v>7</v></c> is cell B2, with style 1 and shared string 7.
_CELL = (
    r'<c r="([A-Z]{1,3})([0-9]{1,7})"(?: s="([0-9]{1,9})")?(?: t="([sn])")?'
    r"(?:/>|><v>([-+.0-9Ee]{1,40})</v></c>)"
)
_ROW_ATTRIBUTE = r' (?!hidden="[1t]|r=)[A-Za-z][\w:]{0,30}="[\w:. ]{0,40}"'
_PLAIN_CELL = re.sub(r"\((?!\?)", "(?:", _CELL)  # without groups
_ROW = rf'<row r="[0-9]{{1,7}}"(?:{_ROW_ATTRIBUTE})*(?:/>|>(?:{_PLAIN_CELL})*</row>)'
_ROWS = re.compile(f"(?:{_ROW})*".encode())
_CELLS = re.compile(_CELL)

PlainCell = tuple[str, str, str, str, str]
"""The column's letters, the row's number, the style, the type and the value; "" where absent."""


class PlainRows(NamedTuple):
    """The positions in a worksheet between which it has only plain rows."""

    part: bytes
    start: int
    end: int

    def surroundings(self) -> bytes:
        """Return the worksheet without its rows."""
        return self.part[: self.start] + self.part[self.end :]

    def cells(self) -> Iterator[PlainCell]:
        for start, end in self.chunks():
            yield from _CELLS.findall(self.part[start:end].decode("ascii"))

    def chunks(self) -> Iterator[tuple[int, int]]:
        start = self.start
        while start < self.end:
            last = self.part.find(_ROW_END, start + _CHUNK, self.end)
            end = self.end if last < 0 else last + len(_ROW_END)
            yield start, end
            start = end
            time.sleep(0)  # yield to a worker's other green threads


def find_plain_rows(part: bytes) -> PlainRows | None:
    opening = part.find(_START)
    end = part.find(_END, opening + 1)
    if opening < 0 or end < 0:
        return None
    if part.find(b"<!", 0, opening) >= 0 or part.find(b"<?", 4, opening) >= 0:
        return None  # the tag may be part of a comment or an instruction
    rows = PlainRows(part, opening + len(_START), end)
    for first, last in rows.chunks():
        if last - first > _MAX_CHUNK or not _ROWS.fullmatch(part, first, last):
            return None
    return rows
