"""Time the volunteer's front page in Chromium, emulating slow 4G and a four times slower CPU.

    .venv/bin/python -m tests.benchmarks.front_page

The exit status is 1 if the page is incomplete or misses its target.
"""

from statistics import median
from typing import NamedTuple

import click
from playwright.sync_api import Browser, sync_playwright

from deploy.local.chromium import find_chromium
from tests.benchmarks.city.builder import FULL_COUNT, Builder, run_copy
from tests.benchmarks.features import Row, is_missed, row
from tests.benchmarks.markdown import figure
from tests.benchmarks.parts import ROOT
from tests.benchmarks.publish import check_publishable, publish_option, report_feature

VISITS, TARGET_MS, CPU_SLOWDOWN = 9, 2000, 4
SLOW_4G = {  # the preset of Chromium's developer tools, in milliseconds and bytes a second
    "offline": False,
    "latency": 562.5,
    "downloadThroughput": 180_000,
    "uploadThroughput": 84_375,
}
_TIMINGS = """() => {
  const [page] = performance.getEntriesByType('navigation');
  const [paint] = performance.getEntriesByName('first-contentful-paint');
  return paint && {
    usable: Math.max(paint.startTime, page.domContentLoadedEventEnd),
    loaded: page.loadEventEnd,
    blocking: document.querySelectorAll('script:not([defer], [async])').length,
  };
}"""


class Visit(NamedTuple):
    """A first visit: when it was painted with its scripts run, when it had loaded, and its size."""

    usable_ms: float
    loaded_ms: float
    size: int


def visit(browser: Browser, url: str, token: str | None) -> Visit:
    """Open the front page with an empty cache, signed in with ``token`` if given."""
    with browser.new_context(viewport={"width": 390, "height": 844}, is_mobile=True) as context:
        if token:
            context.add_cookies([{"name": "session", "value": token, "url": url}])
        page, sizes = context.new_page(), list[int]()
        session = context.new_cdp_session(page)
        session.on(
            "Network.loadingFinished", lambda event: sizes.append(event["encodedDataLength"])
        )
        session.send("Network.enable")
        session.send("Network.emulateNetworkConditions", SLOW_4G)
        session.send("Emulation.setCPUThrottlingRate", {"rate": CPU_SLOWDOWN})
        page.goto(url, wait_until="networkidle")
        timings = page.evaluate(_TIMINGS)
        if not timings or not page.locator(".picture-card").count():
            raise click.ClickException("The front page shows no activities.")
        if bool(token) != bool(page.locator(".tab-bar a[href='/my/shifts']").count()):
            raise click.ClickException("The volunteer is not signed in.")
        if timings["blocking"]:
            raise click.ClickException("A script blocks rendering.")
        return Visit(timings["usable"], timings["loaded"], sum(sizes))


def measure(browser: Browser, url: str, title: str, token: str | None, visits: int) -> Row:
    visit(browser, url, token)  # compiles the server's templates
    samples = [visit(browser, url, token) for _ in range(visits)]
    result = row(title, max(sample.usable_ms for sample in samples), "ms", TARGET_MS)
    result["details"] = {
        "Median, ms": figure(median(sample.usable_ms for sample in samples)),
        "Loaded, ms": figure(median(sample.loaded_ms for sample in samples)),
        "Transferred, KB": figure(max(sample.size for sample in samples) / 1024),
    }
    return result


@click.command(help=__doc__)
@click.option("--visits", default=VISITS, type=click.IntRange(1), help="For each kind of user.")
@publish_option
def main(visits: int, publish: bool) -> None:
    check_publishable(publish, full_size=visits == VISITS)
    log = ROOT / "var" / "logs" / "front-page-benchmark.log"
    with run_copy(Builder(FULL_COUNT, log, click.echo).county(), log) as system:
        [token] = system.rush.register(1)
        system.wait_until_quiet()
        with sync_playwright() as playwright:
            browser = playwright.chromium.launch(
                executable_path=find_chromium(), args=["--no-sandbox"]
            )
            users = {"Front page: visitor": None, "Front page: volunteer": token}
            rows = [measure(browser, system.url, *user, visits) for user in users.items()]
    report_feature("front_page", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
