"""Draw A4 PDF documents with an embedded Chinese font and selectable text."""

import re
import unicodedata
from collections.abc import Sequence
from io import BytesIO

import segno
from fpdf import FPDF
from fpdf.enums import XPos, YPos

from shared.parsing.text import clean_text
from shared.replicas.site import Letterhead
from shared.tables.typeface import FONT, Output, clear_font_caches, typeface

MARGIN, WIDTH = 16.0, 178.0  # millimetres
INK, GREY, LINE = (31, 41, 55), (107, 114, 128), (209, 213, 219)
_CLOSING_PUNCTUATION = frozenset("，。、；：！？）》」』”’％")
_EMOJI_PART = re.compile("[\u25fb-\u25fe\ufe00-\ufe0f\U0001f000-\U0001faff\U000e0100-\U000e01ef]")
_MISSING = "〓"  # the conventional placeholder for a missing glyph


class PdfDocument(FPDF):
    """An A4 PDF document. Coordinates are millimetres from the top left corner."""

    def __init__(self, *, archival: bool = False) -> None:
        super().__init__(format="A4", enforce_compliance="PDF/A-2B" if archival else None)
        self.fonts[FONT] = face = typeface()
        self._known = face.cmap
        self.set_margins(MARGIN, MARGIN, MARGIN)
        self.c_margin = 0
        self.set_auto_page_break(False)

    def clean(self, text: str) -> str:
        """Return the text on one line, in characters that the font can draw."""
        return " ".join("".join(map(self._drawable, clean_text(text))).split())

    def _drawable(self, character: str) -> str:
        """Omit decoration that the font lacks, but mark a missing letter: it may be in a name."""
        if character.isspace() or ord(character) in self._known:
            return character
        plain = unicodedata.normalize("NFKC", character)
        if all(ord(part) in self._known for part in plain):
            return plain
        is_symbol = unicodedata.category(character) in ("So", "Sk", "Cf", "Me")
        return "" if is_symbol or _EMOJI_PART.match(character) else _MISSING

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
        self.set_xy(x, y)
        self.cell(width or None, size * 0.5, text, align=align, new_x=XPos.RIGHT, new_y=YPos.TOP)

    def head(self, letterhead: Letterhead) -> None:
        """Draw the office's logo and name in the top left corner."""
        if letterhead.logo:
            self.image(BytesIO(letterhead.logo), MARGIN, 7, h=8)
        self.write_at(
            MARGIN + (10 if letterhead.logo else 0), 9, self.clean(letterhead.name), 10, colour=GREY
        )

    def wrap(self, text: str, size: float, width: float) -> list[str]:
        """Wrap text to ``width``, breaking between Chinese characters or Latin words."""
        self.set_font(FONT, size=size)
        lines, line, used = [], "", 0.0
        for part in _unbreakable_units(self.clean(text)):
            part_width = self.get_string_width(part)
            if used + part_width > width and line:
                lines.append(line.rstrip())
                line, used = "", 0.0
                part = part.lstrip()  # noqa: PLW2901
                part_width = self.get_string_width(part)
            while part_width > width:  # a word longer than a line
                fits = max(1, int(len(part) * width / part_width) - 1)
                lines.append(part[:fits])
                part = part[fits:]  # noqa: PLW2901
                part_width = self.get_string_width(part)
            line, used = line + part, used + part_width
        return [*lines, line.rstrip()] if line.strip() or not lines else lines

    def qr(self, content: str, x: float, y: float, side: float, *, error: str) -> None:
        """Draw a QR code as a 1-bit image."""
        image = BytesIO()
        segno.make(content, error=error, micro=False, boost_error=False).save(
            image, kind="png", scale=6, border=0
        )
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


def _unbreakable_units(text: str) -> Sequence[str]:
    """Split text into units that a line break must not divide.

    A Latin word keeps its leading space, and closing punctuation stays with the preceding
    character.
    """
    parts: list[str] = []
    for char in text:
        narrow = char.isascii() and not char.isspace()
        joins = parts and parts[-1][-1].isascii() and not parts[-1][-1].isspace()
        if parts and (char in _CLOSING_PUNCTUATION or (narrow and (joins or parts[-1] == " "))):
            parts[-1] += char
        else:
            parts.append(char)
    return parts
