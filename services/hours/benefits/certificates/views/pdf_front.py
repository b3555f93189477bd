"""Draw a certificate's first page, which always holds all of it. Lengths are in millimetres.

The page is a column of blocks. Long texts wrap, and if the column is then too high, all type gets
smaller. The QR code and the room for the seal keep their size.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from io import BytesIO
from typing import NamedTuple

from services.hours.benefits.certificates.domain.front import Front
from shared.pdf.blocks import POINT, Block, TextStyle, gap, set_text, stack, write_line
from shared.pdf.document import PdfDocument
from shared.replicas.site import Letterhead

RED = (166, 30, 34)
_BLACK = (24, 24, 24)
_GREY = (96, 96, 96)
_TINT = (250, 244, 241)
_RULE = (214, 196, 190)

_PAGE_WIDTH = 210.0
_FRAME = 11.0
_LEFT = 27.0
_WIDTH = _PAGE_WIDTH - 2 * _LEFT
_TOP = 23.0
BOTTOM = 274.0
_SCALES = (1, 0.94, 0.88, 0.82, 0.76, 0.7, 0.62, 0.54, 0.46)

_LOGO_HEIGHT = 12.0
_QR_SIDE = 28.0
_QR_WIDTH = 42.0
SEAL_SIDE = 42.0  # the diameter of a county or town organisation's seal
_SEAL_WIDTH = 96.0
_TIMES_WIDTH = 26.0
_TIME_WIDTH = 42.0
_CELL_PADDING = 4.0


class Verification(NamedTuple):
    """The texts by which a reader identifies and verifies an issued certificate."""

    number: str
    url: str
    caption: str
    code: str
    address: str


def draw_front(
    sheet: PdfDocument, front: Front, verification: Verification, letterhead: Letterhead
) -> None:
    """Add the first page, in the largest type that fits."""
    sheet.add_page()
    draw_frame(sheet)
    for scale in _SCALES:
        blocks = _Layout(sheet, front, verification, letterhead, scale).list_blocks()
        spare = BOTTOM - _TOP - sum(block.height for block in blocks)
        if spare >= 0:
            break
    stack(blocks, spare).draw(_TOP)


def draw_frame(sheet: PdfDocument) -> None:
    """Draw a heavy and a fine line, with a small square in each corner."""
    sheet.set_draw_color(*RED)
    for inset, line_width in ((_FRAME, 0.9), (_FRAME + 1.8, 0.25)):
        sheet.set_line_width(line_width)
        sheet.rect(inset, inset, sheet.w - 2 * inset, sheet.h - 2 * inset)
    inset = _FRAME + 1.8
    for side in (4.4, 2.2):
        for x in (inset, sheet.w - inset - side):
            for y in (inset, sheet.h - inset - side):
                sheet.rect(x, y, side, side)


@dataclass(frozen=True, slots=True)
class _Layout:
    """The page's blocks, with type and gaps at ``scale`` times their full size."""

    sheet: PdfDocument
    front: Front
    verification: Verification
    letterhead: Letterhead
    scale: float

    def list_blocks(self) -> list[Block]:
        front = self.front
        small_print = TextStyle(7, _GREY)
        return [
            self._gap(0, stretch=1),
            *self._head(),
            self._gap(5, stretch=1.5),
            self._text(front.opening, TextStyle(12, _BLACK)),
            self._text(front.name, TextStyle(28, _BLACK, is_bold=True, leading=1.45)),
            self._join(front.details, TextStyle(10.5, _BLACK)),
            self._gap(3, stretch=0.5),
            self._text(front.statement, TextStyle(12.5, _BLACK)),
            self._total(),
            self._gap(2, stretch=1),
            *self._summary(),
            self._gap(1.5),
            self._text(front.notes, TextStyle(8.5, _GREY, align="L")),
            self._gap(3, stretch=3),
            self._join(front.signers, TextStyle(11, _BLACK, align="R")),
            self._text(front.contact, TextStyle(9, _GREY, align="R")),
            self._code_and_seal(),
            self._gap(2),
            *(self._text(line, small_print) for line in front.small_print),
            self._text(self.verification.address, small_print),
        ]

    def _gap(self, height: float, stretch: float = 0) -> Block:
        return gap(height * self.scale, stretch)

    def _text(
        self,
        text: str,
        style: TextStyle,
        left: float = _LEFT,
        width: float = _WIDTH,
        max_lines: int | None = None,
    ) -> Block:
        return set_text(self.sheet, text, style.scaled(self.scale), left, width, max_lines)

    def _join(self, texts: Sequence[str], style: TextStyle) -> Block:
        """Set the texts side by side if they fit on one line, and otherwise one below another."""
        scaled = style.scaled(self.scale)
        line = "　 ".join(map(self.sheet.clean, texts))
        if self.sheet.measure(line, scaled.size) > _WIDTH:
            return stack([self._text(text, style) for text in texts])
        return Block(
            scaled.line_height, partial(write_line, self.sheet, line, scaled, _LEFT, _WIDTH)
        )

    def _head(self) -> list[Block]:
        front = self.front
        is_chinese = not front.title.isascii()
        blocks = []
        if self.letterhead.logo:
            blocks.append(Block((_LOGO_HEIGHT + 2) * self.scale, self._draw_logo))
        if self.letterhead.name not in ("", front.issuer):
            blocks.append(self._text(self.letterhead.name, TextStyle(9.5, _GREY)))
        issuer = TextStyle(16, RED, is_bold=True, spacing=0 if front.issuer.isascii() else 0.18)
        title = TextStyle(33, _BLACK, is_bold=True, spacing=0.16)
        return [
            *blocks,
            self._text(front.issuer, issuer),
            self._text(front.title, title if is_chinese else title._replace(size=27, spacing=0)),
            self._text(front.subtitle, TextStyle(10, _GREY, spacing=0.08)),
            Block(6 * self.scale, self._draw_ornament),
            self._text(self.verification.number, TextStyle(9.5, _GREY)),
        ]

    def _draw_logo(self, y: float) -> None:
        logo = BytesIO(self.letterhead.logo or b"")
        self.sheet.image(logo, _LEFT, y, _WIDTH, _LOGO_HEIGHT * self.scale, keep_aspect_ratio=True)

    def _draw_ornament(self, top: float) -> None:
        sheet = self.sheet
        x = _PAGE_WIDTH / 2
        y = top + 3 * self.scale
        sheet.set_draw_color(*RED)
        sheet.set_line_width(0.25)
        sheet.line(x - 30, y, x - 3, y)
        sheet.line(x + 3, y, x + 30, y)
        with sheet.local_context(fill_color=RED):
            sheet.polygon([(x - 1.2, y), (x, y - 1.2), (x + 1.2, y), (x, y + 1.2)], style="F")

    def _total(self) -> Block:
        """Set large figures and small units on one baseline."""
        figure = TextStyle(44, RED, align="L", is_bold=True, leading=1.3).scaled(self.scale)
        unit = TextStyle(14, RED, align="L").scaled(self.scale)
        parts = []
        for amount, label in self.front.total:
            parts += [(str(amount), figure), (f" {label} ", unit)]
        widths = [self.sheet.measure(text, style.size) for text, style in parts]

        def draw(y: float) -> None:
            x = (_PAGE_WIDTH - sum(widths)) / 2
            for (text, style), width in zip(parts, widths, strict=True):
                top = y + figure.baseline - style.baseline
                write_line(self.sheet, text, style, x, width, top)
                x += width

        return Block(figure.line_height, draw)

    def _summary(self) -> list[Block]:
        rows = [self._row(cells, TextStyle(10.5, _BLACK)) for cells in self.front.rows]
        header = self._row(self.front.headings, TextStyle(9.5, RED))

        def draw_header(y: float) -> None:
            with self.sheet.local_context(fill_color=_TINT):
                self.sheet.rect(_LEFT, y, _WIDTH, header.height, style="F")
            header.draw(y)
            self._draw_rule(RED, 0.35, y)

        blocks = [Block(header.height, draw_header)]
        for row in rows:
            blocks += [Block(0, partial(self._draw_rule, _RULE, 0.15)), row]
        return [*blocks, Block(0, partial(self._draw_rule, RED, 0.35))]

    def _draw_rule(self, colour: tuple[int, int, int], line_width: float, y: float) -> None:
        self.sheet.set_draw_color(*colour)
        self.sheet.set_line_width(line_width)
        self.sheet.line(_LEFT, y, _LEFT + _WIDTH, y)

    def _row(self, texts: Sequence[str], style: TextStyle) -> Block:
        """Set a row of the summary. A title gets two lines at most; the annex has all of it."""
        title, *figures = texts
        widths = (_TIMES_WIDTH, _TIME_WIDTH)[-len(figures) :]
        x = _LEFT + _CELL_PADDING
        title_width = _WIDTH - 2 * _CELL_PADDING - sum(widths)
        cells = [self._text(title, style._replace(align="L"), x, title_width, max_lines=2)]
        x += title_width
        for text, width in zip(figures, widths, strict=True):
            cells.append(self._text(text, style._replace(align="R"), x, width))
            x += width
        height = max(cell.height for cell in cells) + 2.2 * self.scale

        def draw(y: float) -> None:
            for cell in cells:
                cell.draw(y + (height - cell.height) / 2)

        return Block(height, draw)

    def _code_and_seal(self) -> Block:
        """Set the QR code at the left. At the right, the seal covers the issuer and the date."""
        size = 12 * self.scale
        needed = self.sheet.measure(self.sheet.clean(self.front.sealed_by), size) + size * POINT
        width = min(_SEAL_WIDTH, max(SEAL_SIDE + 14, needed))
        left = _LEFT + _WIDTH - width
        style = TextStyle(12, _BLACK, leading=1.7)
        texts = (self.front.sealed_by, self.front.issued_on)
        closing = stack([self._text(text, style, left, width) for text in texts])
        height = max(SEAL_SIDE + 2, closing.height + 6)

        def draw(y: float) -> None:
            closing.draw(y + (height - closing.height) * 0.62)
            self._draw_code(y + height - _QR_SIDE - 11)

        return Block(height, draw)

    def _draw_code(self, y: float) -> None:
        left = _LEFT - (_QR_WIDTH - _QR_SIDE) / 2 + _CELL_PADDING
        self.sheet.qr(self.verification.url, _LEFT + _CELL_PADDING, y, _QR_SIDE, error="Q")
        y += _QR_SIDE + 1.8
        write_line(
            self.sheet, self.verification.caption, TextStyle(8.5, _BLACK), left, _QR_WIDTH, y
        )
        write_line(
            self.sheet, self.verification.code, TextStyle(7.5, _GREY), left, _QR_WIDTH, y + 4
        )
