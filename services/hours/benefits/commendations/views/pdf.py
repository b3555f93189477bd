"""Draw certificates of honour on A4 landscape, one a page. Lengths are in millimetres."""

from collections.abc import Sequence

from services.hours.benefits.certificates.views.pdf_front import RED, draw_frame
from services.hours.benefits.commendations.views.papers import HonourPaper
from shared.pdf.blocks import POINT, Block, TextStyle, gap, set_text, stack
from shared.pdf.document import PdfDocument

_BLACK = (24, 24, 24)
_LEFT = 38.0
_WIDTH = 221.0
_TOP = 24.0
_HEIGHT = 156.0
_GIVER_WIDTH = 120.0
_SCALES = (1, 0.9, 0.8, 0.7, 0.6, 0.5)


def build_pdf(papers: Sequence[HonourPaper], language: str) -> bytes:
    """Return one PDF of the certificates, each in the largest type that fits."""
    sheet = PdfDocument(serif=True)
    sheet.set_title(papers[0].heading)
    sheet.set_lang("zh-CN" if language == "zh" else "en")
    for paper in papers:
        sheet.add_page(orientation="L")
        draw_frame(sheet)
        for scale in _SCALES:
            blocks = _list_blocks(sheet, paper, scale, is_chinese=language == "zh")
            spare = _HEIGHT - sum(block.height for block in blocks)
            if spare >= 0:
                break
        stack(blocks, spare).draw(_TOP)
    return sheet.bytes()


def _list_blocks(
    sheet: PdfDocument, paper: HonourPaper, scale: float, *, is_chinese: bool
) -> list[Block]:
    """Set Chinese like a letter, with indented paragraphs, and English centred."""

    def centred(text: str, style: TextStyle) -> Block:
        return set_text(sheet, text, style.scaled(scale), _LEFT, _WIDTH)

    body = TextStyle(22, _BLACK, leading=1.8)
    name = TextStyle(28, _BLACK, is_bold=True, leading=1.8)
    title = centred(paper.title, TextStyle(34, RED, is_bold=True, leading=1.7))
    if is_chinese:
        heading = centred(paper.heading, TextStyle(52, RED, is_bold=True, spacing=0.25))
        texts = [
            centred(f"{paper.name}：", name._replace(align="L")),
            _indent(sheet, paper.citation, body.scaled(scale)),
            title,
            _indent(sheet, paper.thanks, body.scaled(scale)),
        ]
    else:
        heading = centred(paper.heading, TextStyle(40, RED, is_bold=True))
        texts = [
            centred(paper.name, name),
            centred(paper.citation, body),
            title,
            centred(paper.thanks, body),
        ]
    rating = [centred("★" * paper.star, TextStyle(22, RED, spacing=0.3))] if paper.star else []
    closing = TextStyle(18, _BLACK, leading=1.7).scaled(scale)
    left = _LEFT + _WIDTH - _GIVER_WIDTH + 10
    return [
        gap(0, stretch=0.5),
        heading,
        *rating,
        gap(2, stretch=1),
        *texts,
        gap(10, stretch=2),  # room for the seal, which covers the giver and the date
        set_text(sheet, paper.giver, closing, left, _GIVER_WIDTH),
        set_text(sheet, paper.issued_on, closing, left, _GIVER_WIDTH),
    ]


def _indent(sheet: PdfDocument, text: str, style: TextStyle) -> Block:
    """Set a paragraph whose first line is indented by two characters."""
    style = style._replace(align="L")
    indent = 2 * style.size * POINT
    first_line = sheet.wrap(text, style.size, _WIDTH - indent)[0]
    blocks = [set_text(sheet, first_line, style, _LEFT + indent, _WIDTH)]
    if rest := sheet.clean(text).removeprefix(first_line):
        blocks.append(set_text(sheet, rest, style, _LEFT, _WIDTH))
    return stack(blocks)
