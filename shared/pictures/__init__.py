"""Validate, rotate, resize and re-encode uploaded images.

Re-encoding strips metadata such as location, device and time, so a photo cannot reveal where
someone lives (Regulations, article 20).
"""

import io
import os
import subprocess
import sys
from threading import Lock
from typing import TYPE_CHECKING

from shared.parsing.files import FileKind, find_kind
from shared.pictures import decoder
from shared.refusal import Invalid, TooLarge, TooMany

if TYPE_CHECKING:
    from PIL import Image

MEGABYTES = 30
MAX_BYTES = MEGABYTES * 1024 * 1024
MEGAPIXELS = {"JPEG": 210, "PNG": 65, "WebP": 65, "HEIC": 65}
_FORMAT_BY_KIND: dict[FileKind | None, str] = {
    "jpeg": "JPEG",
    "png": "PNG",
    "webp": "WebP",
    "heic": "HEIC",
}
_DECODING = Lock()  # one decoder at a time bounds the memory of a web process
_WAIT_SECONDS = 20  # together with the decoder's limit, less than nginx waits for a response
_QUALITY = 82
_LOGO_SIDE = 144  # three times the size that a logo is shown at
_LOGO_COLOURS = 128  # keeps it to a few kilobytes


class NoPhoto(Invalid):
    zh = "请选择照片。"
    en = "Choose a photo."


class PhotoTooLarge(TooLarge):
    zh = "照片不能超过{megabytes}MB、{megapixels}00万像素，请缩小后再传。"
    en = "The photo must be no larger than {megabytes} MB and {megapixels} megapixels."


class NotAPhoto(Invalid):
    """Raised for anything but a complete picture in a supported format, whatever its name says."""

    zh = "只能上传 JPEG、PNG、HEIC 或 WebP 照片。该文件格式不符或已损坏。"
    en = "The file is damaged or in the wrong format. Upload a JPEG, PNG, HEIC or WebP photo."


class PhotoTooComplex(TooLarge):
    """Raised when a picture within the size limits exhausts the decoder's memory or time."""

    zh = "这张照片太大，无法处理。请缩小后再传。"
    en = "This photo takes too much memory or time to process. Make it smaller first."


class DecoderBusy(TooMany):
    zh = "正在处理的照片较多，请稍后再传。"
    en = "Many photos are being processed. Please try again in a moment."


def resize_photo(data: bytes, longest: int, field: str = "photo") -> tuple[bytes, tuple[int, int]]:
    """Return a JPEG of at most ``longest`` pixels a side, and its dimensions.

    Raises NoPhoto, PhotoTooLarge, PhotoTooComplex or NotAPhoto for ``field``, and DecoderBusy.
    """
    from PIL import Image

    image = _decode_image(data, longest, field)
    flattened = Image.new("RGB", image.size, "white")
    flattened.paste(image, mask=image.getchannel("A"))
    buffer = io.BytesIO()
    flattened.save(buffer, "JPEG", quality=_QUALITY, optimize=True, progressive=True)
    return buffer.getvalue(), flattened.size


def resize_logo(data: bytes) -> bytes:
    """Return a PNG of a few kilobytes, keeping transparency. Raises the same errors as photos."""
    from PIL import Image

    quantised = _decode_image(data, _LOGO_SIDE, "logo").quantize(
        _LOGO_COLOURS, Image.Quantize.FASTOCTREE
    )
    buffer = io.BytesIO()
    quantised.save(buffer, "PNG", optimize=True)
    return buffer.getvalue()


def format_of(data: bytes) -> str | None:
    """Return the picture's format by its first bytes, or None if it is not supported."""
    return _FORMAT_BY_KIND.get(find_kind(data))


def _decode_image(data: bytes, longest: int, field: str) -> "Image.Image":
    if not data:
        raise NoPhoto(field=field)
    kind = format_of(data)
    if len(data) > MAX_BYTES:
        raise _too_large(kind or "JPEG", field)
    if kind is None:
        raise NotAPhoto(field=field)
    result = _run_decoder(data, kind, longest, field)
    if result.returncode == decoder.EXIT_TOO_LARGE:
        raise _too_large(kind, field)
    if result.returncode == decoder.EXIT_UNREADABLE:
        raise NotAPhoto(field=field)
    # Native code aborts when it runs out of memory, and so does a container's limit.
    if result.returncode == decoder.EXIT_NO_MEMORY or result.returncode < 0:
        raise PhotoTooComplex(field=field)
    if result.returncode:
        raise RuntimeError(f"picture decoder failed: {result.stderr.decode(errors='replace')}")
    return _read_pixels(result.stdout, longest, field)


def _read_pixels(output: bytes, longest: int, field: str) -> "Image.Image":
    """Build an image from the decoder's output, which is as untrusted as its input."""
    from PIL import Image  # imported lazily: it adds 12 MB that most processes never need

    header = decoder.HEADER
    width, height = header.unpack_from(output.ljust(header.size, b"\0"))
    pixels = output[header.size :]
    if not pixels or max(width, height) > longest or len(pixels) != 4 * width * height:
        raise NotAPhoto(field=field)
    return Image.frombytes("RGBA", (width, height), pixels)


def _run_decoder(
    data: bytes, kind: str, longest: int, field: str
) -> subprocess.CompletedProcess[bytes]:
    arguments = [kind, str(longest), str(MEGAPIXELS[kind] * 1_000_000)]
    # The decoder reads untrusted files, so it is not given the service's keys. It cannot open
    # temporary files either, so libvips must keep large pictures in memory.
    inherited = {
        name: os.environ[name] for name in ("PYTHONPATH", "LD_LIBRARY_PATH") if name in os.environ
    }
    if not _DECODING.acquire(timeout=_WAIT_SECONDS):
        raise DecoderBusy(seconds=10)
    try:
        return subprocess.run(
            [sys.executable, "-P", decoder.__file__, *arguments],
            input=data,
            env={**inherited, "VIPS_CONCURRENCY": "1", "VIPS_DISC_THRESHOLD": "10g"},
            capture_output=True,
            timeout=decoder.MAX_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise PhotoTooComplex(field=field) from None
    finally:
        _DECODING.release()


def _too_large(kind: str, field: str) -> PhotoTooLarge:
    return PhotoTooLarge(field=field, megabytes=MEGABYTES, megapixels=MEGAPIXELS[kind])
