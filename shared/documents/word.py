"""Word documents in the layout of official papers (GB/T 9704).

python-docx is imported on first use, because it takes 20 MB.

``display_width`` counts a Chinese character as 2, so half of it times the font size is a width in
points. Page and column widths are in python-docx's unit, the EMU (12,700 to a point).
"""

import io
from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any, NamedTuple

from shared.documents.tables import (
    Cell,
    Table,
    display_width,
    format_full_date,
    format_number,
)
from shared.documents.titles import break_title
from shared.parsing.text import clean_text

DOCX_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
BODY_SIZE = 16  # in points
LINE_HEIGHT = 28.9  # in points: 22 lines to a page


class PageSize(NamedTuple):
    """A page and its margins, in millimetres."""

    width: int
    height: int
    top: int
    bottom: int
    left: int
    right: int


class Style(NamedTuple):
    """A paragraph style, in points. Without a ``line_height``, lines are single-spaced."""

    chinese_font: str
    size: float
    line_height: float | None = None


_PORTRAIT = PageSize(width=210, height=297, top=37, bottom=35, left=28, right=26)
_LANDSCAPE = PageSize(width=297, height=210, top=25, bottom=22, left=18, right=18)
STYLES = {
    "Normal": Style("仿宋", BODY_SIZE),
    "Body Text": Style("仿宋", BODY_SIZE, LINE_HEIGHT),
    "Title": Style("方正小标宋简体", size=22, line_height=34),
    "Heading 1": Style("黑体", BODY_SIZE, LINE_HEIGHT),
    "Heading 2": Style("楷体", BODY_SIZE, LINE_HEIGHT),
    "Heading 3": Style("仿宋", BODY_SIZE, LINE_HEIGHT),
    "Caption": Style("楷体", size=12, line_height=22),
    "Cell": Style("仿宋", size=10.5, line_height=16),
    "Footer": Style("宋体", size=14),
}
_MAX_UNDIVIDED_ROWS = 14  # the months, with headings and a total
_UNIT = 6  # the width of （元）, which must not break
_MAX_NAME = 12  # in half-width characters
_MAX_CENTRED = 16  # in half-width characters; a column with longer text is aligned left
_MAX_PICTURE_HEIGHT_MM = 88  # two to a page, with their captions
# Widths in a table, in half-width characters.
_MIN_COLUMN = 4
_MAX_COLUMN = 36
_UNBROKEN = 10  # the longest date or number kept on one line, such as 2026-05-20
_CELL_PADDING = 2.4


class OfficialDocument:
    """An A4 document that starts with its title. Each method appends to it."""

    def __init__(self, title: str, *, landscape: bool = False) -> None:
        from docx import Document

        self._document: Any = Document()
        properties = self._document.core_properties
        for element in [*properties._element]:
            properties._element.remove(element)
        properties.title = clean_text(title).replace("\n", "")[:255]
        define_styles(self._document)
        self._width = set_up_pages(self._document, landscape)
        self._add(title if landscape else break_title(title), "Title")

    def move_title_down(self) -> None:
        """Put the title below what was added so far, such as a letterhead."""
        title, *others = self._document.paragraphs
        if others:
            self._document.element.body.sectPr.addprevious(title._element)

    def title(self, text: str) -> None:
        """Start a new page with the title of an enclosed paper, such as a schedule sent by a notice."""
        self._add(text, "Title").paragraph_format.page_break_before = True

    def addressee(self, text: str) -> None:
        self._add(text, "Body Text").paragraph_format.first_line_indent = 0

    def heading(self, text: str, level: int = 1) -> None:
        """Add a heading in 黑体 (level 1), 楷体 (2) or bold 仿宋. The caller numbers it."""
        self._add(text, _heading_style(level))

    def paragraph(self, text: str, lead: str = "", level: int = 3) -> None:
        """Add an indented paragraph for each line.

        ``lead`` is a heading of this ``level`` that runs into the first line, such as 一是.
        """
        for line in [*filter(str.strip, text.splitlines())] or ([""] if lead else []):
            self.mixed_paragraph([(lead, level), (line, 0)])
            lead = ""

    def mixed_paragraph(self, pieces: Iterable[tuple[str, int]]) -> None:
        """Add a paragraph of texts, each with its level as a run-in heading or 0 for body text."""
        from docx.oxml.ns import qn

        paragraph = self._add("", "Body Text")
        for text, level in pieces:
            for number, line in enumerate(clean_text(text).splitlines()):
                paragraph = self._add("", "Body Text") if number else paragraph
                run = paragraph.add_run(line)
                if level:
                    run.bold = level >= 3
                    run.font.name = "Times New Roman"
                    run.element.rPr.rFonts.set(
                        qn("w:eastAsia"), STYLES[_heading_style(level)].chinese_font
                    )

    def annex_list(self, label: str, titles: Sequence[str]) -> None:
        """List the annexes, a blank line below the text. Several are numbered and aligned."""
        from docx.shared import Pt

        for number, title in enumerate(titles, 1):
            entry = f"{number}. {title}" if titles[1:] else title
            layout = self._add(
                label + entry if number == 1 else entry, "Body Text"
            ).paragraph_format
            label_width = display_width(label) / 2
            number_width = 1 if titles[1:] else 0
            # In characters. The label starts 2 in, and wrapped lines align with the titles.
            hanging = number_width + (label_width if number == 1 else 0)
            layout.left_indent = Pt((2 + label_width + number_width) * BODY_SIZE)
            layout.first_line_indent = Pt(-hanging * BODY_SIZE)
            layout.keep_with_next = True
            if number == 1:
                self._document.paragraphs[-2].paragraph_format.keep_with_next = True
                layout.space_before = Pt(LINE_HEIGHT)

    def sign(self, organisation: str, day: date, language: str) -> None:
        self.closing([organisation, format_full_date(day, language)])

    def closing(self, lines: Sequence[str]) -> None:
        """Add the issuer centred over the date, never on a page without other text."""
        from docx.enum.text import WD_ALIGN_PARAGRAPH
        from docx.shared import Pt

        # Centre the lines in a block at the right, with 4 characters on each side of the longest.
        width = Pt((max(map(display_width, lines)) / 2 + 8) * BODY_SIZE)
        for number, line in enumerate(lines):
            space = 0 if number else 2 * LINE_HEIGHT
            self._document.paragraphs[-1].paragraph_format.keep_with_next = True
            layout = self._add(line, "Body Text").paragraph_format
            layout.alignment = WD_ALIGN_PARAGRAPH.CENTER
            layout.first_line_indent = 0
            layout.left_indent = max(self._width - width, 0)
            layout.space_before = Pt(space)

    def annex(self, label: str, title: str, *, landscape: bool = False) -> None:
        """Start an annex on a new page; ``label`` is like 附件1. Landscape lasts to the end."""
        if landscape:
            self._width = set_page_size(self._document.add_section(), landscape)
        layout = self._add(label, "Heading 1").paragraph_format
        layout.page_break_before = not landscape
        layout.first_line_indent = 0
        self._add(title, "Title")

    def picture(self, image: bytes, caption: str) -> None:
        """Add a centred PNG or JPEG above its caption."""
        from docx.enum.text import WD_ALIGN_PARAGRAPH
        from docx.shared import Mm

        paragraph = self._add("", "Normal")
        paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
        paragraph.paragraph_format.keep_with_next = True
        shape = paragraph.add_run().add_picture(io.BytesIO(image))
        scale = min(self._width / shape.width, Mm(_MAX_PICTURE_HEIGHT_MM) / shape.height)
        shape.width = int(shape.width * scale)
        shape.height = int(shape.height * scale)
        shape._inline.docPr.set("descr", clean_text(caption))
        self._add(caption, "Caption")

    def table(self, table: Table) -> None:
        """Add a table with its total, note and signature lines, but without its title."""
        from docx.shared import Pt

        add_table(self._document, table, self._width)
        if table.note and not table.signatures:
            self._add(table.note, "Cell").paragraph_format.space_before = Pt(4)

    def merge_cells(self, top: int, left: int, rows: int, columns: int) -> None:
        """Merge a rectangle of the last table, whose headings are row 0."""
        grid = self._document.tables[-1]
        merged = grid.cell(top, left).merge(grid.cell(top + rows - 1, left + columns - 1))
        for paragraph in merged.paragraphs[1:]:
            if not paragraph.text:
                merged._tc.remove(paragraph._p)

    def footer(self, text: str) -> None:
        """Put a line above the number of every page."""
        section = self._document.sections[0]
        for footer in (section.footer, section.even_page_footer):
            footer.paragraphs[0].insert_paragraph_before(clean_text(text), "Cell")

    def remove_page_numbers(self) -> None:
        section = self._document.sections[0]
        for footer in (section.footer, section.even_page_footer):
            footer.paragraphs[-1].clear()

    def to_bytes(self) -> bytes:
        out = io.BytesIO()
        self._document.save(out)
        return out.getvalue()

    def _add(self, text: str, style: str) -> Any:
        paragraph = self._document.add_paragraph(clean_text(text))
        paragraph._p.style = style.replace(" ", "")
        return paragraph


def add_table(document: Any, table: Table, text_width: int) -> None:
    """Append the headings, rows and total, and any signature lines with the note."""
    from docx.enum.table import WD_CELL_VERTICAL_ALIGNMENT
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.oxml import OxmlElement
    from docx.shared import Pt

    rows = [table.heads, *([*map(_cell_text, row)] for row in table.rows_with_total)]
    grid = document.add_table(len(rows), len(table.heads), style="Table Grid")
    grid.autofit = False
    fixed = [text_width * share // sum(table.widths) for share in table.widths]
    widths = fixed or _column_widths(rows, text_width, table.signature_column)
    for column, width in zip(grid.columns, widths, strict=True):
        column.width = width  # LibreOffice reads these, Word those of the cells
    short_columns = [
        max(map(display_width, column[1:]), default=0) <= _MAX_CENTRED
        for column in zip(*rows, strict=True)
    ]
    for line, row in zip(grid.rows, rows, strict=True):
        line._tr.get_or_add_trPr().append(OxmlElement("w:cantSplit"))
        if table.signature_column is not None:
            line.height = Pt(LINE_HEIGHT)
        for cell, text, width, is_centred in zip(
            line.cells, row, widths, short_columns, strict=True
        ):
            cell.width = width
            cell.vertical_alignment = WD_CELL_VERTICAL_ALIGNMENT.CENTER
            [paragraph] = cell.paragraphs
            paragraph._p.style = "Cell"  # by id, which avoids a lookup per cell
            paragraph.add_run(clean_text(text))
            if is_centred or row is rows[0]:
                paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
    grid.rows[0]._tr.get_or_add_trPr().append(OxmlElement("w:tblHeader"))
    for cell in grid.rows[0].cells:
        cell.paragraphs[0].runs[0].bold = True
    _limit_page_breaks(grid, table, has_short_cells=all(short_columns))
    if table.signatures:
        _add_signature_row(grid, table)


def _limit_page_breaks(grid: Any, table: Table, *, has_short_cells: bool) -> None:
    """Keep a small table whole, and otherwise its headings and its signatures with some rows."""
    lines = [*grid.rows]
    kept = lines[:-1] if has_short_cells and len(lines) <= _MAX_UNDIVIDED_ROWS else lines[:1]
    if table.note or table.signatures:
        kept += lines[-2:] if table.total else lines[-1:]
    for line in kept:
        line.cells[0].paragraphs[0].paragraph_format.keep_with_next = True


def _add_signature_row(grid: Any, table: Table) -> None:
    """Put the note and signatures in a row without borders.

    LibreOffice keeps a row with the next row, but not with a paragraph below the table.
    """
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn
    from docx.shared import Pt

    line = grid.add_row()
    line._tr.get_or_add_trPr().append(OxmlElement("w:cantSplit"))
    cell = line.cells[0].merge(line.cells[-1])
    borders = OxmlElement("w:tcBorders")
    for side in ("left", "bottom", "right"):
        borders.append(OxmlElement(f"w:{side}", {qn("w:val"): "nil"}))
    cell._tc.get_or_add_tcPr().append(borders)
    note = cell.paragraphs[0]
    signatures = cell.add_paragraph()
    for paragraph, text in ((note, table.note), (signatures, table.signature_block)):
        paragraph._p.style = "Cell"
        paragraph.add_run(clean_text(text))
        paragraph.paragraph_format.space_before = Pt(8)


def _heading_style(level: int) -> str:
    return f"Heading {min(level, 3)}"


def define_styles(document: Any) -> None:
    """Redefine the template's styles, whose theme fonts are Japanese and override named ones."""
    from docx.enum.style import WD_STYLE_TYPE
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn
    from docx.shared import Pt

    styles = document.styles
    styles.add_style("Cell", WD_STYLE_TYPE.PARAGRAPH)
    for name, (font, size, line) in STYLES.items():
        style = styles[name]
        for element in style.element.xpath("w:rPr | w:link | w:pPr/w:pBdr"):
            element.getparent().remove(element)
        style.font.name = font if name == "Footer" else "Times New Roman"
        style.font.size = Pt(size)
        style.element.rPr.rFonts.set(qn("w:eastAsia"), font)
        layout = style.paragraph_format
        layout.space_before = layout.space_after = Pt(0)
        layout.line_spacing = Pt(line) if line else 1
        layout.widow_control = True
        if line == LINE_HEIGHT:
            layout.first_line_indent = Pt(2 * size)
    styles["Heading 3"].font.bold = True
    body = styles["Body Text"]
    body.paragraph_format.alignment = WD_ALIGN_PARAGRAPH.JUSTIFY
    condensed = OxmlElement("w:spacing", {qn("w:val"): "-5"})  # 28 characters to a line
    body.element.rPr.rFonts.addnext(condensed)
    for name, space in (("Title", LINE_HEIGHT), ("Caption", 8)):
        layout = styles[name].paragraph_format
        layout.alignment = WD_ALIGN_PARAGRAPH.CENTER
        layout.space_after = Pt(space)
    for language in (
        *styles.element.xpath("//w:lang"),
        *document.settings.element.xpath("w:themeFontLang"),
    ):
        language.set(qn("w:eastAsia"), "zh-CN")


def set_page_size(page: Any, landscape: bool) -> int:
    """Set a section's size and margins, and return the text width."""
    from docx.enum.section import WD_ORIENT
    from docx.shared import Mm

    size = _LANDSCAPE if landscape else _PORTRAIT
    if landscape:
        page.orientation = WD_ORIENT.LANDSCAPE
    page.page_width = Mm(size.width)
    page.page_height = Mm(size.height)
    page.top_margin = Mm(size.top)
    page.bottom_margin = Mm(size.bottom)
    page.left_margin = Mm(size.left)
    page.right_margin = Mm(size.right)
    page.footer_distance = Mm(size.bottom) - Mm(10)
    return Mm(size.width) - Mm(size.left) - Mm(size.right)


def set_up_pages(document: Any, landscape: bool) -> int:
    """Set the margins, put "— 1 —" at each page's outer edge, and return the text width."""
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn
    from docx.shared import Pt

    page = document.sections[0]
    document.settings.odd_and_even_pages_header_footer = True
    for footer, alignment in (
        (page.footer, WD_ALIGN_PARAGRAPH.RIGHT),
        (page.even_page_footer, WD_ALIGN_PARAGRAPH.LEFT),
    ):
        [paragraph] = footer.paragraphs
        layout = paragraph.paragraph_format
        layout.alignment = alignment
        layout.left_indent = Pt(14)
        layout.right_indent = Pt(14)
        paragraph.add_run("— ")
        field = OxmlElement("w:fldSimple", {qn("w:instr"): "PAGE"})
        field.append(paragraph.add_run("1")._r)
        paragraph._p.append(field)
        paragraph.add_run(" —")
    return set_page_size(page, landscape)


def _cell_text(value: Cell) -> str:
    return value if isinstance(value, str) else format_number(value)


def _column_widths(
    rows: Sequence[Sequence[str]], total_width: int, signature_column: int | None
) -> list[int]:
    """Give each column room for its dates and numbers, and share the rest by length of text.

    ``rows`` starts with the headings, which may take two lines. ``signature_column`` is left wide
    enough to sign in. If the minimum widths do not fit, all columns shrink in proportion.
    """
    from docx.shared import Pt

    half_width = Pt(STYLES["Cell"].size / 2)
    needed = []  # each column's minimum width
    names = []  # the same, but wide enough for a short name
    wanted = []  # each column's weight in sharing the spare width
    for index, (head, *cells) in enumerate(zip(*rows, strict=True)):
        # A record number starts with one Chinese character.
        unbroken = max((len(text) for text in cells if text[1:].isascii()), default=0)
        unbroken = _UNBROKEN if index == signature_column else unbroken
        least = max(min(unbroken, _UNBROKEN) * 1.25, _MIN_COLUMN)  # substitute fonts are wider
        least = max(least, _UNIT) if head.endswith("）") else least
        longest = max([display_width(head) // 2, least, *map(display_width, cells)])
        needed.append((least + _CELL_PADDING) * half_width)
        name = min(max(map(display_width, cells), default=0), _MAX_NAME)
        names.append((max(least, name) + _CELL_PADDING) * half_width)
        wanted.append(min(longest, _MAX_COLUMN) - least + 2)
    if sum(names) <= 0.9 * total_width:  # there is room to keep short names on one line
        needed = names
    spare = max(total_width - sum(needed), 0)
    shares = [
        least + spare * more / sum(wanted) for least, more in zip(needed, wanted, strict=True)
    ]
    return [int(total_width * share / sum(shares)) for share in shares]
