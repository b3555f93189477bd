"""Draw A4 PDF documents with an embedded Chinese font and selectable text."""

from functools import partial
from io import BytesIO

import segno
from fpdf import FPDF
from PIL import Image

from shared.language.typesetting import to_drawable, wrap_text
from shared.pdf.typeface import FONT, Output, clear_font_caches, typeface
from shared.replicas.site import Letterhead

MARGIN = 16.0  # millimetres
WIDTH = 178.0  # millimetres
INK = (31, 41, 55)
GREY = (107, 114, 128)
LINE = (209, 213, 219)
_QR_PIXELS = 6  # for the side of one module


class PdfDocument(FPDF):
    """An A4 PDF document. Coordinates are millimetres from the top left corner."""

    def __init__(self, *, archival: bool = False, serif: bool = False) -> None:
        super().__init__(format="A4", enforce_compliance="PDF/A-2B" if archival else None)
        self.fonts[FONT] = face = typeface(serif=serif)
        self._known = face.cmap
        self._glyph_widths = face.cw
        self.set_margins(MARGIN, MARGIN, MARGIN)
        self.c_margin = 0
        self.set_auto_page_break(False)

    def clean(self, text: str) -> str:
        """Return the text on one line, in characters that the font can draw."""
        return to_drawable(text, self._known)

    def write_at(
        self,
        x: float,
        y: float,
        text: str,
        size: float,
        *,
        colour: tuple[int, int, int] = INK,
        width: float = 0,
        align: str = "L",
    ) -> None:
        """Draw one line of text with its top edge at ``y``."""
        if not text:
            return
        self.set_font(FONT, size=size)
        self.set_text_color(*colour)
        spare = width - self.measure(text, size) if width and align != "L" else 0
        # The baseline of fpdf2's ``cell`` with a height of half the size. ``text`` is far cheaper.
        baseline = y + size / 4 + 0.3 * size / self.k
        self.text(x + (spare / 2 if align == "C" else spare), baseline, text)

    def head(self, letterhead: Letterhead) -> None:
        """Draw the office's logo and name in the top left corner."""
        if letterhead.logo:
            self.image(BytesIO(letterhead.logo), MARGIN, 7, h=8)
        self.write_at(
            MARGIN + (10 if letterhead.logo else 0), 9, self.clean(letterhead.name), 10, colour=GREY
        )

    def measure(self, text: str, size: float) -> float:
        """Return the width of drawable text in type of ``size`` points."""
        # Glyph widths are thousandths of the type size, and fpdf2's ``k`` is points per millimetre.
        return sum(self._glyph_widths[ord(character)] for character in text) * size / 1000 / self.k

    def wrap(
        self, text: str, size: float, width: float, *, max_lines: int | None = None
    ) -> list[str]:
        """Wrap text to ``width``, breaking between Chinese characters or Latin words.

        A text of more than ``max_lines`` ends with an ellipsis.
        """
        self.set_font(FONT, size=size)
        measure = partial(self.measure, size=size)
        lines = wrap_text(self.clean(text), width, measure)
        if max_lines and len(lines) > max_lines:
            last = lines[max_lines - 1]
            while last and measure(f"{last}…") > width:
                last = last[:-1]
            lines[max_lines - 1 :] = [f"{last}…"]
        return lines

    def return_to_page(self, page: int) -> None:
        """Go on drawing on an earlier page, whose font and colours are those it ended with."""
        self.page = page
        self.current_font_is_set_on_page = False

    def qr(self, content: str, x: float, y: float, side: float, *, error: str) -> None:
        """Draw a QR code as a 1-bit image."""
        matrix = segno.make(content, error=error, micro=False, boost_error=False).matrix
        pixels = bytes(0 if is_dark else 255 for row in matrix for is_dark in row)
        modules = Image.frombytes("L", (len(matrix), len(matrix)), pixels).convert("1")
        # Some viewers blur an image that they enlarge.
        image = modules.resize((len(matrix) * _QR_PIXELS,) * 2, Image.Resampling.NEAREST)
        self.image(image, x, y, side, side)

    def rule(self, y: float, *, dark: bool = False) -> None:
        """Draw a horizontal rule between the margins."""
        self.set_draw_color(*(INK if dark else LINE))
        self.set_line_width(0.35 if dark else 0.15)
        self.line(MARGIN, y, MARGIN + WIDTH, y)

    def bytes(self) -> bytes:
        """Return the finished PDF."""
        content = bytes(self.output(output_producer_class=Output))
        clear_font_caches()
        return content
