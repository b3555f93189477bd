"""Take screenshots of the main pages and of a certificate, using the example."""

import io
import os
import tempfile
from collections.abc import Collection, Iterator
from contextlib import closing, contextmanager
from datetime import datetime, timedelta
from html import escape
from pathlib import Path
from typing import get_args

import click
import pylopdf_fonts_zh_cn
import pypdfium2
from PIL import Image
from playwright.sync_api import Browser, Page, sync_playwright
from playwright.sync_api import Error as BrowserError

from deploy.county import actions
from deploy.county.client import Client
from deploy.county.clock import local_zone
from deploy.county.users import Api, User
from deploy.example import programme, tour
from deploy.example.duty import month_to_confirm, month_to_fill
from deploy.example.language import Language
from deploy.example.lifecycle import CLOCK_FILE, ExampleLifecycle
from deploy.local.chromium import find_chromium
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.stack import Stack
from deploy.pictures.catalogue import HOW_TOS, PRODUCT, REFERENCE, Shot
from deploy.pictures.images import compose_overview, crop_bottom, small_png
from deploy.pictures.tour import record_tour

# A Wednesday morning late in a month and a year, so that the pages have figures and a day shift.
_TAKEN_AT = datetime(2026, 11, 25, 10, tzinfo=local_zone())
_PHONE = (390, 844)
_DESKTOP = (1280, 860)
_HOW_TO_PHONE = (390, 620)
_HOW_TO_DESKTOP = (1200, 600)
_HOW_TO_COLOURS = 64
_ELEMENT_WAIT_MS = 5000
_OUTLINE_SCRIPT = """element => {
    const start = element.closest("summary")?.parentElement ?? element;
    for (let above = start.parentElement; above; above = above.parentElement)
        if (above.localName === "details") above.open = true;
    Object.assign(element.style, {outline: "3px solid #1668dc", outlineOffset: "3px"});
    scrollBy(0, Math.max(0, element.getBoundingClientRect().bottom + 100 - innerHeight));
}"""
_PRINTED_URL = "https://kindhours.example"
_CERTIFIED_DAYS_AGO = (85, 55)  # few enough shifts for one page
_FONT_CONFIG = "<fontconfig><dir>{folder}/fonts</dir><cachedir>{folder}</cachedir></fontconfig>"


def capture_pages(names: Collection[str] = ()) -> Iterator[tuple[str, bytes]]:
    """Yield the file name and content of the named screenshots, or of all, in both languages.

    Raises ClickException at the end if a page or the element to outline was missing.
    """
    with _run_example() as (url, users):
        _prepare(users)
        yield from _capture_pages(url, users, names)


def _prepare(users: dict[str, User]) -> None:
    """Give the volunteer a shift to check in to, the duty a proposal, and the office a notice."""
    volunteer = users["volunteer"]
    today = _TAKEN_AT.date()
    shift_id = _record_ids(volunteer)["shift"]
    entry = {"people": [{"volunteer_id": volunteer.volunteer_id}], "word": "当面同意"}
    users["organiser"].post(f"shifts/{shift_id}/entries", entry)
    notice = {
        "title": "关于报送妇女就业帮扶情况的通知",
        "audience": "county",
        "due": (today + timedelta(days=14)).isoformat(),
        "indicators": ["job_posts", "womens_groups"],
        "first": f"{today.year}-01-01",
        "last": today.isoformat(),
    }
    users["administrator"].post("office-notices", notice)
    month = "schedule/duties/{duty}/months/{month}".format(**_office_ids(users["coordinator"]))
    users["coordinator"].post(f"{month}/fill", {})


def _capture_pages(
    url: str, users: dict[str, User], names: Collection[str]
) -> Iterator[tuple[str, bytes]]:
    ids = _record_ids(users["volunteer"]) | _office_ids(users["coordinator"])
    shots = [shot for shot in (*HOW_TOS, *REFERENCE, *PRODUCT) if not names or shot.name in names]
    failures = []
    with _launch_chromium() as browser:
        page = _new_page(browser, url)
        for language in get_args(Language):
            screens = {}
            for shot in shots:
                session = {"session": users[shot.role].token()} if shot.role else {}
                _set_cookies(page, url, {"language": language, **session})
                try:
                    with_ids = shot._replace(path=shot.path.format(**ids))
                    image = _take(page, with_ids, is_how_to=shot in HOW_TOS)
                except (BrowserError, click.ClickException) as error:
                    failures.append(f"{shot.name} ({language}): {error.message}")
                    continue
                screens[shot.name] = image
                if shot in HOW_TOS:
                    yield f"how-to/{shot.name}.{language}.png", small_png(image, _HOW_TO_COLOURS)
                elif shot in REFERENCE:
                    yield f"pages/{shot.name}.{image.width}.{language}.png", small_png(image)
            if {"office", *(shot.name for shot in PRODUCT)} <= screens.keys():
                yield f"product.{language}.png", compose_overview(screens)
    if failures:
        raise click.ClickException("\n".join(failures))


def capture_certificate() -> dict[str, bytes]:
    """Return pictures of a certificate and of its verification page on a phone, by file name."""
    with _run_example(PUBLIC_URL=_PRINTED_URL) as (url, users), _launch_chromium() as browser:
        volunteer = users["volunteer"]
        first, last = (_TAKEN_AT - timedelta(days=days) for days in _CERTIFIED_DAYS_AGO)
        [certificate] = actions.issue_certificates(volunteer, first, last, "zh")
        pdf = pypdfium2.PdfDocument(actions.download_certificate(volunteer, certificate))
        path = certificate["check_url"].removeprefix(_PRINTED_URL)
        page = _new_page(browser, url)
        _set_cookies(page, url, {"language": "zh"})
        _open(page, path, _PHONE)
        check = Image.open(io.BytesIO(page.screenshot(full_page=True)))
    return {
        "certificate.png": small_png(pdf[0].render(scale=110 / 72).to_pil()),  # 110 dpi
        "certificate-check-390.png": small_png(crop_bottom(check)),
    }


def capture_tour() -> Iterator[tuple[str, bytes]]:
    """Yield the file name and content of the guided tour's pictures, in both languages."""
    with _run_example(has_tour=True) as (url, _), _launch_chromium() as browser:
        yield from record_tour(browser, url)


@contextmanager
def _run_example(
    *, has_tour: bool = False, **settings: str
) -> Iterator[tuple[str, dict[str, User]]]:
    """Run the example, stored in Chinese; yield its URL and its initial accounts by role."""
    with tempfile.TemporaryDirectory(prefix="kindhours-") as name:
        lifecycle = ExampleLifecycle(Path(name), wanted=True, language="zh", at=_TAKEN_AT)
        settings["KINDHOURS_CLOCK_FILE"] = str(Path(name) / CLOCK_FILE)
        with Stack(Path(name), environment=settings, prepare=lifecycle.prepare) as stack:
            accounts = ensure_initial_accounts(stack)
            lifecycle.complete(stack, accounts, lambda _: None)
            if not has_tour:  # the manual shows the pages as an office sees them
                tour.disable(Path(name))
            with closing(Client(stack.url, connections=1)) as client:
                api = Api(client)
                yield stack.url, {row.role: User(api, row.phone, row.password) for row in accounts}


def _record_ids(volunteer: User) -> dict[str, str]:
    """Return the ids that fill the placeholders of the catalogue."""
    activities = volunteer.get("activities?limit=50")["items"]
    now, *later = sorted(activities, key=lambda activity: str(activity["shifts"][0]["start"]))
    by_title = {activity["title"]: activity for activity in later}
    selective = next(event for event in programme.UPCOMING if event.has_selection)
    return {
        "now": now["activity_id"],
        "shift": now["shifts"][0]["shift_id"],
        "coming": by_title[programme.UPCOMING[0].title]["activity_id"],
        "short_shift": by_title[programme.FESTIVAL.title]["shifts"][0]["shift_id"],
        "selective": by_title[selective.title]["activity_id"],
        "volunteer": volunteer.volunteer_id,
    }


def _office_ids(coordinator: User) -> dict[str, str]:
    today = _TAKEN_AT.date()
    return {
        "duty": coordinator.get("schedule/duties")["items"][0]["duty_id"],
        "month": month_to_fill(today),
        "past_month": f"{month_to_confirm(today):%Y-%m}",
    }


@contextmanager
def _launch_chromium() -> Iterator[Browser]:
    """Launch Chromium with the same font on every machine. Raises ClickException without it."""
    program = find_chromium()
    as_root = ["--no-sandbox"] if os.geteuid() == 0 else []
    with tempfile.TemporaryDirectory(prefix="kindhours-") as name, sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=program,
            args=["--font-render-hinting=none", "--disable-lcd-text", *as_root],
            env={**os.environ, "FONTCONFIG_FILE": str(_write_font_config(Path(name)))},
        )
        yield browser
        browser.close()


def _write_font_config(folder: Path) -> Path:
    """Write a fontconfig file that offers only Noto Sans SC, and return its path."""
    (folder / "fonts").mkdir()
    (folder / "fonts" / "sans.otf").symlink_to(pylopdf_fonts_zh_cn.sans_path())
    path = folder / "fonts.conf"
    path.write_text(_FONT_CONFIG.format(folder=escape(str(folder))))
    return path


def _new_page(browser: Browser, url: str) -> Page:
    return browser.new_page(base_url=url, reduced_motion="reduce")


def _set_cookies(page: Page, url: str, cookies: dict[str, str]) -> None:
    page.context.clear_cookies()
    page.context.add_cookies(
        [{"name": key, "value": value, "url": url} for key, value in cookies.items()]
    )


def _open(page: Page, path: str, size: tuple[int, int]) -> None:
    page.set_viewport_size({"width": size[0], "height": size[1]})
    response = page.goto(path)
    if response is None or response.status != 200:
        raise click.ClickException(f"{path} did not return 200, so it cannot be captured")
    page.evaluate("Promise.allSettled([...document.images].map(i => (i.loading = '', i.decode())))")


def _take(page: Page, shot: Shot, *, is_how_to: bool) -> Image.Image:
    """Capture one screen. A how-to's is smaller, and leaves out the office's menu and top bar."""
    phone, desktop = (_HOW_TO_PHONE, _HOW_TO_DESKTOP) if is_how_to else (_PHONE, _DESKTOP)
    size = phone if shot.is_phone else desktop
    main = page.locator("main")
    _open(page, shot.path, size)
    for selector in shot.follow:
        link = main.locator(selector).first
        _open(page, link.evaluate("link => link.href", timeout=_ELEMENT_WAIT_MS), size)
    if shot.outline:
        main.locator(shot.outline).first.evaluate(_OUTLINE_SCRIPT, timeout=_ELEMENT_WAIT_MS)
    image = Image.open(io.BytesIO(page.screenshot()))
    if is_how_to and not shot.is_phone and (box := main.bounding_box()):
        return crop_bottom(image.crop((box["x"], max(box["y"], 0), *size)))
    return image
