"""Record the guided tour: the README's animation and the guide's two pictures."""

import io
from collections.abc import Iterator
from typing import get_args

from PIL import Image
from playwright.sync_api import Browser, Page

from deploy.example.language import Language
from deploy.pictures.images import crop_bottom, small_gif, small_png

_WAIT_MS = 30_000
_SETTLE_MS = 2_000
_STEP_MS = 3_000
_NEXT = "#stage-lead .btn-primary"
# Each stage, and what its screens or its strip show once they have caught up.
_STAGES = {
    "publish": ("organiser", "#sheet"),
    "sign_up": ("organiser", "#group-text"),
    "check_in": ("volunteer", ".hero a[href='/c']"),
    "check_out": ("organiser", ".day-row[data-state=here]"),
    "credited": ("organiser", "tbody tr >> nth=0"),
    "roster": ("organiser", "tbody tr >> nth=3"),
}


def record_tour(browser: Browser, url: str) -> Iterator[tuple[str, bytes]]:
    """Yield file names and pictures. Both languages watch one tour."""
    pages = {language: _start(browser, url, language) for language in get_args(Language)}
    films: dict[str, dict[str, Image.Image]] = {language: {} for language in pages}
    leader = next(iter(pages.values()))
    for stage in _STAGES:
        for language, page in pages.items():
            films[language][stage] = _capture_stage(page, stage)
        if stage == "credited":  # the last step changes no record, so each browser takes it
            for page in pages.values():
                page.click(_NEXT)
        elif stage != "roster":
            leader.click(_NEXT)
    for language, page in pages.items():
        page.goto("/activities/tour?show=jobs")
        film = films[language]
        film["jobs"] = _capture(page)
        yield f"tour.{language}.gif", small_gif([*film.values()], _STEP_MS)
        yield f"pages/tour.1280.{language}.png", small_png(film["check_out"])
        yield f"pages/tour-jobs.1280.{language}.png", small_png(crop_bottom(film["jobs"]))


def _start(browser: Browser, url: str, language: str) -> Page:
    page = browser.new_page(base_url=url, viewport={"width": 1280, "height": 800})
    page.set_default_timeout(_WAIT_MS)
    page.goto(f"/?lang={language}")
    page.click(".tour-offer .btn-primary")
    return page


def _capture_stage(page: Page, stage: str) -> Image.Image:
    screen, selector = _STAGES[stage]
    page.wait_for_selector(f"#stage[data-state^={stage}]")
    page.frame_locator(f"#screen-{screen}").locator(selector).wait_for()
    page.wait_for_timeout(_SETTLE_MS)
    return _capture(page)


def _capture(page: Page) -> Image.Image:
    page.mouse.move(0, 0)
    page.evaluate("document.activeElement.blur()")
    return Image.open(io.BytesIO(page.screenshot(animations="disabled")))
