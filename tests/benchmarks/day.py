"""Time the day's page of a shift with 3,000 people in Chromium.

    .venv/bin/python -m tests.benchmarks.day

The exit status is 1 if the page misses a target.
"""

import time
from datetime import timedelta

import click
from playwright.sync_api import Page, sync_playwright
from rich.console import Console

from deploy.demo.temporary_stack import open_demo_stack
from deploy.local.chromium import find_chromium
from shared.ids import id_from
from shared.json_types import JsonDict
from tests.benchmarks.features import Row, is_missed, row
from tests.benchmarks.publish import publish_option, report_feature
from tests.browser.browser_sessions import Browsers
from tests.browser.sample_office import SampleOffice
from tests.support.moments import START

PEOPLE, ROUNDS = 3000, 9
_USABLE = """() => Math.max(
  performance.getEntriesByName('first-contentful-paint')[0].startTime,
  performance.getEntriesByType('navigation')[0].domContentLoadedEventEnd)"""
_SHOWN = """([id, absent]) => document.querySelector(`#p-${id}[data-state=here]`)
  && document.querySelector('[data-count=absent]').textContent == absent"""


def build_shift(office: SampleOffice) -> tuple[JsonDict, list[JsonDict]]:
    """Publish a shift with one real sign-up and copies of it, in the order of the list."""
    activity = office.publish("启动仪式", begins=timedelta(minutes=10), lasts=timedelta(hours=2))
    [real] = office.sign_up(activity, office.register_volunteer())
    sign_ups = office.live_system.county.databases.activities["sign_ups"]
    template = sign_ups.find_one({"_id": real["sign_up_id"]}) or {}
    copies = []
    for number in range(PEOPLE - 1):
        volunteer_id, name = id_from("crowd", str(number)), f"安{number:04}"
        own = {"_id": id_from(template["shift_id"], volunteer_id), "volunteer_id": volunteer_id}
        copies.append(template | own | {"name": name, "name_key": f"an{number:04}", "outbox": []})
    sign_ups.insert_many(copies)
    return activity, [{"sign_up_id": copy["_id"]} for copy in copies]


def _time_opening(page: Page, url: str) -> float:
    page.goto(url, wait_until="networkidle")
    if not page.locator("button.tick").count():
        raise click.ClickException("The page shows nobody to check in.")
    return float(page.evaluate(_USABLE))


def measure(browsers: Browsers, office: SampleOffice) -> list[Row]:
    activity, sign_ups = build_shift(office)
    url, delays = f"/onsite/{activity['shifts'][0]['shift_id']}", []
    with browsers.open_as("organiser", is_new=True) as page:
        _time_opening(page, url)  # compiles the server's templates
        openings = [_time_opening(page, url) for _ in range(ROUNDS)]
        for number, sign_up in enumerate(sign_ups[:ROUNDS], start=1):
            started = time.perf_counter()
            office.call(activity, "in", [sign_up])
            page.wait_for_function(_SHOWN, arg=[sign_up["sign_up_id"], PEOPLE - number])
            delays.append(1000 * (time.perf_counter() - started))
    return [
        row("The page is usable", max(openings), "ms", 1000),
        row("A check-in made elsewhere is shown", max(delays), "ms", 3000),
    ]


@click.command(help=__doc__)
@publish_option
def main(publish: bool) -> None:
    with (
        open_demo_stack(1, Console(quiet=True), begins=START) as system,
        sync_playwright() as playwright,
    ):
        browser = playwright.chromium.launch(executable_path=find_chromium(), args=["--no-sandbox"])
        office = SampleOffice(system)
        rows = measure(Browsers(browser, office), office)
    report_feature("day", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
