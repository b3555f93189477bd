"""The page sizes, styles and page numbers of official papers (GB/T 9704) in python-docx.

Text widths are in python-docx's unit, the EMU (12,700 to a point).
"""

from typing import Any, NamedTuple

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
