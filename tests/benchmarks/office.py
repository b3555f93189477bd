"""Time a county coordinator's pages, whole and through nginx, on a local installation.

    .venv/bin/python -m tests.benchmarks.office

The exit status is 1 if a page is incomplete or misses its target.
"""

import gzip
import time
from collections.abc import Iterator
from datetime import timedelta
from statistics import median, quantiles
from typing import NamedTuple
from urllib.parse import quote

import click
import urllib3
from pymongo import MongoClient

from shared.storage.mongo import Document
from tests.benchmarks.busy_county import BusyCounty, build_busy_county
from tests.benchmarks.features import Row, is_missed, row
from tests.benchmarks.installation import Installation, install
from tests.benchmarks.markdown import figure, table
from tests.benchmarks.parts import ROOT
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.benchmarks.releases import WORKING_TREE

REQUESTS, RECOUNTS, TARGET_MS = 40, 3, 150
_CACHE_EXPIRY = timedelta(minutes=6)
_GAP_TEXT = "not responding"


class Page(NamedTuple):
    """A page, with a text from each fragment that it must contain."""

    title: str
    path: str
    texts: tuple[str, ...]
    target_ms: int | None = TARGET_MS


class Sample(NamedTuple):
    """A page's response times and compressed size, and the use of the machine per request."""

    milliseconds: list[float]
    size: int
    cpu_ms: float
    operations: float
    examined: float


TRIVIAL = Page("About", "/about", ("</html>",), None)
TODAY = Page(
    "Today",
    "/office",
    ("Hours this month", "Places filled", 'id="tasks"', 'id="on-now"', 'id="short-shifts"'),
)
OVERVIEW = Page("Overview", "/office/overview", ('id="hours"', 'id="fill_rate"'), None)


def list_pages(county: BusyCounty) -> list[Page]:
    searches = {
        "a surname": ("王", "hits-people"),
        "pinyin": ("wangxiu", "hits-people"),
        "phone digits": ("4321", "hits-people"),
        "an activity": ("敬老", "hits-activities"),
        "a case number": (county.case_number, "hits-cases"),
        "no match": ("鼹鼠", "Nothing matches"),
    }
    shift = f"/office/schedule?shift={county.short_shift_id}"
    return [
        TODAY,
        Page("Schedule: week", "/office/schedule", ("schedule-grid", "is-short")),
        Page("Schedule: week and a shift", shift, ("schedule-grid", "shift-summary")),
        Page("Schedule: month", "/office/schedule/month", ("schedule-month", "is-short")),
        *(
            Page(f"Search: {title}", f"/office/search?word={quote(word)}", (text,))
            for title, (word, text) in searches.items()
        ),
        Page("Roster", "/office/rosters", ("<tbody",), None),
        Page("People", "/office/people", ("<tbody",), None),
        OVERVIEW,
    ]


class Visitor:
    """Requests pages as the coordinator, and checks every response."""

    def __init__(self, system: Installation, mongo: MongoClient[Document], token: str) -> None:
        self._system, self._mongo = system, mongo
        headers = {"Cookie": f"session={token}; language=en", "Accept-Encoding": "gzip"}
        self._pool = urllib3.PoolManager(headers=headers, retries=False)

    def fetch(self, page: Page) -> tuple[float, int]:
        """Return the milliseconds to the last byte, and the compressed size."""
        started = time.perf_counter()
        response = self._pool.request("GET", self._system.url + page.path, decode_content=False)
        elapsed = 1000 * (time.perf_counter() - started)
        if response.status != 200:
            raise click.ClickException(f"{page.title}: status {response.status}")
        html = gzip.decompress(response.data).decode()
        faults = [f"lacks {text!r}" for text in page.texts if text not in html]
        faults += ["reports a missing service"] if _GAP_TEXT in html else []
        if faults:
            raise click.ClickException(f"{page.title} {', '.join(faults)}")
        return elapsed, len(response.data)

    def sample(self, page: Page, requests: int) -> Sample:
        before = self._usage()
        milliseconds, sizes = zip(*(self.fetch(page) for _ in range(requests)), strict=True)
        used = (after - earlier for after, earlier in zip(self._usage(), before, strict=True))
        return Sample(list(milliseconds), max(sizes), *(total / requests for total in used))

    def _usage(self) -> tuple[float, int, int]:
        """Return the CPU milliseconds, database operations and documents examined so far."""
        status = self._mongo.admin.command("serverStatus")
        return (
            1000 * self._system.cpu_seconds().total(),
            sum(status["opcounters"].values()),
            status["metrics"]["queryExecutor"]["scannedObjects"],
        )


def measure(
    system: Installation, county: BusyCounty, requests: int
) -> Iterator[tuple[Page, Sample]]:
    """Yield the trivial page's sample, and then the others."""
    with MongoClient[Document](system.mongo_uri) as mongo:
        visitor = Visitor(system, mongo, county.coordinator.token())
        pages = (TRIVIAL, *list_pages(county))
        for page in pages:
            visitor.fetch(page)  # compiles the templates and fills the caches
        for page in pages:
            yield page, visitor.sample(page, requests)
        recounts: dict[Page, list[Sample]] = {TODAY: [], OVERVIEW: []}
        for _ in range(RECOUNTS):
            system.rush.clock.move_to(system.rush.clock.now() + _CACHE_EXPIRY)
            system.wait_until_quiet()
            for page, samples in recounts.items():
                samples.append(visitor.sample(page, 1))
    for page, samples in recounts.items():
        slowest = max(samples, key=lambda sample: sample.milliseconds)
        times = [sample.milliseconds[0] for sample in samples]
        title = f"{page.title}, *recounted*"
        yield page._replace(title=title, target_ms=None), slowest._replace(milliseconds=times)


def summarise(page: Page, sample: Sample, trivial: Sample) -> Row:
    times = sample.milliseconds
    p95 = quantiles(times, n=20, method="inclusive")[-1] if len(times) > RECOUNTS else max(times)
    result = row(page.title, p95, "ms", page.target_ms)
    result["details"] = {
        "Median, ms": figure(median(times)),
        "Ratio": f"{figure(median(times) / median(trivial.milliseconds))} ×",
        "CPU, ms": figure(sample.cpu_ms),
        "Compressed, KB": figure(sample.size / 1024),
    }
    return result


def report(samples: dict[Page, Sample]) -> list[Row]:
    """Print each page's costs, which include the idle workers' share, and return its result."""
    rows = [summarise(page, sample, samples[TRIVIAL]) for page, sample in samples.items()]
    header = ["Page", *rows[0]["details"], "Database operations", "Documents examined"]
    lines = (
        [result["title"], *result["details"].values(), sample.operations, sample.examined]
        for result, sample in zip(rows, samples.values(), strict=True)
    )
    click.echo(table(header, lines) + "\n")
    return rows


@click.command(help=__doc__)
@click.option("--requests", default=REQUESTS, type=click.IntRange(5), help="For each page.")
@publish_option
def main(requests: int, publish: bool) -> None:
    check_publishable(publish, full_size=requests == REQUESTS)
    started = time.perf_counter()
    with install(WORKING_TREE, ROOT / "var" / "logs" / "office-benchmark.log") as system:
        county = build_busy_county(system)
        click.echo(f"The county was ready after {time.perf_counter() - started:.0f} s.")
        rows = report(dict(measure(system, county, requests)))
    report_feature("office", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
