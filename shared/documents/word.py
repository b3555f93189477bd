"""Word documents in the layout of official papers (GB/T 9704).

python-docx is imported on first use, because it takes 20 MB.

``display_width`` counts a Chinese character as 2, so half of it times the font size is a width in
points. Page and column widths are in python-docx's unit, the EMU (12,700 to a point).
"""

import io
from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any

from shared.documents.tables import (
    Table,
    display_width,
    format_full_date,
)
from shared.documents.titles import break_title
from shared.documents.word_layout import (
    BODY_SIZE,
    LINE_HEIGHT,
    STYLES,
    define_styles,
    set_page_size,
    set_up_pages,
)
from shared.documents.word_tables import add_table
from shared.parsing.text import clean_text

DOCX_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
_MAX_PICTURE_HEIGHT_MM = 88  # two to a page, with their captions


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
        """Start a new page with the title of an enclosed paper, such as one sent by a notice."""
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


def _heading_style(level: int) -> str:
    return f"Heading {min(level, 3)}"
