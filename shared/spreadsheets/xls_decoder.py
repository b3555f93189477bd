"""Decode one .xls workbook with xlrd in a confined process; xls.py runs this file.

Arguments: the most lines per sheet, the most characters and the first sheet. Reads the file from
stdin and writes a ``DecodedBook`` to stdout as JSON. xlrd trusts the sizes and sector chains that a
file declares, so a small damaged file can make it loop or exhaust the memory.
"""

import codecs
import io
import json
import resource
import signal
import sys
from typing import Any, TypedDict

MAX_MEMORY_BYTES = 400 * 1024 * 1024
MAX_CPU_SECONDS = 10
MAX_SECONDS = 60
EXIT_DAMAGED = 3
EXIT_ENCRYPTED = 4
EXIT_TOO_LONG = 5
EXIT_TOO_LARGE = 6
_BIFF8 = 80  # Excel 97 and later; earlier versions do not store text as Unicode
_NO_FILL = 64
_CONTINUE = 0x3C  # the record that holds the text of a comment or a text box

StruckCell = tuple[int, int, list[tuple[str, bool]]]
"""A row, a column and each run with whether it is struck. A wholly struck cell needs no runs."""


class DecodedSheet(TypedDict):
    """A sheet. Rows and columns count from 0, and a merged range excludes its ends."""

    name: str
    hidden: bool
    cells: list[tuple[int, int, str | float, int]]  # row, column, value, style
    merged: list[tuple[int, int, int, int]]  # top, end row, left, end column
    hidden_rows: list[int]
    hidden_columns: list[int]
    struck: list[StruckCell]
    comments: list[tuple[int, int, str]]  # row, column, text
    text_boxes: list[str]


class DecodedBook(TypedDict):
    is_1904: bool
    formats: list[tuple[int, str | None]]  # by style: the format's number, and its own code
    colours: list[tuple[int, int]]  # by style: the palette indexes of its fill and its font
    sheets: list[DecodedSheet]
    sheet_count: int


class _TextCollector:
    """A replacement for xlrd's reading of comments, which refuses a file over any oddity in them.

    A sheet lists each drawn object and then its text. A later record ties a comment's object to its
    cell, so the objects that remain are text boxes.
    """

    def __init__(self, book: Any) -> None:
        self.comments: list[tuple[int, int, str]] = []
        self.texts_by_object: dict[bytes, str] = {}
        self._book = book
        self._object_id = b""

    def read_object(self, record: bytes) -> None:
        self._object_id = record[6:8]

    def read_text(self, _record: bytes) -> None:
        _, _, data = self._book.get_record_parts_conditional(_CONTINUE)
        if data:
            encoding = "utf_16_le" if data[0] else "latin_1"
            self.texts_by_object[self._object_id] = data[1:].decode(encoding, "ignore")

    def read_comment(self, record: bytes, _texts: object) -> None:
        row = int.from_bytes(record[0:2], "little")
        column = int.from_bytes(record[2:4], "little")
        self.comments.append((row, column, self.texts_by_object.pop(record[6:8], "")))


class _Collector:
    """A replacement for xlrd's cell storage, which keeps no empty cells and stops at the limits."""

    def __init__(self, xlrd: Any, max_lines: int, max_characters: int) -> None:
        self._xlrd = xlrd
        self._max_lines = max_lines
        self._characters_left = max_characters
        self._cells: list[tuple[int, int, str | float, int]] = []
        self._rows: set[int] = set()

    def put(self, row: int, column: int, kind: int | None, value: Any, style: int) -> None:
        if kind is not None:  # not a number
            if kind == self._xlrd.XL_CELL_BOOLEAN:
                value = "true" if value else "false"
            elif kind == self._xlrd.XL_CELL_ERROR:
                value = self._xlrd.error_text_from_code.get(value, "#N/A")
            self._characters_left -= len(value)
            if self._characters_left < 0:
                sys.exit(EXIT_TOO_LARGE)
            if not value.strip():
                return
        self._rows.add(row)
        if len(self._rows) > self._max_lines:
            sys.exit(EXIT_TOO_LONG)
        self._cells.append((row, column, value, style))

    def read_sheets(self, book: Any, first: int) -> list[DecodedSheet]:
        """Read the sheets from ``first`` on. From 0, stop once their lines add up to too many."""
        sheets = []
        lines = 0
        for index, name in enumerate(book.sheet_names()[first:], first):
            sheets.append(self._read_sheet(book, index, name))
            lines += len(self._rows)
            if first == 0 and lines > self._max_lines:
                break
        return sheets

    def _read_sheet(self, book: Any, index: int, name: str) -> DecodedSheet:
        self._cells = []
        self._rows = set()
        decoded = DecodedSheet(
            name=name,
            hidden=True,
            cells=self._cells,
            merged=[],
            hidden_rows=[],
            hidden_columns=[],
            struck=[],
            comments=[],
            text_boxes=[],
        )
        if book._sheet_visibility[index] == 0:
            texts = _TextCollector(book)
            self._xlrd.sheet.Sheet.handle_obj = texts.read_object
            self._xlrd.sheet.Sheet.handle_txo = texts.read_text
            self._xlrd.sheet.Sheet.handle_note = texts.read_comment
            sheet = book.sheet_by_index(index)
            decoded["comments"] = texts.comments
            decoded["text_boxes"] = list(texts.texts_by_object.values())
            decoded["hidden"] = False
            decoded["merged"] = sheet.merged_cells
            decoded["hidden_rows"] = [at for at, row in sheet.rowinfo_map.items() if row.hidden]
            decoded["hidden_columns"] = [at for at, col in sheet.colinfo_map.items() if col.hidden]
            decoded["struck"] = self._list_struck(book, sheet)
            book.unload_sheet(index)
        return decoded

    def _list_struck(self, book: Any, sheet: Any) -> list[StruckCell]:
        """List the cells whose own font, or that of a run of their text, is struck through."""
        fonts = {at for at, font in enumerate(book.font_list) if font.struck_out}
        styles = {at for at, style in enumerate(book.xf_list) if style.font_index in fonts}
        if not fonts:
            return []
        struck: list[StruckCell] = []
        for row, column, value, style in self._cells:
            changes = sheet.rich_text_runlist_map.get((row, column), ())
            strikes = {0: style in styles} | {start: font in fonts for start, font in changes}
            if changes and isinstance(value, str) and any(strikes.values()):
                struck.append((row, column, _split_runs(value, strikes)))
            elif style in styles:
                struck.append((row, column, []))
        return struck


def _split_runs(text: str, strikes: dict[int, bool]) -> list[tuple[str, bool]]:
    """Cut a text where its font changes. The positions count UTF-16 units, of which 𠮷 has two."""
    data = text.encode("utf_16_le", "ignore")
    starts = sorted(strikes)
    return [
        (data[2 * start : 2 * end].decode("utf_16_le", "ignore"), strikes[start])
        for start, end in zip(starts, [*starts[1:], len(data)], strict=True)
    ]


def _decode(xlrd: Any, data: bytes, collector: _Collector, first_sheet: int) -> DecodedBook:
    xlrd.sheet.Sheet.put_cell_ragged = collector.put
    # Names, links and drawings are not needed, so their records are not parsed.
    xlrd.book.Book.handle_name = lambda *_: None
    for record in ("hlink", "quicktip", "msodrawingetc"):
        setattr(xlrd.sheet.Sheet, f"handle_{record}", lambda *_: None)
    book = xlrd.open_workbook(
        file_contents=data,
        logfile=io.StringIO(),
        encoding_override="latin_1",
        formatting_info=True,
        on_demand=True,
        ragged_rows=True,
        ignore_workbook_corruption=True,  # some exporters use a sector twice, which Excel accepts
    )
    if book.biff_version < _BIFF8:
        sys.exit(EXIT_DAMAGED)
    own_codes = {entry.format_key: entry.format_str for entry in book.format_list}
    font_colours = {at: font.colour_index for at, font in enumerate(book.font_list)}
    colours = [
        (_find_fill(style.background), font_colours.get(style.font_index, 0))
        for style in book.xf_list
    ]
    return {
        "colours": colours,
        "is_1904": bool(book.datemode),
        "formats": [(style.format_key, own_codes.get(style.format_key)) for style in book.xf_list],
        "sheets": collector.read_sheets(book, first_sheet),
        "sheet_count": book.nsheets,
    }


def _find_fill(background: Any) -> int:
    return int(background.pattern_colour_index) if background.fill_pattern else _NO_FILL


def _confine() -> None:
    """Limit memory and time, and forbid opening files and sockets."""
    limits = {resource.RLIMIT_CPU: MAX_CPU_SECONDS, resource.RLIMIT_CORE: 0}
    if sys.platform == "linux":  # other systems do not count mapped memory
        limits[resource.RLIMIT_DATA] = MAX_MEMORY_BYTES
    for kind, limit in {**limits, resource.RLIMIT_NOFILE: 0}.items():
        resource.setrlimit(kind, (limit, limit))
    signal.alarm(MAX_SECONDS)


def main() -> None:
    import xlrd

    for encoding in ("utf_16_le", "latin_1", "ascii"):  # nothing can be imported once confined
        codecs.lookup(encoding)
    max_lines, max_characters, first_sheet = map(int, sys.argv[1:])
    data = sys.stdin.buffer.read()
    collector = _Collector(xlrd, max_lines, max_characters)
    _confine()
    try:
        book = _decode(xlrd, data, collector, first_sheet)
        output = json.dumps(book, ensure_ascii=False).encode()
    except Exception as error:  # xlrd raises errors of every kind, MemoryError among them
        sys.exit(EXIT_ENCRYPTED if "is encrypted" in str(error) else EXIT_DAMAGED)
    sys.stdout.buffer.write(output)


if __name__ == "__main__":
    main()
