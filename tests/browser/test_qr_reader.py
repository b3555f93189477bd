"""The product's QR reader decodes codes from an independent library, flat and photographed.

``_PERSONAL`` is the text of a volunteer's own code and ``_SCREEN`` that of the organiser's check-in
screen. A ``View`` describes a simulated photograph. ``read`` runs the JavaScript reader on it and
returns the text, or None.
"""

import io
from collections.abc import Iterator

import pytest
import segno
from PIL import Image
from playwright.sync_api import Browser, Page

from tests.browser.camera_frames import View, load_reader, photograph_code, read

_PERSONAL = "KH1-x6JdQ0a9-_3Vh2Lw8TzYkR1mNf5cBpSuE7oG"
_SCREEN = "https://kindhours.example.cn/c/AQIDBAUGBwgJCgsMDQ4PEBESExQVFhcYGRobHB0eHyA"
_VIEWS = (
    View(),
    View(side=180, turn=0, tilt=0, blur=0.4),
    View(turn=-38, tilt=0.1, seed=2),
    View(turn=90, shade=0.5, seed=3),
    View(turn=173, tilt=0.15, blur=1.2, seed=4),
    View(side=420, turn=4, tilt=0.1, seed=5),
)


@pytest.fixture(scope="module")
def page(chromium: Browser) -> Iterator[Page]:
    """An empty page with the QR reader loaded."""
    context = chromium.new_context()
    reader_page = context.new_page()
    load_reader(reader_page)
    yield reader_page
    context.close()


def draw_code(text: str) -> Image.Image:
    file = io.BytesIO()
    segno.make(text).save(file, kind="png", scale=10)
    return Image.open(io.BytesIO(file.getvalue()))


@pytest.mark.parametrize("text", [_PERSONAL, _SCREEN], ids=["personal", "screen"])
@pytest.mark.parametrize("view", _VIEWS, ids=str)
def test_a_photographed_code_is_decoded(page: Page, text: str, view: View) -> None:
    """Turned, tilted, out of focus, in uneven light."""
    assert read(page, photograph_code(draw_code(text), view)) == text


def test_every_version_level_and_text_mode_is_decoded(page: Page) -> None:
    """QR versions 1 to 10 at each error correction level, with up to four squares flipped."""
    grids = []
    for version in range(1, 11):
        for level in "LMQH":
            for text in ("3141592", "KH 1:2", "爱-é"):
                code = segno.make(text, version=version, error=level, boost_error=False)
                rows = [list(row) for row in code.matrix]
                for at in range(4 if version > 1 else 1):
                    rows[-2 - at][-2] ^= 1
                grids.append((text, rows))
    decoded = page.evaluate(
        "(all) => all.map(([, rows]) => decodeQrGrid((x, y) => rows[y][x] ? 1 : 0, rows.length))",
        grids,
    )
    assert decoded == [text for text, _ in grids]


def test_noise_and_a_torn_code_are_not_decoded(page: Page) -> None:
    blank = Image.effect_noise((300, 300), 90)
    torn = draw_code(_PERSONAL)
    torn.paste(255, (0, 0, torn.width // 2, torn.height // 2))
    assert read(page, photograph_code(blank, View())) is None
    assert read(page, photograph_code(torn, View())) is None
