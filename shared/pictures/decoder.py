"""Decode one uploaded picture in a process of its own; ``shared.pictures`` runs this file.

Arguments: format, longest side, pixel limit. Reads the file from stdin and writes ``HEADER`` and
the upright sRGB pixels with alpha to stdout, so that the caller parses no picture format at all. A
separate process can be confined, returns its memory when it exits, and cannot take the web server
down by crashing.
"""

import resource
import struct
import sys
from importlib import import_module
from typing import Any

MAX_MEMORY_BYTES = 640 * 1024 * 1024
MAX_SECONDS = 30
HEADER = struct.Struct("!II")
"""The width and height."""
EXIT_TOO_LARGE = 3
EXIT_UNREADABLE = 4
EXIT_NO_MEMORY = 5


def confine() -> None:
    """Limit memory and CPU time, and forbid opening files and sockets.

    The process runs as the service's user, who can read the secrets from files and from /proc.
    """
    limits = {resource.RLIMIT_CPU: MAX_SECONDS, resource.RLIMIT_CORE: 0, resource.RLIMIT_NOFILE: 0}
    if sys.platform == "linux":  # other systems do not count mapped memory
        limits[resource.RLIMIT_DATA] = MAX_MEMORY_BYTES
    for kind, limit in limits.items():
        resource.setrlimit(kind, (limit, limit))


def _shrink(data: bytes, kind: str, longest: int, max_pixels: int) -> bytes:
    import pyvips

    pyvips.block_untrusted_set(True)
    try:
        if kind == "HEIC":
            small = _open_heic(data, max_pixels).thumbnail_image(longest, size="down")
        else:
            header = pyvips.Image.new_from_buffer(data, "", access="sequential")
            _check_size(header.width, header.height, max_pixels)
            small = pyvips.Image.thumbnail_buffer(
                data, longest, size="down", option_string="fail_on=truncated"
            )
        if small.get_typeof("icc-profile-data"):  # phones use Display P3
            small = small.icc_transform("srgb")
        small = small.colourspace("srgb").cast("uchar")
        rgba = small if small.hasalpha() else small.addalpha()
        return HEADER.pack(rgba.width, rgba.height) + bytes(rgba.write_to_memory())
    except pyvips.Error as error:
        raise ValueError(str(error)) from error


def _open_heic(data: bytes, max_pixels: int) -> Any:
    """Decode the primary image, which libheif also rotates. Our libvips has no HEVC decoder."""
    import pillow_heif
    import pyvips

    photo = pillow_heif.open_heif(data)
    width, height = photo.size
    _check_size(width, height, max_pixels)
    pixels = bytes(photo.data)  # the view would dangle once ``photo`` is collected
    bands = len(photo.mode)
    image = pyvips.Image.new_from_memory(pixels, *photo.size, bands, "uchar")
    image = image.copy(interpretation="srgb" if bands >= 3 else "b-w")
    if profile := photo.info.get("icc_profile"):
        image.set_type(pyvips.GValue.blob_type, "icc-profile-data", profile)
    return image


def _check_size(width: int, height: int, max_pixels: int) -> None:
    if width * height > max_pixels:
        sys.exit(EXIT_TOO_LARGE)


def main() -> None:
    """Convert stdin to stdout, or exit with one of the codes above."""
    kind, longest, max_pixels = sys.argv[1:]
    # Load the libraries now, because no file can be opened after confine().
    import_module("pyvips")
    if kind == "HEIC":
        import_module("pillow_heif")
    confine()
    try:
        pixels = _shrink(sys.stdin.buffer.read(), kind, int(longest), int(max_pixels))
    except (MemoryError, EOFError, RuntimeError, SyntaxError, ValueError) as error:
        # libvips begins every failed read of pixels with this phrase, whatever the cause.
        cause = repr(error).lower().replace("unable to write to memory", "")
        sys.exit(EXIT_NO_MEMORY if "memory" in cause else EXIT_UNREADABLE)
    sys.stdout.buffer.write(pixels)


if __name__ == "__main__":
    main()
