"""A4 sheets with one embedded Chinese font, whose text can be copied out by any reader."""

import re
import unicodedata
from collections.abc import Sequence
from io import BytesIO

import segno
from fpdf import FPDF
from fpdf.enums import XPos, YPos

from shared.site import Letterhead
from shared.tables.typeface import FONT, Output, forget, typeface
from shared.text import clean_text

MARGIN, WIDTH = 16.0, 178.0  # millimetres
INK, GREY, LINE = (31, 41, 55), (107, 114, 128), (209, 213, 219)
_NEVER_FIRST = frozenset("，。、；：！？）》」』”’％")
_EMOJI_PART = re.compile("[\u25fb-\u25fe\ufe00-\ufe0f\U0001f000-\U0001faff\U000e0100-\U000e01ef]")
_MISSING = "〓"  # what printers set for a character they do not have


class Sheet(FPDF):
    """Millimetres from the upper left corner; ``foot`` is drawn on every page."""

    def __init__(self) -> None:
        super().__init__(orientation="portrait", unit="mm", format="A4")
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
        """One line whose upper edge is at ``y``; nothing where there is no text."""
        if not text:
            return
        self.set_font(FONT, size=size)
        self.set_text_color(*colour)
        self.set_xy(x, y)
        self.cell(width or None, size * 0.5, text, align=align, new_x=XPos.RIGHT, new_y=YPos.TOP)

    def head(self, whose: Letterhead) -> None:
        """The logo and name of the office, in the upper left corner of the page."""
        if whose.logo:
            self.image(BytesIO(whose.logo), MARGIN, 7, h=8)
        self.write_at(
            MARGIN + (10 if whose.logo else 0), 9, self.clean(whose.name), 10, colour=GREY
        )

    def wrap(self, text: str, size: float, width: float) -> list[str]:
        """Lines no wider than ``width``, broken between any two signs; Latin words stay whole."""
        self.set_font(FONT, size=size)
        lines, line, used = [], "", 0.0
        for part in _parts(self.clean(text)):
            wide = self.get_string_width(part)
            if used + wide > width and line:
                lines.append(line.rstrip())
                line, used = "", 0.0
                part = part.lstrip()  # noqa: PLW2901
                wide = self.get_string_width(part)
            while wide > width:  # a word longer than a line
                fits = max(1, int(len(part) * width / wide) - 1)
                lines.append(part[:fits])
                part = part[fits:]  # noqa: PLW2901
                wide = self.get_string_width(part)
            line, used = line + part, used + wide
        return [*lines, line.rstrip()] if line.strip() or not lines else lines

    def qr(self, content: str, x: float, y: float, side: float, *, error: str) -> None:
        """A QR code as an image of one bit a point."""
        image = BytesIO()
        segno.make(content, error=error, micro=False, boost_error=False).save(
            image, kind="png", scale=6, border=0
        )
        self.image(image, x, y, side, side)

    def rule(self, y: float, *, dark: bool = False) -> None:
        """A thin line over the whole width."""
        self.set_draw_color(*(INK if dark else LINE))
        self.set_line_width(0.35 if dark else 0.15)
        self.line(MARGIN, y, MARGIN + WIDTH, y)

    def bytes(self) -> bytes:
        """The finished file."""
        found = bytes(self.output(output_producer_class=Output))
        forget()
        return found


def _parts(text: str) -> Sequence[str]:
    """What may not be broken: runs of Latin letters and digits with the blank before them, and a
    sign with the full stop after it."""
    parts: list[str] = []
    for sign in text:
        narrow = sign.isascii() and not sign.isspace()
        joins = parts and parts[-1][-1].isascii() and not parts[-1][-1].isspace()
        if parts and (sign in _NEVER_FIRST or (narrow and (joins or parts[-1] == " "))):
            parts[-1] += sign
        else:
            parts.append(sign)
    return parts
