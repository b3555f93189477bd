"""Crop, encode and compose screenshots."""

import io
from collections.abc import Mapping, Sequence

from PIL import Image, ImageChops, ImageDraw, ImageFilter

_COLOURS = 256
_CANVAS_SIZE = (1796, 1566)
_BACKGROUND = "#f3e9e3"
_SCREENS = (  # name, position, height; each keeps its width, so that its text stays sharp
    ("office", (32, 32), 670),
    ("duty", (32, 744), 772),
    ("front", (1360, 360), 844),
)
_EDGE = 7
_ROUND = 16
_SHADOW = 14


def small_png(image: Image.Image, colours: int = _COLOURS) -> bytes:
    """Encode as a palette PNG, which suits text and is a quarter of the size."""
    out = io.BytesIO()
    image.convert("RGB").quantize(colours).save(out, "PNG", optimize=True)
    return out.getvalue()


def small_gif(frames: Sequence[Image.Image], milliseconds: int) -> bytes:
    """Encode a looping GIF that shows each frame for this long."""
    first, *rest = (frame.convert("RGB").quantize(_COLOURS // 2) for frame in frames)
    out = io.BytesIO()
    first.save(out, "GIF", save_all=True, append_images=rest, duration=milliseconds, loop=0)
    return out.getvalue()


def crop_bottom(page: Image.Image) -> Image.Image:
    """Crop the blank space below the page."""
    rgb = page.convert("RGB")
    background = Image.new("RGB", rgb.size, rgb.getpixel((0, rgb.height - 1)))
    bounds = ImageChops.difference(rgb, background).getbbox()
    return rgb.crop((0, 0, rgb.width, min(rgb.height, bounds[3] + 24 if bounds else 1)))


def compose_overview(pictures: Mapping[str, Image.Image]) -> bytes:
    """Combine the named screenshots into one PNG: Today and a month of duty beside a phone."""
    canvas = Image.new("RGB", _CANVAS_SIZE, _BACKGROUND)
    for name, position, height in _SCREENS:
        _paste_framed(canvas, pictures[name].crop((0, 0, pictures[name].width, height)), position)
    return small_png(canvas)


def _paste_framed(canvas: Image.Image, picture: Image.Image, position: tuple[int, int]) -> None:
    """Paste the picture with a dark border, rounded corners and a shadow."""
    width = picture.width + 2 * _EDGE
    height = picture.height + 2 * _EDGE
    framed = Image.new("RGB", (width, height), "#26201f")
    framed.paste(picture, (_EDGE, _EDGE))
    mask = Image.new("L", (width, height), 0)
    ImageDraw.Draw(mask).rounded_rectangle((0, 0, width - 1, height - 1), _ROUND, fill=255)
    shadow = Image.new("L", canvas.size, 0)
    shadow.paste(mask.point(lambda light: light // 3), (position[0], position[1] + 6))
    shadow = shadow.filter(ImageFilter.GaussianBlur(_SHADOW))
    dark = Image.new("RGB", canvas.size, "#7a5c50")
    canvas.paste(ImageChops.multiply(canvas, dark), (0, 0), shadow)
    canvas.paste(framed, position, mask)
