"""Time each page at 20 requests a second: ``python -m tests.browser.page_speed``.

Runs on the demo's data plus a day in progress, then repeats one activity's pages with 10,000 more
sign-ups. Times run from the request to the last byte through nginx, without a browser. The goal is
p99 ≤ 60 ms. Nothing is asserted, because the figures depend on the machine and its load, which is
printed too.
"""

import os
import statistics
import time
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

import click
import urllib3
from rich.console import Console
from rich.table import Table

from deploy.demo.live_day import LiveDay, create_live_day
from deploy.demo.season import simulate_season
from deploy.demo.temporary_stack import DemoStack, open_demo_stack
from shared.ids import id_from
from tests.support.moments import START

RATE = 20  # requests a second
GOAL = 60.0  # milliseconds at p99
CROWD = 10_000


class PageSpec(NamedTuple):
    """A page to measure. ``path`` has ``{id}`` placeholders; a visitor's ``role`` is empty."""

    name: str
    role: str
    path: str


PAGES = (
    PageSpec("front", "volunteer", "/"),
    PageSpec("activity", "volunteer", "/activities/{coming}"),
    PageSpec("my-shifts", "volunteer", "/my/shifts"),
    PageSpec("check-in", "volunteer", "/c"),
    PageSpec("my-hours", "volunteer", "/hours"),
    PageSpec("public", "", "/public"),
    PageSpec("organise", "organiser", "/organise?all=1"),
    PageSpec("publish", "organiser", "/organise/new"),
    PageSpec("screen", "organiser", "/onsite/{shift}/screen"),
    PageSpec("roll", "organiser", "/onsite/{shift}"),
    PageSpec("office", "coordinator", "/office"),
    PageSpec("schedule", "coordinator", "/office/schedule?shift={short_shift}"),
    PageSpec("rosters", "coordinator", "/office/rosters?show=1&activity_id={now}"),
    PageSpec("overview", "coordinator", "/office/overview"),
    PageSpec("people", "coordinator", "/office/people"),
    PageSpec("person", "coordinator", "/office/people/{volunteer}"),
    PageSpec("activities", "volunteer", "/activities"),
    PageSpec("search", "volunteer", "/activities?q=huanhu"),
    PageSpec("calendar", "volunteer", "/calendar"),
    PageSpec("messages", "volunteer", "/messages"),
    PageSpec("me", "volunteer", "/me"),
    PageSpec("my-shift", "volunteer", "/my/shifts/{sign_up}"),
    PageSpec("on-site-poll", "organiser", "/onsite/{shift}/list"),
    PageSpec("people", "organiser", "/organise/{now}"),
    PageSpec("closing", "organiser", "/organise/{now}/close"),
)
_CROWDED = ("{now}", "{shift}", "{sign_up}", "/my/shifts", "/organise?all=1")


class Timing(NamedTuple):
    """A page's response times in milliseconds."""

    half: float
    most: float
    worst: float
    statuses: set[int]


@click.command()
@click.option("--volunteers", default=300, show_default=True, type=click.IntRange(min=60))
@click.option("--seconds", default=10, show_default=True, help="For each page.")
def main(volunteers: int, seconds: int) -> None:
    """Measure, and print a table."""
    console = Console(highlight=False)
    with open_demo_stack(volunteers, console, begins=START) as live_system:
        simulate_season(live_system.county)
        today = create_live_day(live_system.county)
        usual = {page: _measure(live_system, today, page, seconds) for page in PAGES}
        _show(console, f"{_data(live_system)}; {RATE} requests a second for {seconds} s", usual)
        add_sign_ups(live_system, today)
        under = [page for page in PAGES if any(part in page.path for part in _CROWDED)]
        full = {page: _measure(live_system, today, page, seconds) for page in under}
        title = f"{_data(live_system)}, of these {CROWD:,} more on the activity that is on"
        _show(console, title, full)
        _summary(
            console, {**usual, **{page._replace(name=f"{page.name}*"): full[page] for page in full}}
        )


def add_sign_ups(live_system: DemoStack, today: LiveDay) -> None:
    """Insert sign-ups of made-up people into the running shift."""
    rows = live_system.county.databases.activities["sign_ups"]
    template = rows.find_one({"_id": today.ids["sign_up"]})
    if template is None:
        raise click.ClickException("the sign-up is gone")
    sign_ups = []
    for number in range(CROWD):
        volunteer_id = id_from("crowd", str(number))
        state = {"status": "waitlisted", "queue": number + 1} if number % 2 else {}
        mine = {"_id": id_from(today.ids["shift"], volunteer_id), "volunteer_id": volunteer_id}
        sign_ups.append({**template, **mine, **state, "name_key": f"n{number}", "outbox": []})
    rows.insert_many(sign_ups, ordered=False)


def _measure(live_system: DemoStack, today: LiveDay, page: PageSpec, seconds: int) -> Timing:
    """Send requests on schedule, without waiting for earlier responses."""
    cookie = f"session={today.tokens[page.role]}" if page.role else ""
    headers = {"Cookie": cookie, "Accept": "text/html", "Accept-Encoding": "gzip"}
    url = live_system.stack.url + page.path.format(**today.ids)
    pool = urllib3.PoolManager(maxsize=RATE, retries=False)

    def ask(_: int) -> tuple[float, int]:
        started = time.perf_counter()
        answer = pool.request("GET", url, headers=headers)
        return (time.perf_counter() - started) * 1000, answer.status

    for number in range(5):  # warm up each process
        ask(number)
    with ThreadPoolExecutor(RATE) as threads:
        waiting, begun = [], time.perf_counter()
        for number in range(RATE * seconds):
            time.sleep(max(0.0, begun + number / RATE - time.perf_counter()))
            waiting.append(threads.submit(ask, number))
        results = [result.result() for result in waiting]
    durations = sorted(result for result, _ in results)
    hundredths = statistics.quantiles(durations, n=100, method="inclusive")
    return Timing(hundredths[49], hundredths[98], durations[-1], {status for _, status in results})


def _data(live_system: DemoStack) -> str:
    """Describe the size of the data."""
    databases = live_system.county.databases
    counted = (
        (databases.volunteers["people"], "volunteers"),
        (databases.activities["activities"], "activities"),
        (databases.activities["sign_ups"], "sign-ups"),
        (databases.hours["journals"], "journals"),
    )
    return ", ".join(f"{rows.estimated_document_count():,} {word}" for rows, word in counted)


def _reached(took: Timing) -> bool:
    return took.most <= GOAL and took.statuses == {200}


def _show(console: Console, title: str, timings: dict[PageSpec, Timing]) -> None:
    table = Table(title=title, title_justify="left", caption=_load(), caption_justify="left")
    for column in ("page", "p50 ms", "p99 ms", "max ms", "answered", f"p99 ≤ {GOAL:.0f} ms"):
        table.add_column(column, justify="left" if column == "page" else "right")
    for page, took in timings.items():
        figures = [f"{result:.1f}" for result in took[:3]]
        answered = " ".join(map(str, sorted(took.statuses)))
        table.add_row(page.name, *figures, answered, "yes" if _reached(took) else "NO")
    console.print(table)


def _load() -> str:
    """Describe the machine's load. By itself, the demo keeps less than one core busy."""
    return f"{os.cpu_count()} cores, load of the last minute {os.getloadavg()[0]:.1f}"


def _summary(console: Console, timings: dict[PageSpec, Timing]) -> None:
    """Return the summary line. A * marks a page measured with the extra sign-ups."""
    missed = [page.name for page, took in timings.items() if not _reached(took)]
    console.print(f"{len(timings) - len(missed)} of {len(timings)} reached p99 ≤ {GOAL:.0f} ms.")
    if missed:
        console.print("Missed: " + ", ".join(missed))


if __name__ == "__main__":
    main()
