"""Time a county coordinator's pages, whole and through nginx, on a local installation.

    .venv/bin/python -m tests.benchmarks.office

The exit status is 1 if a page is incomplete or misses its target.
"""

import time
from collections.abc import Iterator
from statistics import median, quantiles
from urllib.parse import quote

import click
from pymongo import MongoClient

from shared.storage.mongo import Document
from tests.benchmarks.busy_county import BusyCounty, build_busy_county
from tests.benchmarks.features import Row, is_missed, row
from tests.benchmarks.installation import Installation, install
from tests.benchmarks.markdown import figure, table
from tests.benchmarks.parts import ROOT
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.benchmarks.releases import WORKING_TREE
from tests.benchmarks.visitor import Page, Sample, Visitor

REQUESTS = 40


TRIVIAL = Page("About", "/about", ("</html>",), None)
TODAY = Page(
    "Today",
    "/office",
    ("Hours this month", "Places filled", 'id="tasks"', 'id="on-now"', 'id="short-shifts"'),
)
OVERVIEW = Page("Overview", "/office/overview", ('id="hours"', 'id="fill_rate"'))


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


def measure(
    system: Installation, county: BusyCounty, requests: int
) -> Iterator[tuple[Page, Sample]]:
    """Yield the trivial page's sample, and then the others."""
    with MongoClient[Document](system.mongo_uri) as mongo:
        visitor = Visitor(system, mongo, county.coordinator.token())
        pages = (TRIVIAL, *list_pages(county))
        first = visitor.sample(TODAY, 1)
        for page in pages:
            visitor.fetch(page)  # loads the remaining templates
        for page in pages:
            yield page, visitor.sample(page, requests)
        yield TODAY._replace(title="Today, first request", target_ms=500), first


def summarise(page: Page, sample: Sample, trivial: Sample) -> Row:
    times = sample.milliseconds
    p95 = quantiles(times, n=20, method="inclusive")[-1] if times[1:] else times[0]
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
