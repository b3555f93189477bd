"""Take screenshots of the main pages, using the example data."""

import io
import os
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple, get_args

import click
from PIL import Image
from playwright.sync_api import Browser, sync_playwright

from deploy.demo.client import Client
from deploy.example import tour
from deploy.example.language import Language
from deploy.example.lifecycle import ExampleLifecycle
from deploy.local.chromium import find_chromium
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.stack import Stack
from deploy.pictures.certificate_pictures import small_png
from deploy.pictures.product import compose_overview
from deploy.pictures.today import Today

_MAX_HEIGHT = {390: 1400, 1280: 1100}  # by width; longer pages are cropped


class PageSpec(NamedTuple):
    """A page to capture: picture name, viewer's role, path with ``{id}`` placeholders, and viewport
    width (0 leaves it out of the manual).
    """

    name: str
    who: str
    path: str
    width: int = 390


PAGES = (
    PageSpec("front", "volunteer", "/"),
    PageSpec("activity", "volunteer", "/activities/{coming}"),
    PageSpec("my-shifts", "volunteer", "/my/shifts", 0),
    PageSpec("check-in", "volunteer", "/c"),
    PageSpec("my-hours", "volunteer", "/hours"),
    PageSpec("public", "", "/public", 0),
    PageSpec("organise", "organiser", "/organise?all=1"),
    PageSpec("publish", "organiser", "/organise/new?from={coming}"),
    PageSpec("screen", "organiser", "/onsite/{shift}/screen"),
    PageSpec("roll", "organiser", "/onsite/{shift}/roll"),
    PageSpec("office", "coordinator", "/office", 1280),
    PageSpec("rosters", "coordinator", "/office/rosters?show=1&activity_id={now}", 1280),
)


def pages() -> dict[str, bytes]:
    """Return the screenshots and the overview picture in both languages, by file name."""
    pictures = {}
    for language in get_args(Language):
        selected = [page for page in PAGES if page.width]
        with _example(language) as (url, today), chromium() as browser:
            screenshots = {
                page.name: _screenshot(browser, url, today, page, language) for page in selected
            }
        for page in selected:
            pictures[f"pages/{page.name}.{page.width}.{language}.png"] = small_png(
                screenshots[page.name]
            )
        pictures[f"product.{language}.png"] = compose_overview(screenshots)
    return pictures


@contextmanager
def _example(language: Language) -> Iterator[tuple[str, Today]]:
    """Run the example in one language; yield its URL, access tokens and record ids."""
    with tempfile.TemporaryDirectory(prefix="kindhours-") as name:
        lifecycle = ExampleLifecycle(Path(name), wanted=True, language=language)
        with Stack(Path(name), prepare=lifecycle.prepare) as stack:
            accounts = ensure_initial_accounts(stack)
            lifecycle.complete(stack, accounts, lambda _: None)
            tour.disable(Path(name))  # the manual shows the pages as an office sees them
            client, tokens = Client(stack.url, connections=1), {}
            for account in accounts:
                credentials = {"phone": account.phone, "password": account.password}
                session = client.send_ok("POST", "/api/v1/sessions", credentials)
                tokens[account.role] = session["access_token"]
            yield stack.url, Today(tokens, _record_ids(client))


def _record_ids(client: Client) -> dict[str, str]:
    """Return the ids of the activity and shift under way, and of the next activity."""
    activities = client.get("/api/v1/activities?limit=50")["items"]
    now, coming, *_ = sorted(activities, key=lambda activity: str(activity["shifts"][0]["start"]))
    return {
        "now": now["activity_id"],
        "shift": now["shifts"][0]["shift_id"],
        "coming": coming["activity_id"],
    }


@contextmanager
def chromium() -> Iterator[Browser]:
    """Launch Chromium. Raises ClickException without it."""
    program = find_chromium()
    as_root = ["--no-sandbox"] if os.geteuid() == 0 else []
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=program, args=as_root)
        yield browser
        browser.close()


def _screenshot(
    browser: Browser, url: str, today: Today, page: PageSpec, language: str
) -> Image.Image:
    cookies = {"language": language}
    if page.who:
        cookies["session"] = today.tokens[page.who]
    context = browser.new_context(
        base_url=url, viewport={"width": page.width, "height": 844 if page.width == 390 else 800}
    )
    context.add_cookies(
        [{"name": key, "value": value, "url": url} for key, value in cookies.items()]
    )
    opened_page = context.new_page()
    response = opened_page.goto(page.path.format(**today.ids), wait_until="networkidle")
    if response is None or response.status != 200:
        raise click.ClickException(f"{page.path} did not return 200, so it cannot be captured")
    shot = Image.open(io.BytesIO(opened_page.screenshot(full_page=True)))
    context.close()
    return shot.crop((0, 0, shot.width, min(shot.height, _MAX_HEIGHT[page.width])))
