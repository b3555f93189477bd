"""Capture a certificate's PDF and its verification page as PNG."""

import io
import subprocess
import tempfile
from pathlib import Path

import pypdfium2
from PIL import Image, ImageChops

from deploy.local.chromium import find_chromium
from deploy.pictures.sample_certificate import serve_sample_certificate

_PHONE = (390, 2400)  # the page's own width, and more than its height
_COLOURS = 256


def capture_certificate() -> dict[str, bytes]:
    """Return pictures of a certificate and of its verification page on a phone, by file name."""
    with serve_sample_certificate() as sample:
        return {
            "certificate.png": _first_page(sample.paper),
            "certificate-check-390.png": _screenshot(sample.check, *_PHONE),
        }


def _first_page(pdf: bytes) -> bytes:
    """Render the first page at 110 dpi."""
    return small_png(pypdfium2.PdfDocument(pdf)[0].render(scale=110 / 72).to_pil())


def _screenshot(url: str, width: int, height: int) -> bytes:
    """Take a full-page screenshot. Raises ClickException without Chromium."""
    browser = find_chromium()
    with tempfile.TemporaryDirectory(prefix="kindhours-") as folder:
        file = Path(folder) / "page.png"
        command = [
            browser,
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--hide-scrollbars",
            "--lang=zh-CN",
            "--accept-lang=zh-CN",
            f"--user-data-dir={folder}/profile",
            f"--window-size={width},{height}",
            f"--screenshot={file}",
            url,
        ]
        subprocess.run(command, check=True, capture_output=True, timeout=120)
        return small_png(_crop_bottom(Image.open(file)))


def _crop_bottom(page: Image.Image) -> Image.Image:
    """Crop the blank space below the page."""
    rgb = page.convert("RGB")
    background = Image.new("RGB", rgb.size, rgb.getpixel((0, rgb.height - 1)))
    bounds = ImageChops.difference(rgb, background).getbbox()
    return rgb.crop((0, 0, rgb.width, min(rgb.height, bounds[3] + 24 if bounds else 1)))


def small_png(image: Image.Image) -> bytes:
    """Encode as a palette PNG, which suits text and is a quarter of the size."""
    out = io.BytesIO()
    image.convert("RGB").quantize(_COLOURS).save(out, "PNG", optimize=True)
    return out.getvalue()
