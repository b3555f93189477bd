"""Read the cells of one XLSX worksheet, and the strings that the worksheets share.

<c r="B2" s="1" t="s"><v>7</v></c> is cell B2 with style 1. Its type "s" makes the value an index
into the shared strings; "n" or none is a number, "b" a boolean and "d" an ISO date. The element "f"
is a formula, "si" a shared string, "t" a run of text, and "rPh" a phonetic guide, which is skipped.
"""

import re
from collections.abc import Mapping
from typing import NamedTuple

from shared.parsing.cells import UNCALCULATED, clean_cell
from shared.spreadsheets.colours import name_font_colour
from shared.spreadsheets.columns import column_index
from shared.spreadsheets.grid import Grid
from shared.spreadsheets.number_formats import NumberFormats
from shared.spreadsheets.sheets import Merge
from shared.spreadsheets.visible_text import STRUCK, Run, VisibleText, read_runs
from shared.spreadsheets.xml_reader import Attributes, XmlReader, is_true, local_name

_MAX_KNOWN = 100_000
_ESCAPE = re.compile(r"_x([0-9A-Fa-f]{4})_")
_RANGE = re.compile(r"([A-Z]{1,3})(\d{1,7}):([A-Z]{1,3})(\d{1,7})")
_PAGE_MARGIN = re.compile("(?:odd|even|first)(?:Header|Footer)")
# A code in a page header: a font, a size, a colour, or a letter such as &C (centre) and &P (page).
_MARGIN_CODE = re.compile(r'&(?:"[^"]*"|\d+|K[0-9A-Fa-f+-]{6}|[A-Z])')

_FONT_TAGS = ("rPr", "strike", "color")

_CellKey = tuple[str | None, str | None, str]  # type, style and value


class _Look(NamedTuple):
    """The reading of a cell that has a strike, and the cell's colour."""

    visible: VisibleText | None
    colour: str


class _RichText:
    """A text in which some runs have a font of their own (<rPr>). The others have the cell's."""

    __slots__ = ("_strikes", "colour", "texts")

    def __init__(self, texts: list[str]) -> None:
        self.texts = texts  # the reader appends each run's text, after its font
        self.colour = ""
        self._strikes: dict[int, bool] = {}  # by run

    def add_property(self, tag: str, attributes: Attributes) -> None:
        """Add the next run's <rPr>, <strike/> or <color/>."""
        if tag.endswith("color"):
            self.colour = self.colour or name_font_colour(attributes)
        else:
            self._strikes[len(self.texts)] = tag.endswith("strike") and is_switched_on(attributes)

    def read(self, *, is_cell_struck: bool) -> VisibleText | None:
        """Return the text as it is seen, or None if no run is struck."""
        runs = [
            Run(text, STRUCK if self._strikes.get(index, is_cell_struck) else "")
            for index, text in enumerate(self.texts)
        ]
        return read_runs(runs) if any(run.label for run in runs) else None


class SharedStrings(XmlReader):
    """The workbook's list of texts, which is parsed only as far as cells refer to it."""

    def __init__(self, part: bytes) -> None:
        super().__init__()
        self._steps = self.read_in_steps(part)
        self.rich_texts: dict[int, _RichText] = {}  # by index
        self._strings: list[str] = []
        self._runs: list[str] = []
        self._is_phonetic = False

    def get(self, index: int) -> str:
        # Each step parses another piece and yields None. True means that the list has ended.
        while index >= len(self._strings) and next(self._steps, True) is None:
            pass
        return self._strings[index]

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1
        self.texts.clear()
        if tag.endswith("rPh"):
            self._is_phonetic = True
        elif tag.endswith(_FONT_TAGS):
            index = len(self._strings)
            if index not in self.rich_texts:
                self.rich_texts[index] = _RichText(self._runs)
            self.rich_texts[index].add_property(tag, attributes)

    def end(self, tag: str) -> None:
        self.depth -= 1
        name = local_name(tag) if ":" in tag else tag
        if name == "t" and not self._is_phonetic:
            self._runs.append("".join(self.texts))
        elif name == "si":
            self._strings.append(_clean("".join(self._runs)))
            self._runs = []
        elif name == "rPh":
            self._is_phonetic = False
        self.texts.clear()


class WorkbookContext(NamedTuple):
    """The parts of a workbook that give its cells their meaning."""

    strings: SharedStrings
    format_codes: list[str]  # by style
    formats: NumberFormats
    awaits_calculation: bool  # the workbook asks to be recalculated when it is opened
    struck_styles: frozenset[str]
    style_colours: Mapping[str | None, str]


class SheetReader(XmlReader):
    """A reader of one worksheet. Its handlers run twice for each cell, so they avoid calls."""

    def __init__(self, grid: Grid, context: WorkbookContext) -> None:
        super().__init__()
        self._grid = grid
        self._context = context
        self._number = 0
        self._column = -1
        self._cell: Attributes = {}
        self._value = ""
        self._runs: list[str] = []
        self._is_formula = self._is_phonetic = self._has_results = False
        self._zero_results: list[tuple[int, int]] = []
        self._known: dict[_CellKey, str] = {}  # holds each text once
        self._looks: dict[_CellKey, _Look] = {}  # of those that are not plain
        self._inline: _RichText | None = None

    def fill(self, part: bytes) -> None:
        """Put the part's cells into the grid."""
        self.read(part)
        if self._context.awaits_calculation and not self._has_results:
            for place in self._zero_results:  # some programs store 0 for every formula
                self._grid.put(*place, UNCALCULATED)

    def _record_look(self, number: int, column: int, look: _Look) -> None:
        if look.visible:
            self._grid.annotate(number, column, look.visible)
        if look.colour:
            self._grid.set_colour(number, column, look.colour)

    def _learn(self, key: _CellKey) -> str:
        if len(self._known) > _MAX_KNOWN:
            self._known.clear()
            self._looks.clear()
        text = self._to_text(*key)
        kind, style, value = key
        rich = self._context.strings.rich_texts.get(int(value)) if kind == "s" and text else None
        if look := self._find_look(text, style, rich):
            self._looks[key] = look
            text = look.visible.text if look.visible else text
        self._known[key] = text
        return text

    def _find_look(self, text: str, style: str | None, rich: _RichText | None) -> _Look | None:
        """Return the look of a cell with this whole text, or None if the cell is plain."""
        is_struck = style in self._context.struck_styles
        colour = self._context.style_colours.get(style, "") + (rich.colour if rich else "")
        if rich and (visible := rich.read(is_cell_struck=is_struck)):
            return _Look(visible._replace(text=_clean(visible.text)), colour)
        if is_struck:
            return _Look(VisibleText(text, is_struck=True), colour)
        return _Look(None, colour) if colour else None

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1
        if ":" in tag:
            tag = local_name(tag)
        if tag == "c":
            self._cell = attributes
            self._value = ""
            self._is_formula = False
            self._inline = None
        elif tag == "v" or tag == "t":
            self.texts.clear()
        elif tag == "f":
            self._is_formula = True
        elif tag == "rPh":
            self._is_phonetic = True
        else:
            self._read_structure(tag, attributes)

    def end(self, tag: str) -> None:
        self.depth -= 1
        if ":" in tag:
            tag = local_name(tag)
        if tag == "v":
            self._value = "".join(self.texts)
            self.texts.clear()
        elif tag == "c":
            self._end_cell()
        elif tag == "t" and not self._is_phonetic:
            self._runs.append("".join(self.texts))
            self.texts.clear()
        elif tag == "rPh":
            self._is_phonetic = False
        elif self.depth == 2 and _PAGE_MARGIN.fullmatch(tag):
            self._grid.add_floating_text(_MARGIN_CODE.sub(" ", "".join(self.texts)))

    def _read_structure(self, tag: str, attributes: Attributes) -> None:
        if tag == "row":
            self._number = int(attributes.get("r") or self._number + 1)
            self._column = -1
            if is_true(attributes.get("hidden")):
                self._grid.hidden_rows.add(self._number)
        elif tag in _FONT_TAGS:
            self._inline = self._inline or _RichText(self._runs)
            self._inline.add_property(tag, attributes)
        elif _PAGE_MARGIN.fullmatch(tag):
            self.texts.clear()
        elif tag == "col" and is_true(attributes.get("hidden")):
            self._grid.hide_columns(int(attributes["min"]) - 1, int(attributes["max"]) - 1)
        elif tag == "mergeCell" and (match := _RANGE.fullmatch(attributes.get("ref", ""))):
            left = column_index(match[1])
            right = column_index(match[3])
            self._grid.merge(Merge(int(match[2]), left, int(match[4]), right))

    def _end_cell(self) -> None:
        cell = self._cell
        value = self._value
        if reference := cell.get("r"):
            letters = reference.rstrip("0123456789")
            self._number = int(reference[len(letters) :])
            self._column = column_index(letters)
        else:
            self._column += 1
        kind = cell.get("t")
        if self._runs:
            kind = "str"
            value = "".join(self._runs)
            self._runs = []
        if self._is_formula:
            self._note_formula(kind, value)
        if value and self._inline:
            self._put_rich_text(_clean(value), cell.get("s"))
        elif value:
            key = (kind, cell.get("s"), value)
            self._grid.put(self._number, self._column, self._known.get(key) or self._learn(key))
            if self._looks and key in self._looks:
                self._record_look(self._number, self._column, self._looks[key])

    def _put_rich_text(self, text: str, style: str | None) -> None:
        look = self._find_look(text, style, self._inline) or _Look(None, "")
        self._grid.put(self._number, self._column, look.visible.text if look.visible else text)
        self._record_look(self._number, self._column, look)

    def _note_formula(self, kind: str | None, value: str) -> None:
        if value == "0":
            self._zero_results.append((self._number, self._column))
        elif value:
            self._has_results = True
        elif kind not in ("str", "inlineStr"):  # a text result may be empty
            self._grid.put(self._number, self._column, UNCALCULATED)

    def _to_text(self, kind: str | None, style: str | None, value: str) -> str:
        context = self._context
        if kind == "s":
            return context.strings.get(int(value)) if value.strip() else ""
        if kind == "b":
            return "false" if value.strip() in ("0", "false") else "true"
        if kind not in (None, "n", "d"):
            return _clean(value)
        index = int(style or 0)
        code = context.format_codes[index] if 0 <= index < len(context.format_codes) else ""
        if kind == "d":
            return context.formats.moment_text(_clean(value), code)
        try:
            number = float(value)
        except ValueError:
            return _clean(value)
        return context.formats.number_text(number, code)


def is_switched_on(attributes: Attributes) -> bool:
    """Read a font's property: <strike/> is on, and <strike val="0"/> is off."""
    return is_true(attributes.get("val", "1"))


def _clean(text: str) -> str:
    if "_x" in text:
        text = _ESCAPE.sub(lambda escape: chr(int(escape[1], 16)), text)
        text = text.encode("utf-16", "surrogatepass").decode("utf-16", "ignore")  # joins pairs
    return clean_cell(text)
