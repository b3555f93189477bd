"""Read XLSX workbooks: find their sheets, shared strings and number formats."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import islice

from shared.spreadsheets.colours import name_look
from shared.spreadsheets.grid import Grid, Usage
from shared.spreadsheets.number_formats import BUILT_IN_FORMATS, NumberFormats
from shared.spreadsheets.package import Package
from shared.spreadsheets.sheets import (
    MAX_SHEETS,
    Sheet,
    check_length,
    export_mark,
    max_lines,
)
from shared.spreadsheets.side_texts import add_worksheet_texts
from shared.spreadsheets.worksheet import (
    SharedStrings,
    SheetReader,
    WorkbookContext,
    is_switched_on,
)
from shared.spreadsheets.xml_reader import Attributes, XmlReader, is_true, local_name

_ROW_END = re.compile(rb"</row>")
# In UTF-8, the common Chinese characters start with a byte from E4 to E9.
_VALUE = re.compile(rb"<v>([-.\w]+)</v>|<t[^<>]{0,30}>[0-9A-Za-z\xe4-\xe9]")
_STRING_WITHOUT_WORD = re.compile(rb"<si(?!><t[^<>]{0,30}>[0-9A-Za-z\xe4-\xe9])")


class _Index(XmlReader):
    """The sheets, settings and number formats that the workbook's small parts declare."""

    def __init__(self) -> None:
        super().__init__()
        self.sheets: list[Attributes] = []
        self.targets: dict[str, str] = {}
        self.codes = dict(BUILT_IN_FORMATS)
        self.format_ids: list[int] = []
        self.is_1904 = self.awaits_calculation = False
        self._font_ids: list[str] = []  # by style
        self._last_font = -1
        self._struck_fonts: set[str] = set()
        self._font_colours: dict[str, Attributes] = {}
        self._last_fill = -1
        self._fill_colours: dict[str, Attributes] = {}
        self.style_colours: dict[str | None, str] = {}  # without the styles of black on white
        self._section = ""

    @property
    def struck_styles(self) -> frozenset[str]:
        styles = enumerate(self._font_ids)
        return frozenset(str(style) for style, font in styles if font in self._struck_fonts)

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1
        name = local_name(tag)
        if self.depth == 2:
            self._section = name
        match self._section, name:
            case "sheets", "sheet" if len(self.sheets) <= MAX_SHEETS:
                self.sheets.append({local_name(key): text for key, text in attributes.items()})
            case _, "Relationship":
                self.targets[attributes["Id"]] = attributes["Target"]
            case "workbookPr", "workbookPr":
                self.is_1904 = is_true(attributes.get("date1904"))
            case "calcPr", "calcPr":
                self.awaits_calculation = is_true(attributes.get("fullCalcOnLoad"))
            case "numFmts", "numFmt" if attributes.get("formatCode"):
                self.codes[int(attributes["numFmtId"])] = attributes["formatCode"]
            case "fonts" | "fills" | "cellXfs", _:
                self._read_style(name, attributes)

    def _read_style(self, name: str, attributes: Attributes) -> None:
        match self._section, name:
            case "fonts", "font":
                self._last_font += 1
            case "fonts", "strike" if is_switched_on(attributes):
                self._struck_fonts.add(str(self._last_font))
            case "fonts", "color":
                self._font_colours[str(self._last_font)] = attributes
            case "fills", "fill":
                self._last_fill += 1
            case "fills", "fgColor":
                self._fill_colours[str(self._last_fill)] = attributes
            case "cellXfs", "xf":
                fill = self._fill_colours.get(attributes.get("fillId", ""), {})
                font = self._font_colours.get(attributes.get("fontId", ""), {})
                if colour := name_look(fill, font):
                    self.style_colours[str(len(self.format_ids))] = colour
                self._font_ids.append(attributes.get("fontId", ""))
                self.format_ids.append(int(attributes.get("numFmtId") or 0))


def read_workbook(data: bytes, max_rows: int) -> Iterator[Sheet]:
    """Read the sheets in turn. Raises TableTooLarge, and other errors if the file is damaged."""
    package = Package(data, "xl")
    index = _Index()
    index.read(package.read("workbook.xml"))
    index.read(package.read("_rels/workbook.xml.rels"))
    index.read(package.read("styles.xml", required=False))
    strings = package.read("sharedStrings.xml", required=False)
    parts = {
        at: package.read(index.targets[sheet["id"]])
        for at, sheet in enumerate(index.sheets)
        if sheet.get("state", "visible") == "visible"
    }
    for at in parts:
        _refuse_long_sheet(parts[at], strings, max_rows)
    codes = [index.codes.get(number, "") for number in index.format_ids]
    context = WorkbookContext(
        SharedStrings(strings),
        codes,
        NumberFormats(is_1904=index.is_1904),
        index.awaits_calculation,
        index.struck_styles,
        index.style_colours,
    )
    usage = Usage(max_rows)
    properties = package.read("../docProps/custom.xml", required=False)
    for at, sheet in enumerate(index.sheets):
        grid = Grid(usage)
        if at in parts:
            SheetReader(grid, context).fill(parts.pop(at))
            add_worksheet_texts(grid, package, index.targets[sheet["id"]])
            is_export = f'"{export_mark(sheet["name"])}"'.encode() in properties
            yield replace(grid.to_sheet(sheet["name"]), is_export=is_export)
        else:
            yield Sheet(sheet["name"], [], hidden=True)


def _refuse_long_sheet(part: bytes, strings: bytes, max_rows: int) -> None:
    """Raise TableTooLarge without parsing the sheet, if too many rows surely have content.

    This only saves time: the grid counts exactly. A declared dimension is not used, since it may be
    false and includes rows that are only formatted.
    """
    limit = max_lines(max_rows)
    if part.count(b"</row>") <= limit:
        return
    maybe_blank = set()  # the indexes of shared strings that may hold no text
    number = 0
    start = 0
    for match in islice(_STRING_WITHOUT_WORD.finditer(strings), limit):
        number += strings.count(b"<si", start, match.start())
        maybe_blank.add(b"%d" % number)
        start = match.start()
    if len(maybe_blank) == limit:
        return
    filled = start = 0
    for end in _ROW_END.finditer(part):
        for value in _VALUE.finditer(part, start, end.start()):
            if value[1] not in maybe_blank:
                filled += 1
                check_length(filled - 1, max_rows)
                break
        start = end.end()
