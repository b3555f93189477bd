"""Bar charts for the work report's annex, in tones that survive black-and-white printing."""

import io
from collections.abc import Mapping, Sequence

from services.registers.views.papers.labels import format_number

_WIDTH, _HEIGHT, _TOP, _AXIS, _MARGIN = 1500, 700, 110, 630, 20
_TONES = (70, 190)


def bar_chart(labels: Sequence[str], series: Mapping[str, Sequence[float]]) -> bytes:
    """Draw one or two named series as a PNG, with each value above its bar."""
    import pylopdf_fonts_zh_cn
    from PIL import Image, ImageDraw, ImageFont  # imported lazily to save memory

    font = ImageFont.truetype(str(pylopdf_fonts_zh_cn.sans_path()), 30)
    image = Image.new("L", (_WIDTH, _HEIGHT), "white")
    draw, slot = ImageDraw.Draw(image), (_WIDTH - 2 * _MARGIN) / len(labels)
    width = min(slot * 0.9, 110 * len(series)) / len(series)
    values = [value for row in series.values() for value in row]
    widest = max(font.getlength(format_number(value)) for value in values)
    small = font.font_variant(size=min(26, 30 * width / widest))
    for order, ((name, row), tone) in enumerate(zip(series.items(), _TONES, strict=False)):
        key = _MARGIN + 180 * order
        draw.rectangle((key, 15, key + 30, 45), tone)
        draw.text((key + 42, 30), name, 0, font, "lm")
        for index, value in enumerate(row):
            if value > 0:
                left = _MARGIN + slot * (index + 0.5) + width * (order - len(series) / 2)
                top = _AXIS - (_AXIS - _TOP) * value / max(values)
                draw.rectangle((left + 3, top, left + width - 3, _AXIS), tone)
                draw.text((left + width / 2, top - 10), format_number(value), 0, small, "ms")
    draw.line((_MARGIN, _AXIS, _WIDTH - _MARGIN, _AXIS), 0, 2)
    for index, label in enumerate(labels):
        draw.text((_MARGIN + slot * (index + 0.5), _AXIS + 45), label, 0, font, "ms")
    out = io.BytesIO()
    image.save(out, "PNG")
    return out.getvalue()
