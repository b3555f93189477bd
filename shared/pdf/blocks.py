"""Compose a page from blocks, which are measured before they are drawn. Lengths are millimetres."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Literal, NamedTuple

from fpdf.enums import TextMode

from shared.pdf.document import PdfDocument
from shared.pdf.typeface import FONT

POINT = 25.4 / 72
_MIN_SIZE = 6.0
_MIDDLE_TO_BASELINE = 0.38  # of the type size, in a Chinese font
_BOLD_STROKE = 0.028


class Block(NamedTuple):
    """Something of a known height, which ``draw`` puts below a position."""

    height: float
    draw: Callable[[float], object]
    stretch: float = 0
    """The block's share of the spare height."""


class TextStyle(NamedTuple):
    """Type of ``size`` points, to which character ``spacing`` and ``leading`` are relative."""

    size: float
    colour: tuple[int, int, int]
    align: Literal["L", "C", "R"] = "C"
    is_bold: bool = False
    spacing: float = 0
    leading: float = 1.55

    @property
    def line_height(self) -> float:
        return self.size * POINT * self.leading

    @property
    def baseline(self) -> float:
        return self.line_height / 2 + self.size * POINT * _MIDDLE_TO_BASELINE

    def scaled(self, scale: float) -> "TextStyle":
        """Return the style in smaller type, which stays legible."""
        return self._replace(size=max(_MIN_SIZE, self.size * scale))


def gap(height: float, stretch: float = 0) -> Block:
    return Block(height, lambda _: None, stretch)


def stack(blocks: Sequence[Block], spare: float = 0) -> Block:
    """Put blocks one below another, sharing ``spare`` height among those that stretch."""
    shares = sum(block.stretch for block in blocks) or 1
    heights = [block.height + spare * block.stretch / shares for block in blocks]

    def draw(y: float) -> None:
        for block, height in zip(blocks, heights, strict=True):
            block.draw(y)
            y += height

    return Block(sum(heights), draw)


def set_text(
    pdf: PdfDocument,
    text: str,
    style: TextStyle,
    left: float,
    width: float,
    max_lines: int | None = None,
) -> Block:
    """Wrap a text. One that needs several lines loses its spacing between characters."""
    lines = pdf.wrap(text, style.size, width, max_lines=max_lines)
    if lines[1:] or _measure(pdf, lines[0], style) > width:
        style = style._replace(spacing=0)
    return stack(
        [
            Block(style.line_height, partial(write_line, pdf, line, style, left, width))
            for line in lines
        ]
    )


def write_line(
    pdf: PdfDocument, line: str, style: TextStyle, left: float, width: float, top: float
) -> None:
    """Draw one line of drawable text. The font has one weight, so bold type gets an outline."""
    if not line:
        return
    x = left + (width - _measure(pdf, line, style)) * {"L": 0, "C": 0.5, "R": 1}[style.align]
    pdf.set_font(FONT, size=style.size)
    pdf.set_text_color(*style.colour)
    pdf.set_char_spacing(style.size * style.spacing)
    if style.is_bold:
        stroke = style.size * POINT * _BOLD_STROKE
        with pdf.local_context(draw_color=style.colour, line_width=stroke * pdf.k):
            pdf.text_mode = TextMode.FILL_STROKE
            pdf.text(x, top + style.baseline, line)
    else:
        pdf.text(x, top + style.baseline, line)
    pdf.set_char_spacing(0)


def _measure(pdf: PdfDocument, line: str, style: TextStyle) -> float:
    return pdf.measure(line, style.size) + (len(line) - 1) * style.size * POINT * style.spacing
