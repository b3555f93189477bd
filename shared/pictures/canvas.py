"""Draw pictures for sharing, such as posters, with the bundled font in the site's colour."""

import io
import re
from collections.abc import Sequence
from functools import cache
from typing import TYPE_CHECKING, NamedTuple

import pylopdf_fonts_zh_cn
import segno

from shared.language.pinyin import character_readings
from shared.language.typesetting import to_drawable, wrap_text
from shared.replicas.site import Letterhead

if TYPE_CHECKING:
    from PIL.ImageFont import FreeTypeFont

WIDTH = 1000
"""The width of every canvas, in the units of its coordinates."""
INK = "#26201f"
GREY = "#5d5452"
WHITE = "#ffffff"
GOLD = "#ffd479"
_QUIET_MODULES = 4

Box = tuple[float, float, float, float]
"""Left, top, right and bottom."""


class Theme(NamedTuple):
    main: str
    dark: str
    soft: str


THEMES = {
    "red": Theme("#b3261e", "#8c1d17", "#fcedeb"),
    "plum": Theme("#93306b", "#6f2150", "#f9ecf4"),
    "green": Theme("#1e6b45", "#144d31", "#e6f3ec"),
    "blue": Theme("#1d5c91", "#154269", "#e8f1f9"),
}
"""The site colours, as in kindhours.css."""


def printable(text: str) -> str:
    """Return the text without emoji, and with pinyin or an ellipsis for what the font lacks."""
    text = re.sub("(?<=[A-Za-z])’", "'", text)  # the font's apostrophe is as wide as 字
    return re.sub("…(?: …+|…{2,})+", "…", to_drawable(text, _known_characters(), _spell))


def _spell(character: str) -> str:
    readings = character_readings(character)
    return f"({readings[0].replace('v', 'ü')})" if readings else "…"


@cache
def _known_characters() -> frozenset[int]:
    import uharfbuzz

    blob = uharfbuzz.Blob.from_file_path(str(pylopdf_fonts_zh_cn.sans_path()))
    return frozenset(uharfbuzz.Face(blob).unicodes)


class Canvas:
    """A picture ``pixels`` wide. One layout fits all sizes: see WIDTH."""

    def __init__(self, pixels: int, height: float, background: str = WHITE) -> None:
        from PIL import Image, ImageDraw  # imported lazily, as most processes never need it

        self._scale = pixels / WIDTH
        self._image = Image.new("RGB", (pixels, round(height * self._scale)), background)
        self._draw = ImageDraw.Draw(self._image)
        self._fonts: dict[float, FreeTypeFont] = {}

    def box(self, box: Box, colour: str, radius: float = 0) -> None:
        """Fill a rectangle. Rounded corners are drawn larger and reduced, which smooths them."""
        from PIL import Image, ImageDraw

        left, top, right, bottom = self._pixels(box)
        width = right - left
        height = bottom - top
        side = min(round(radius * self._scale), width // 2, height // 2)
        mask = Image.new("L", (width, height), 255)
        if side:
            disc = Image.new("L", (8 * side, 8 * side))
            ImageDraw.Draw(disc).ellipse((0, 0, 8 * side - 1, 8 * side - 1), 255)
            disc = disc.reduce(4)
            for x, from_x in ((0, 0), (width - side, side)):
                for y, from_y in ((0, 0), (height - side, side)):
                    mask.paste(disc.crop((from_x, from_y, from_x + side, from_y + side)), (x, y))
        self._image.paste(colour, (left, top), mask)

    def picture(self, data: bytes, box: Box, *, crop: bool = True) -> None:
        """Draw a stored JPEG or PNG. Never pass an upload: this decodes in the calling process."""
        from PIL import Image, ImageOps

        left, top, right, bottom = self._pixels(box)
        size = (right - left, bottom - top)
        with Image.open(io.BytesIO(data), formats=["JPEG", "PNG"]) as source:
            if crop:
                fitted = ImageOps.fit(source.convert("RGB"), size, centering=(0.5, 0.4))
                self._image.paste(fitted, (left, top))
            else:
                fitted = ImageOps.pad(source.convert("RGBA"), size)
                self._image.paste(fitted, (left, top), fitted)

    def drawing(self, svg: bytes, box: Box) -> None:
        """Fill the box with one of the product's own SVG files, which says how it is cropped."""
        import pyvips
        from PIL import Image

        left, top, right, bottom = self._pixels(box)
        size = (right - left, bottom - top)
        pyvips.cache_set_max(0)
        sized = svg.replace(b"<svg ", b'<svg width="%d" height="%d" ' % size, 1)
        pixels = pyvips.Image.svgload_buffer(sized).write_to_memory()
        drawn = Image.frombytes("RGBA", size, bytes(pixels))
        self._image.paste(drawn, (left, top), drawn)

    def letterhead(self, head: Letterhead, x: float, y: float, theme: Theme) -> None:
        """Draw the office's logo and name on a white label."""
        name = self.wrap(head.name, 30, WIDTH - 2 * x - 120, 1)[0]
        indent = 82 if head.logo else 28
        if name or head.logo:
            self.box((x, y, x + indent + self.measure(name, 30) + 28, y + 64), WHITE, 32)
            self.text(x + indent, y + 32, name, 30, theme.main, bold=True)
        if head.logo:
            self.picture(head.logo, (x + 24, y + 9, x + 70, y + 55), crop=False)

    def qr(self, content: str, x: float, y: float, side: float) -> None:
        """Draw a QR code with its quiet zone on a white square, in whole pixels to a module."""
        matrix = segno.make(content, error="m", micro=False).matrix
        self.box((x, y, x + side, y + side), WHITE, 18)
        left, top, right, _ = self._pixels((x, y, x + side, y + side))
        step = (right - left) // (len(matrix) + 2 * _QUIET_MODULES)
        margin = (right - left - step * len(matrix)) // 2
        for row, modules in enumerate(matrix):
            for column in (index for index, is_dark in enumerate(modules) if is_dark):
                at_x = left + margin + column * step
                at_y = top + margin + row * step
                self._draw.rectangle((at_x, at_y, at_x + step - 1, at_y + step - 1), "black")

    def text(
        self,
        x: float,
        y: float,
        text: str,
        size: float,
        colour: str = INK,
        *,
        bold: bool = False,
        centred: bool = False,
    ) -> None:
        """Draw one line whose middle is at ``y``."""
        self._draw.text(
            (x * self._scale, (y + size * 0.38) * self._scale),
            printable(text),
            colour,
            self._font(size),
            "ms" if centred else "ls",
            stroke_width=size * self._scale / 55 if bold else 0,
        )

    def measure(self, text: str, size: float) -> float:
        return self._font(size).getlength(text) / self._scale

    def wrap(self, text: str, size: float, width: float, max_lines: int) -> list[str]:
        """Wrap the text, and end it with an ellipsis if it needs more lines."""
        lines = self._wrap(printable(text), size, width)
        if len(lines) <= max_lines:
            return lines
        last = lines[max_lines - 1]
        while self.measure(f"{last}…", size) > width:
            last = last[:-1]
        return [*lines[: max_lines - 1], f"{last}…"]

    def fit(
        self, text: str, choices: Sequence[tuple[float, int]], width: float
    ) -> tuple[float, list[str]]:
        """Wrap the text evenly, in the first of the (size, number of lines) that holds it."""
        text = printable(text)
        for size, max_lines in choices:
            count = len(self._wrap(text, size, width))
            if count <= max_lines:
                # Widen from the average line in steps of half a character, until no line is added.
                even = self.measure(text, size) / count
                widths = (even + step * size / 2 for step in range(1, 12) if count > 1)
                attempts = (self._wrap(text, size, min(width, each)) for each in (*widths, width))
                return size, next(lines for lines in attempts if len(lines) <= count)
        size, max_lines = choices[-1]
        return size, self.wrap(text, size, width, max_lines)

    def jpeg(self, quality: int = 82) -> bytes:
        buffer = io.BytesIO()
        self._image.save(buffer, "JPEG", quality=quality, subsampling=0, optimize=True)
        return buffer.getvalue()

    def png(self) -> bytes:
        buffer = io.BytesIO()
        self._image.save(buffer, "PNG")
        return buffer.getvalue()

    def _wrap(self, text: str, size: float, width: float) -> list[str]:
        return wrap_text(text, width, lambda part: self.measure(part, size))

    def _font(self, size: float) -> "FreeTypeFont":
        from PIL import ImageFont

        if size not in self._fonts:
            path = str(pylopdf_fonts_zh_cn.sans_path())
            self._fonts[size] = ImageFont.truetype(path, size * self._scale)
        return self._fonts[size]

    def _pixels(self, box: Box) -> tuple[int, int, int, int]:
        left, top, right, bottom = (round(edge * self._scale) for edge in box)
        return left, top, right, bottom
