"""Helpers that test_photos.py shares with other test files."""

import io
from pathlib import Path

from PIL import Image

# ``picture`` below, saved with pillow-heif.
HEIC = Path(__file__).with_name("rotated.heic").read_bytes()


def encode_image(image, kind, **options):
    file = io.BytesIO()
    image.save(file, kind, **options)
    return file.getvalue()


def picture(kind, mode="RGB", **options):
    """Return a picture stored sideways: upright, it is red above blue."""
    if kind == "HEIC":
        return HEIC
    image, exif = Image.new("RGB", (128, 64), "blue"), Image.Exif()
    image.paste("red", (0, 0, 64, 64))
    exif.update({274: 6, 271: "PhoneMaker"})
    return encode_image(image.convert(mode), kind, exif=exif, **options)
