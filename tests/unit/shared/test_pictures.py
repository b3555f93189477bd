"""Photos are accepted as phones save them, in bounded memory."""

import io
from pathlib import Path

import pytest
from PIL import Image

from shared import pictures

# ``picture`` below, saved with pillow-heif: we depend on no HEIC encoder.
HEIC = Path(__file__).with_name("rotated.heic").read_bytes()


def encoded(image, kind, **options):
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
    return encoded(image.convert(mode), kind, exif=exif, **options)


@pytest.mark.parametrize(
    ("kind", "options"),
    [
        ("HEIC", {}),
        ("WEBP", {}),
        ("PNG", {"mode": "P"}),
        ("JPEG", {"mode": "CMYK"}),
        ("JPEG", {"icc_profile": b"damaged"}),
        ("MPO", {"save_all": True, "append_images": [Image.new("L", (8, 8))]}),  # an HDR gain map
    ],
)
def test_a_photo_comes_out_upright_and_without_metadata(kind, options):
    data, size = pictures.resize_photo(picture(kind, **options), 100)
    result = Image.open(io.BytesIO(data))
    assert size == (50, 100)
    assert result.getpixel((25, 10))[0] > 200 > result.getpixel((25, 90))[0]
    assert b"PhoneMaker" not in data


def test_fifty_megapixels_with_a_motion_photos_video_appended():
    data = encoded(Image.new("L", (8192, 6144), 120), "JPEG") + bytes(25_000_000)
    assert pictures.resize_photo(data, 2000)[1] == (2000, 1500)


@pytest.mark.parametrize("kind", ["HEIC", "WEBP", "JPEG", "PNG"])
def test_a_truncated_file_is_refused(kind):
    with pytest.raises(pictures.NotAPhoto):
        pictures.resize_photo(picture(kind)[:-80], 100)


def test_a_small_file_that_needs_a_gigabyte_is_refused():
    data = bytearray(picture("JPEG", progressive=True, subsampling=0))
    size = data.index(b"\xff\xc2") + 5
    data[size : size + 4] = (14_000).to_bytes(2) * 2
    with pytest.raises(pictures.PhotoTooComplex):
        pictures.resize_photo(bytes(data), 100)
