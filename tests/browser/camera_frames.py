"""Simulate camera frames of a QR code, and decode them with the product's reader."""

import base64
import io
import random
from dataclasses import dataclass
from pathlib import Path

from PIL import Image, ImageFilter
from playwright.sync_api import Locator, Page

_SCRIPTS = Path("services/activities/core/attendance/static")
_READ = """async (address) => {
  const picture = new Image();
  picture.src = address;
  await picture.decode();
  const canvas = document.createElement('canvas');
  canvas.width = picture.naturalWidth;
  canvas.height = picture.naturalHeight;
  const paper = canvas.getContext('2d');
  paper.drawImage(picture, 0, 0);
  return readQrImage(paper.getImageData(0, 0, canvas.width, canvas.height));
}"""


@dataclass(frozen=True, slots=True)
class View:
    """A code's position before the camera.

    Its side in pixels of a frame 640 wide, rotation in degrees, tilt as a fraction, blur in pixels,
    and unevenness of the light from 0 to 1.
    """

    side: int = 300
    turn: int = 7
    tilt: float = 0.05
    blur: float = 0.8
    shade: float = 0.3
    seed: int = 1


def photograph_code(code: Image.Image, view: View) -> bytes:
    """A JPEG of ``code`` on a table."""
    chance = random.Random(view.seed)
    wide, high = 640, 480
    table = Image.effect_noise((wide, high), 60).convert("RGB")
    flat = code.convert("RGB").resize((view.side, view.side))
    off = [chance.uniform(-view.tilt, view.tilt) for _ in range(4)]
    size, whole = flat.size, Image.new("L", flat.size, 255)
    # Perspective: x and y in the flat code, divided by a growing depth.
    lens = [1 + view.tilt, off[0], 0, off[1], 1 + view.tilt, 0]
    lens += [off[2] / view.side, off[3] / view.side]
    tilted, mask = (
        image.transform(size, Image.Transform.PERSPECTIVE, lens, Image.Resampling.BICUBIC).rotate(
            view.turn, Image.Resampling.BICUBIC, expand=True
        )
        for image in (flat, whole)
    )
    left, top = (wide - tilted.width) // 2, (high - tilted.height) // 2
    table.paste(tilted, (left, top), mask)
    light = Image.linear_gradient("L").resize((wide, high)).convert("RGB")
    table = Image.blend(table, light, view.shade).filter(ImageFilter.GaussianBlur(view.blur))
    file = io.BytesIO()
    table.save(file, "JPEG", quality=70)
    return file.getvalue()


def photograph_element(element: Locator, view: View | None = None) -> bytes:
    """Return a simulated camera JPEG of a page element."""
    return photograph_code(Image.open(io.BytesIO(element.screenshot())), view or View())


def load_reader(page: Page) -> None:
    """Load the product's QR reader into an empty page."""
    for name in ("qr_decoder.js", "qr_locator.js"):
        page.add_script_tag(path=_SCRIPTS / name)


def read(page: Page, jpeg: bytes) -> str | None:
    """Decode the QR code in a picture, on a page prepared by ``load_reader``."""
    text: str | None = page.evaluate(
        _READ, f"data:image/jpeg;base64,{base64.b64encode(jpeg).decode()}"
    )
    return text
