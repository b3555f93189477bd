"""Read the tables of a Word file (.docx) as one sheet, as if the document were pasted into Excel.

Each paragraph outside a table becomes a line of its own, so importers find a table's title and
notes as they do in a workbook. Tracked changes are read as accepted, and the text that one deleted
becomes a comment on its cell.

In Word's XML, ``p`` is a paragraph, ``r`` a run of its text, and ``tbl``, ``tr`` and ``tc`` a
table, row and cell.
"""

import time
from bisect import bisect_left
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any
from xml.parsers.expat import ExpatError

from docx.oxml import parse_xml
from docx.oxml.ns import qn

from shared.parsing.cells import clean_cell
from shared.spreadsheets.colours import name_look
from shared.spreadsheets.grid import Grid, Usage
from shared.spreadsheets.package import Package
from shared.spreadsheets.sheets import (
    MAX_COLUMNS,
    ErrorFactory,
    Merge,
    Sheet,
    too_large,
)
from shared.spreadsheets.side_texts import add_word_margins, read_word_comments
from shared.spreadsheets.visible_text import PHONETIC, PROMPT, Run, VisibleText, read_runs
from shared.spreadsheets.word_styles import WordStyles, is_on
from shared.spreadsheets.xml_reader import Attributes, XmlReader

Element = Any  # python-docx's XML elements, whose base class in lxml has no type annotations

_MAX_NODES = 600_000  # elements and attributes, of which python-docx holds all in memory
_MIN_COLUMN_WIDTH = 170  # in twentieths of a point: 3 mm
_PARAGRAPH = qn("w:p")
_TABLE = qn("w:tbl")
_ROW = qn("w:tr")
_CELL = qn("w:tc")
_TEXT = qn("w:t")
_SYMBOL = qn("w:sym")
_CHECK_BOX = qn("w:checkBox")
_DROP_DOWN = qn("w:ddList")
_PHONETIC_GUIDE = qn("w:rt")
_VALUE = qn("w:val")
_RUN = qn("w:r")
_CONTROL = qn("w:sdt")
_RUN_PROPERTIES = f"{qn('w:rPr')}/*"
_PARAGRAPH_STYLE = f"{qn('w:pPr')}/{qn('w:pStyle')}"
_SHOWS_PROMPT = f"{qn('w:sdtPr')}/{qn('w:showingPlcHdr')}"
# Deleted text, formatting, and the second copy of a text box that is kept for older programs.
_SKIPPED = {
    *map(qn, ("w:del", "w:moveFrom", "w:pPr", "w:rPr", "w:tcPr")),
    "{http://schemas.openxmlformats.org/markup-compatibility/2006}Fallback",
}
# A footnote may change a cell's meaning, so its mark stays in the cell for the user to see.
_CHARACTERS = {
    **dict.fromkeys(map(qn, ("w:p", "w:br", "w:cr")), "\n"),
    **dict.fromkeys(map(qn, ("w:tab", "w:ptab")), " "),
    **dict.fromkeys(map(qn, ("w:footnoteReference", "w:endnoteReference")), "[脚注]"),
    qn("w:noBreakHyphen"): "-",
}
# The ticks, crosses and empty boxes of Insert > Symbol, by font and the end of their code.
_SYMBOLS = {
    "Wingdings": {"FC": "√", "FE": "√", "FB": "×", "FD": "×", "A8": "□", "6F": "□"},
    "Wingdings 2": {"50": "√", "52": "√", "4F": "×", "51": "×", "A3": "□"},
    "Symbol": {"D6": "√", "B4": "×"},
}
_UNKNOWN_SYMBOL = "[符号]"
_DELETED = "[修订中删除]"
_ROW_DELETION = f"{qn('w:trPr')}/{qn('w:del')}"


@dataclass(slots=True)
class _Cell:
    """A cell with its first and last row in the table, and the range of Word's grid columns."""

    visible: VisibleText
    top: int
    bottom: int
    span: range
    element: Element


class _SizeCheck(XmlReader):
    """A pass over the XML that applies the limits before python-docx builds its tree."""

    def __init__(self) -> None:
        super().__init__()
        self._nodes = 0

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1
        self.texts.clear()
        self._nodes += 1 + len(attributes)
        if self._nodes > _MAX_NODES:
            raise too_large(
                zh="Word 文档太长，可把表格复制到 Excel",
                en="the Word document is too long; its table may fit if copied into Excel",
            )


def read_word(package: Package, make_error: ErrorFactory, max_rows: int) -> list[Sheet]:
    """Read a document as one sheet. Raises NotATable (from ``make_error``) and TableTooLarge."""
    body, styles = _open_document(package, make_error)
    blocks = list(_list_blocks(body))
    tables = [block for block in blocks if block.tag == _TABLE]
    if not tables:
        raise make_error(
            "这份 Word 文档中没有表格，图片中的表格无法读取",
            "it is a Word document without a table; a picture of a table cannot be read",
        )
    if any(map(_has_inner_table, tables)):
        raise make_error(
            "Word 表格的单元格中还套有表格，请把要导入的表格复制到 Excel",
            "a Word table has another table inside it; copy the table to import into Excel",
        )
    grid = Grid(Usage(max_rows))
    add_word_margins(grid, package)
    comments = read_word_comments(package)
    last_row = 0
    for block in blocks:
        if block.tag == _TABLE:
            last_row = _put_table(grid, block, last_row, comments, styles)
        else:
            last_row = _put_paragraph(grid, block, last_row, comments, styles)
    return [grid.to_sheet("")]


def _open_document(package: Package, make_error: ErrorFactory) -> tuple[Element, WordStyles]:
    """Parse the document's body and styles. Its pictures and other parts are never unpacked."""
    # Word for the web may call the part document2.xml.
    name = "document2.xml" if "word/document2.xml" in package.paths else "document.xml"
    try:
        xml = package.read(name)
        _SizeCheck().read(xml)
        document: Element = parse_xml(xml)
        return document.body, WordStyles(package.read("styles.xml", required=False))
    except (KeyError, ValueError, ExpatError, SyntaxError, AttributeError) as error:
        raise make_error(
            "Word 文档已损坏或格式特殊，请打开后另存为 .docx",
            "it is a Word document that is damaged or unusual; open it and save it as .docx",
        ) from error


def _find(parent: Element, *tags: str) -> Iterator[Element]:
    """Yield the outermost elements with these tags, also from inside content controls."""
    for child in parent:
        if child.tag in tags:
            yield child
        elif child.tag not in _SKIPPED:
            yield from _find(child, *tags)


def _list_blocks(parent: Element) -> Iterator[Element]:
    """Yield the paragraphs and tables in order, with those in text boxes and in frames."""
    for block in _find(parent, _PARAGRAPH, _TABLE):
        if block.tag == _PARAGRAPH:
            yield from _list_blocks(block)
            yield block
            continue
        cells = list(_find(block, _CELL))
        is_frame = len(cells) == 1  # a table of one cell only draws a border around its content
        yield from _list_blocks(cells[0]) if is_frame else [block]


def _has_inner_table(table: Element) -> bool:
    return next(_find(table, _TABLE), None) is not None


def _read_text(element: Element, styles: WordStyles) -> VisibleText:
    """Read a cell or a paragraph, either of which may itself stand in a content control."""
    labels = (_find_label(parent, styles) for parent in element.iterancestors(_RUN, _CONTROL))
    label = next(filter(None, labels), "")
    return read_runs(list(_list_runs(element, label, styles, with_paragraphs=element.tag == _CELL)))


def _list_runs(
    parent: Element, label: str, styles: WordStyles, *, with_paragraphs: bool
) -> Iterator[Run]:
    """Yield the text in an element. ``with_paragraphs`` is for a cell, which holds several.

    python-docx's own ``text`` would leave out tracked insertions, content controls and symbols.
    """
    for child in parent:
        tag = child.tag
        if tag in _SKIPPED or (tag == _PARAGRAPH and not with_paragraphs):
            continue
        if tag == _TEXT:
            yield Run(child.text or "", label)
        elif tag == _SYMBOL:
            symbols = _SYMBOLS.get(child.get(qn("w:font")), {})
            code = child.get(qn("w:char"), "")[-2:].upper()
            yield Run(symbols.get(code, _UNKNOWN_SYMBOL), label)
        elif tag in (_CHECK_BOX, _DROP_DOWN):
            yield Run(_read_form_field(child), label)
        else:
            if tag in _CHARACTERS:
                yield Run(_CHARACTERS[tag], label)
            inner_label = label or _find_label(child, styles)
            yield from _list_runs(child, inner_label, styles, with_paragraphs=with_paragraphs)


def _find_label(element: Element, styles: WordStyles) -> str:
    """Return the reason why an element's text is no part of a value, or ""."""
    if element.tag == _RUN:
        properties = {
            setting.tag.rpartition("}")[2]: setting.get(_VALUE)
            for setting in element.iterfind(_RUN_PROPERTIES)
        }
        paragraph = next(element.iterancestors(_PARAGRAPH), element)
        style = paragraph.find(_PARAGRAPH_STYLE)
        return styles.find_label(properties, "" if style is None else style.get(_VALUE, ""))
    if element.tag == _CONTROL:
        return PROMPT if any(map(_is_on, element.iterfind(_SHOWS_PROMPT))) else ""
    return PHONETIC if element.tag == _PHONETIC_GUIDE else ""


def _is_on(setting: Element) -> bool:
    return is_on(setting.get(_VALUE))


def _read_form_field(field: Element) -> str:
    """Return what a check box or a drop-down list shows: its own state, or else its default."""
    states = [*field.iterchildren(qn("w:checked"), qn("w:result")), *field.iter(qn("w:default"))]
    if field.tag == _CHECK_BOX:
        return "√" if states and _is_on(states[0]) else "□"
    entries = enumerate(field.iterchildren(qn("w:listEntry")))
    texts: dict[str, str] = {str(index): entry.get(_VALUE, "") for index, entry in entries}
    return texts.get(states[0].get(_VALUE) if states else "0", "")


def _read_deleted_text(element: Element) -> str:
    deletions = (
        "".join(text.text or "" for text in deletion.iter(qn("w:delText")))
        for deletion in element.iter(qn("w:del"))
    )
    return " ".join(filter(None, deletions))


def _name_colour(cell: Element) -> str:
    """Name a cell's shading and highlighting, and the colours of its text."""
    fills = [shading.get(qn("w:fill"), "") for shading in cell.iter(qn("w:shd"))]
    fills += (highlight.get(qn("w:val"), "") for highlight in cell.iter(qn("w:highlight")))
    fonts = [colour.get(qn("w:val"), "") for colour in cell.iter(qn("w:color"))]
    names = {name_look({"rgb": fill}, {}) for fill in fills}
    names |= {name_look({}, {"rgb": font}) for font in fonts}
    return "".join(sorted(names))


def _annotate(
    grid: Grid, element: Element, number: int, column: int, comments: Mapping[str, str]
) -> None:
    """Record the comments and the tracked deletions of a cell or a paragraph."""
    for reference in element.iter(qn("w:commentReference")):
        grid.add_comment(number, column, comments.get(reference.get(qn("w:id")), ""))
    if deleted := _read_deleted_text(element).strip():
        grid.add_comment(number, column, f"{_DELETED} {deleted}")


def _put_paragraph(
    grid: Grid, paragraph: Element, last_row: int, comments: Mapping[str, str], styles: WordStyles
) -> int:
    """Add each line of a paragraph as a cell across the whole sheet. Return the last row used."""
    _annotate(grid, paragraph, last_row + 1, 0, comments)
    visible = _read_text(paragraph, styles)
    grid.annotate(last_row + 1, 0, visible)
    for line in visible.text.split("\n"):
        last_row += 1
        if text := clean_cell(line):
            grid.put(last_row, 0, text)
            grid.merge(Merge(last_row, 0, last_row, MAX_COLUMNS - 1))
    return last_row


def _put_table(
    grid: Grid, table: Element, last_row: int, comments: Mapping[str, str], styles: WordStyles
) -> int:
    """Add a table below ``last_row``, and return the last row used."""
    cells = _list_cells(table, styles)
    starts = _list_column_starts(table, cells)
    for cell in cells:
        top = last_row + cell.top
        bottom = last_row + cell.bottom
        left = bisect_left(starts, cell.span.start)
        right = bisect_left(starts, cell.span.stop) - 1
        text = clean_cell(cell.visible.text)
        grid.put(top, left, text)
        grid.annotate(top, left, cell.visible)
        _annotate(grid, cell.element, top, left, comments)
        if text and (colour := _name_colour(cell.element)):
            grid.set_colour(top, left, colour)
        if bottom > top or right > left:
            grid.merge(Merge(top, left, bottom, right))
    return last_row + max((cell.bottom for cell in cells), default=0)


def _list_cells(table: Element, styles: WordStyles) -> list[_Cell]:
    """List the cells, joining those that are merged downwards."""
    cells = []
    above: dict[range, _Cell] = {}
    for number, row in enumerate(_find(table, _ROW), 1):
        time.sleep(0)  # yield to a worker's other green threads
        if row.find(_ROW_DELETION) is not None:  # one cell, so that its text is quoted whole
            cells.append(_Cell(VisibleText(""), number, bottom=number, span=range(1), element=row))
            continue
        in_row = {}
        start = max(row.grid_before, 0)
        for element in _find(row, _CELL):
            span = range(start, start + max(element.grid_span, 1))
            text = _read_text(element, styles)
            # As in Word, the text of a merged cell's lower parts is not shown.
            if element.vMerge == "continue" and span in above:
                in_row[span] = above[span]
                in_row[span].bottom = number
            else:
                in_row[span] = _Cell(text, number, bottom=number, span=span, element=element)
                cells.append(in_row[span])
            start = span.stop
        above = in_row
    return cells


def _list_column_starts(table: Element, cells: list[_Cell]) -> list[int]:
    """List the grid columns at which a column begins that a reader of the page would see.

    If one row's border is dragged a millimetre aside, Word adds a grid column of that width. The
    cells to its right then start in different grid columns, although they look aligned.
    """
    widths = [column.get(qn("w:w"), "") for column in table.iter(qn("w:gridCol"))]
    slivers = {
        index
        for index, width in enumerate(widths)
        if width.isdecimal() and int(width) < _MIN_COLUMN_WIDTH
    }
    spans = {cell.span for cell in cells}
    starts = sorted({span.start for span in spans} - slivers)
    # A cell that lies wholly within slivers still needs a column.
    narrow = {
        span.start
        for span in spans
        if bisect_left(starts, span.start) == bisect_left(starts, span.stop)
    }
    return sorted({*starts, *narrow})
