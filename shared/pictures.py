"""Pictures that people upload: checked, turned upright, made small, written anew.

Writing one anew leaves out what the phone noted in it: where it was taken, by what, when. Nobody's
home is told by a picture of her (Regulations, article 20).
"""

import io
import os
import subprocess
import sys
from threading import Lock
from typing import TYPE_CHECKING

from shared import picture_decoder
from shared.refusal import Invalid, TooLarge, TooMany

if TYPE_CHECKING:
    from PIL import Image

MEGABYTES = 30
LARGEST = MEGABYTES * 1024 * 1024
MEGAPIXELS = {"JPEG": 210, "PNG": 65, "WebP": 65, "HEIC": 65}
_HEIC_BRANDS = (b"heic", b"heix", b"heim", b"heis", b"hevc", b"hevx", b"mif1", b"msf1")
_DECODING = Lock()  # one decoder at a time bounds the memory of a web process
_WAIT_SECONDS, _DECODE_SECONDS = 20, 30  # together less than nginx waits for a response
_QUALITY = 82
_LOGO_SIDE, _LOGO_COLOURS = 144, 128  # three times the size it is shown at, in a few kilobytes


class NoPhoto(Invalid):
    """Raised when no file came, or an empty one."""

    zh = "请选择照片。"
    en = "Choose a photo."


class PhotoTooLarge(TooLarge):
    zh = "照片不能超过{megabytes}MB、{megapixels}00万像素，请缩小后再传。"
    en = "A photo has at most {megabytes} MB and {megapixels} megapixels. Make it smaller first."


class NotAPhoto(Invalid):
    """Raised for anything but a complete picture in a supported format, whatever its name says."""

    zh = "只能上传 JPEG、PNG、HEIC 或 WebP 照片；这个文件不是，或已损坏。"
    en = "Photos are JPEG, PNG, HEIC or WebP files; this is none of those, or it is damaged."


class PhotoTooComplex(TooLarge):
    """Raised when a picture within the size limits exhausts the decoder's memory or time."""

    zh = "处理这张照片所需的内存或时间超出限制，请缩小后再传。"
    en = "This photo takes too much memory or time to process. Make it smaller first."


class DecoderBusy(TooMany):
    """Raised when other uploads occupy the decoder for too long."""

    zh = "正在处理的照片较多，请稍后再传。"
    en = "Many photos are being processed. Please try again in a moment."


def small_photo(data: bytes, longest: int, field: str = "photo") -> tuple[bytes, tuple[int, int]]:
    """JPEG of at most ``longest`` pixels a side, and its size.

    Raises NoPhoto, PhotoTooLarge, PhotoTooComplex or NotAPhoto for ``field``, and DecoderBusy.
    """
    from PIL import Image

    shape = _opened(data, longest, field)
    plain = Image.new("RGB", shape.size, "white")
    plain.paste(shape, mask=shape.getchannel("A"))
    written = io.BytesIO()
    plain.save(written, "JPEG", quality=_QUALITY, optimize=True, progressive=True)
    return written.getvalue(), plain.size


def small_logo(data: bytes, field: str = "logo") -> bytes:
    """PNG of a few kilobytes; what is transparent stays so. Raises as ``small_photo`` does."""
    from PIL import Image

    few = _opened(data, _LOGO_SIDE, field).quantize(_LOGO_COLOURS, Image.Quantize.FASTOCTREE)
    written = io.BytesIO()
    few.save(written, "PNG", optimize=True)
    return written.getvalue()


def format_of(data: bytes) -> str | None:
    """Return the picture's format by its first bytes, or None if it is not supported."""
    if data.startswith(b"\xff\xd8\xff"):
        return "JPEG"
    if data.startswith(b"\x89PNG\r\n\x1a\n"):
        return "PNG"
    if data[:4] == b"RIFF" and data[8:12] == b"WEBP":
        return "WebP"
    return "HEIC" if data[4:8] == b"ftyp" and data[8:12] in _HEIC_BRANDS else None


def _opened(data: bytes, longest: int, field: str) -> "Image.Image":
    from PIL import Image  # 12 MB of a process that most never need

    if not data:
        raise NoPhoto(field=field)
    kind = format_of(data)
    if len(data) > LARGEST:
        raise _too_large(kind or "JPEG", field)
    if kind is None:
        raise NotAPhoto(field=field)
    result = _run_decoder(data, kind, longest, field)
    if result.returncode == picture_decoder.EXIT_TOO_LARGE:
        raise _too_large(kind, field)
    if result.returncode == picture_decoder.EXIT_UNREADABLE:
        raise NotAPhoto(field=field)
    # Native code aborts when it runs out of memory, and so does a container's limit.
    if result.returncode == picture_decoder.EXIT_NO_MEMORY or result.returncode < 0:
        raise PhotoTooComplex(field=field)
    if result.returncode:
        raise RuntimeError(f"picture decoder failed: {result.stderr.decode(errors='replace')}")
    return Image.open(io.BytesIO(result.stdout), formats=["PNG"]).convert("RGBA")


def _run_decoder(
    data: bytes, kind: str, longest: int, field: str
) -> subprocess.CompletedProcess[bytes]:
    arguments = [kind, str(longest), str(MEGAPIXELS[kind] * 1_000_000)]
    # The decoder reads untrusted files, so it is not given the service's keys.
    inherited = {
        name: os.environ[name] for name in ("PYTHONPATH", "LD_LIBRARY_PATH") if name in os.environ
    }
    if not _DECODING.acquire(timeout=_WAIT_SECONDS):
        raise DecoderBusy(seconds=10)
    try:
        return subprocess.run(
            [sys.executable, "-P", picture_decoder.__file__, *arguments],
            input=data,
            env={**inherited, "VIPS_CONCURRENCY": "1"},
            capture_output=True,
            timeout=_DECODE_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise PhotoTooComplex(field=field) from None
    finally:
        _DECODING.release()


def _too_large(kind: str, field: str) -> PhotoTooLarge:
    return PhotoTooLarge(field=field, megabytes=MEGABYTES, megapixels=MEGAPIXELS[kind])
