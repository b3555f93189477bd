"""Photos are accepted as phones save them, in bounded memory.

``resize_photo(data, longest_side)`` returns (JPEG bytes, (width, height)), and decodes in a
separate, confined process. EXIF tag 274 is the orientation, and 271 the camera's maker.
"""

import io
import random
import subprocess
import sys

import pillow_heif
import pytest
from PIL import Image

from shared import pictures
from tests.unit.shared.pictures.photos_helpers import HEIC, encode_image, picture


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


def test_a_50_megapixel_photo_with_an_appended_video_is_accepted():
    data = encode_image(Image.new("L", (8192, 6144), 120), "JPEG") + bytes(25_000_000)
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


def test_the_heic_decoder_has_the_known_vulnerabilities_fixed():
    assert tuple(map(int, pillow_heif.libheif_version().split("."))) >= (1, 23, 5)


@pytest.mark.parametrize("mode", ["L", "LA", "RGBA", "I;16", "1"])
def test_a_png_of_any_colour_type_is_accepted(mode):
    data, size = pictures.resize_photo(encode_image(Image.new(mode, (40, 20)), "PNG"), 100)
    expected = 255 if "A" in mode else 0  # transparent becomes white
    assert size == (40, 20)
    assert Image.open(io.BytesIO(data)).getpixel((5, 5)) == (expected,) * 3


def test_a_large_sideways_picture_needs_no_temporary_file():
    exif = Image.Exif()
    exif[274] = 6
    data = encode_image(Image.new("RGB", (7000, 5200), "red"), "JPEG", exif=exif)
    assert pictures.resize_photo(data, 3000)[1] == (2229, 3000)


@pytest.mark.parametrize("kind", ["HEIC", "WEBP", "JPEG", "PNG"])
def test_a_damaged_picture_is_decoded_or_refused(kind):
    generator = random.Random(kind)
    for _ in range(3):
        data = bytearray(picture(kind))
        for position in generator.sample(range(16, len(data)), 6):
            data[position] = generator.randrange(256)
        try:
            _, size = pictures.resize_photo(bytes(data), 100)
        except (pictures.NotAPhoto, pictures.PhotoTooLarge, pictures.PhotoTooComplex):
            continue
        assert max(size) <= 100


def replace_decoder(monkeypatch, tmp_path, source):
    script = tmp_path / "decoder.py"
    script.write_text(source)
    monkeypatch.setattr(pictures.decoder, "__file__", str(script))


def test_the_decoder_gets_no_secrets(monkeypatch, tmp_path):
    monkeypatch.setenv("IDENTITY_KEYS", "secret")
    replace_decoder(monkeypatch, tmp_path, "import os; raise SystemExit(str(sorted(os.environ)))")
    with pytest.raises(RuntimeError, match="VIPS_CONCURRENCY") as failure:
        pictures.resize_photo(HEIC, 100)
    assert "IDENTITY_KEYS" not in str(failure.value)


@pytest.mark.parametrize(
    ("source", "refusal"),
    [
        ("import os; os.abort()", pictures.PhotoTooComplex),
        ("import time; time.sleep(600)", pictures.PhotoTooComplex),
        ("", pictures.NotAPhoto),
        ("print('not pixels')", pictures.NotAPhoto),
    ],
)
def test_a_decoder_that_misbehaves_leads_to_a_refusal(monkeypatch, tmp_path, source, refusal):
    replace_decoder(monkeypatch, tmp_path, source)
    if "sleep" in source:
        monkeypatch.setattr(pictures.decoder, "MAX_SECONDS", 0.2)
    with pytest.raises(refusal):
        pictures.resize_photo(HEIC, 100)


@pytest.mark.parametrize("action", ["open(sys.executable)", "socket.socketpair()"])
def test_the_confined_decoder_opens_no_file_or_socket(action):
    source = f"import socket, sys; from shared.pictures.decoder import confine; confine(); {action}"
    result = subprocess.run([sys.executable, "-c", source], capture_output=True, text=True)
    assert "Too many open files" in result.stderr


@pytest.mark.parametrize("kind", ["WEBP", "JPEG", "PNG"])
def test_a_picture_cut_off_among_its_pixels_is_called_damaged(kind):
    noise = Image.frombytes("RGB", (400, 400), random.Random(1).randbytes(480_000))
    with pytest.raises(pictures.NotAPhoto):
        pictures.resize_logo(encode_image(noise, kind)[:3000])
