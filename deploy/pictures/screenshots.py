"""Take screenshots of the main pages and of a certificate, using the example."""

import io
import os
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import datetime, timedelta
from html import escape
from pathlib import Path
from typing import NamedTuple, get_args

import click
import pylopdf_fonts_zh_cn
import pypdfium2
from PIL import Image
from playwright.sync_api import Browser, sync_playwright

from deploy.county import actions
from deploy.county.client import Client
from deploy.county.clock import local_zone
from deploy.county.users import Api, User
from deploy.example import programme, tour
from deploy.example.duty import proposed_month
from deploy.example.language import Language
from deploy.example.lifecycle import ExampleLifecycle
from deploy.local.chromium import find_chromium
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.stack import Stack
from deploy.pictures.images import compose_overview, crop_bottom, small_png

_PHONE, _DESKTOP = 390, 1280
_SCREEN_HEIGHT = {_PHONE: 844, _DESKTOP: 860}
_PRINTED_URL = "https://kindhours.example"
_CERTIFIED_DAYS_AGO = (85, 55)  # few enough shifts for one page
_FONT_CONFIG = "<fontconfig><dir>{folder}/fonts</dir><cachedir>{folder}</cachedir></fontconfig>"


class PageSpec(NamedTuple):
    """A page to capture. ``path`` has ``{id}`` placeholders; a visitor's ``role`` is empty.

    A ``width`` of 0 leaves the page out of the manual.
    """

    name: str
    role: str
    path: str
    width: int = _PHONE


PAGES = (
    PageSpec("front", "volunteer", "/"),
    PageSpec("activity", "volunteer", "/activities/{coming}"),
    PageSpec("my-shifts", "volunteer", "/my/shifts", 0),
    PageSpec("check-in", "volunteer", "/c"),
    PageSpec("my-hours", "volunteer", "/hours"),
    PageSpec("public", "", "/public", 0),
    PageSpec("organise", "organiser", "/organise?all=1"),
    PageSpec("publish", "organiser", "/organise/new"),
    PageSpec("screen", "organiser", "/onsite/{shift}/screen"),
    PageSpec("roll", "organiser", "/onsite/{shift}"),
    PageSpec("office", "coordinator", "/office", _DESKTOP),
    PageSpec("schedule", "coordinator", "/office/schedule?shift={short_shift}", _DESKTOP),
    PageSpec("duty", "coordinator", "/office/schedule/duties/{duty}?month={month}", _DESKTOP),
    PageSpec("rosters", "coordinator", "/office/rosters?show=1&activity_id={now}", _DESKTOP),
    PageSpec("overview", "coordinator", "/office/overview", _DESKTOP),
    PageSpec("people", "coordinator", "/office/people", _DESKTOP),
    PageSpec("person", "coordinator", "/office/people/{volunteer}", _DESKTOP),
)


def capture_pages() -> dict[str, bytes]:
    """Return the screenshots and the overview picture in both languages, by file name."""
    with _run_example() as (url, users):
        return _capture_pages(url, users)


def _capture_pages(url: str, users: dict[str, User]) -> dict[str, bytes]:
    pictures, ids = {}, _record_ids(users["volunteer"]) | _duty_ids(users["coordinator"])
    with _launch_chromium() as browser:
        for language in get_args(Language):
            screenshots = {}
            for name, role, path, width in (page for page in PAGES if page.width):
                session = {"session": users[role].token()} if role else {}
                cookies = {"language": language, **session}
                shot = _screenshot(browser, url, path.format(**ids), width, cookies)
                # The menu is fixed to the bottom of a phone's first screen.
                screenshots[name] = shot.crop((0, 0, width, _SCREEN_HEIGHT[width]))
                pictures[f"pages/{name}.{width}.{language}.png"] = small_png(screenshots[name])
            pictures[f"product.{language}.png"] = compose_overview(screenshots)
    return pictures


def capture_certificate() -> dict[str, bytes]:
    """Return pictures of a certificate and of its verification page on a phone, by file name."""
    with _run_example(PUBLIC_URL=_PRINTED_URL) as (url, users), _launch_chromium() as browser:
        volunteer, now = users["volunteer"], datetime.now(local_zone())
        first, last = (now - timedelta(days=days) for days in _CERTIFIED_DAYS_AGO)
        [certificate] = actions.issue_certificates(volunteer, first, last, "zh")
        pdf = pypdfium2.PdfDocument(actions.download_certificate(volunteer, certificate))
        path = certificate["check_url"].removeprefix(_PRINTED_URL)
        check = _screenshot(browser, url, path, _PHONE, {"language": "zh"})
    return {
        "certificate.png": small_png(pdf[0].render(scale=110 / 72).to_pil()),  # 110 dpi
        "certificate-check-390.png": small_png(crop_bottom(check)),
    }


@contextmanager
def _run_example(**settings: str) -> Iterator[tuple[str, dict[str, User]]]:
    """Run the example, stored in Chinese; yield its URL and its initial accounts by role."""
    with tempfile.TemporaryDirectory(prefix="kindhours-") as name:
        lifecycle = ExampleLifecycle(Path(name), wanted=True, language="zh")
        with Stack(Path(name), environment=settings, prepare=lifecycle.prepare) as stack:
            accounts = ensure_initial_accounts(stack)
            lifecycle.complete(stack, accounts, lambda _: None)
            tour.disable(Path(name))  # the manual shows the pages as an office sees them
            with closing(Client(stack.url, connections=1)) as client:
                api = Api(client)
                yield stack.url, {row.role: User(api, row.phone, row.password) for row in accounts}


def _record_ids(volunteer: User) -> dict[str, str]:
    """Return the ids that fill the placeholders in ``PAGES``."""
    activities = volunteer.get("activities?limit=50")["items"]
    now, *later = sorted(activities, key=lambda activity: str(activity["shifts"][0]["start"]))
    by_title = {activity["title"]: activity for activity in later}
    return {
        "now": now["activity_id"],
        "shift": now["shifts"][0]["shift_id"],
        "coming": by_title[programme.UPCOMING[0].title]["activity_id"],
        "short_shift": by_title[programme.FESTIVAL.title]["shifts"][0]["shift_id"],
        "volunteer": volunteer.volunteer_id,
    }


def _duty_ids(coordinator: User) -> dict[str, str]:
    [duty] = coordinator.get("schedule/duties")["items"]
    return {"duty": duty["duty_id"], "month": proposed_month(datetime.now(local_zone()).date())}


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


def _screenshot(
    browser: Browser, url: str, path: str, width: int, cookies: dict[str, str]
) -> Image.Image:
    """Capture a page at its full height."""
    context = browser.new_context(
        base_url=url,
        viewport={"width": width, "height": _SCREEN_HEIGHT[width]},
        reduced_motion="reduce",
    )
    context.add_cookies(
        [{"name": key, "value": value, "url": url} for key, value in cookies.items()]
    )
    with context:
        page = context.new_page()
        response = page.goto(path, wait_until="networkidle")
        if response is None or response.status != 200:
            raise click.ClickException(f"{path} did not return 200, so it cannot be captured")
        return Image.open(io.BytesIO(page.screenshot(full_page=True)))
