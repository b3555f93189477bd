"""The page docs/develop/large-office.md, for benchmarks that run outside ``make bench``."""

from collections.abc import Mapping
from typing import NotRequired, TypedDict

from tests.benchmarks.markdown import table


class Row(TypedDict):
    """A measurement; ``limit`` is the most that its target allows, if it has one."""

    title: str
    value: float
    unit: str
    limit: float | None
    details: NotRequired[dict[str, str]]  # further columns, the same in every row of a benchmark


class FeatureRun(TypedDict):
    machine: str
    rows: list[Row]


_MISSED_TARGET = "This misses the target, so plan with the measured figure."
_INTRODUCTION = """# A large office

Each of these benchmarks is run separately from [the main ones](benchmarks.md), with the command
below its table."""
METHODS = {
    "front_page": """## The front page on a slow phone

Chromium opens the front page of a county with 300 shifts a week at 390 px, nine times, each with an
empty cache. It emulates its *Slow 4G* preset (562.5 ms a request, 1.44 Mbit/s) and a four times
slower CPU, over plain HTTP. **Result** is the slowest time until the page is painted and its
scripts have run; the target is 2,000 ms. The activities have the built-in drawings, not photos.""",
    "day": """## The day's page

Chromium opens the page of a shift with 3,000 people at 390 px, nine times, through nginx and with
its styles and scripts cached. The sign-ups are copies of a real one. Each result is the slowest of
nine. The page is usable when it is painted and its scripts have run;
the target is 1,000 ms. A check-in must be shown and counted within 3,000 ms.""",
    "door": """## Joining at the door

300 registered volunteers without a sign-up join one shift with its QR code, 30 at a time, through
the API of a whole local installation. Every tenth taps twice. The organiser then ends the shift.
The targets are 60,000 ms for everybody to join, and exactly one credit for each in the ledger.""",
    "imports": """## Importing people and hours

A workbook of 10,000 people and one of 100,000 rows of hours go through the API of a whole local
installation in which nobody else works. The time runs from the first upload until balances,
messages, the directory and the statistics are complete. Commit 3dae2b96 imports the same files in
the same run, and the target is 0.4 times its time. A second import, of 15% of that size, runs
while volunteers of another county check in eight times a second; the target is 100 ms at p99.

Memory is the peak growth of the services' processes (PSS, sampled every two seconds), without
MongoDB and RabbitMQ. A run counts only if `verify` then finds no faults. Both files are also
previewed, which counts towards the memory but not the time; a review page's time is the slower of
its first and last page. `--people` sets the size, and `--brief` measures only the two targets.""",
    "duties": """## A month of duty

A duty has two shifts of three people on 25 days, and 60 people with their own weekdays, limits and
leave. Filling is the slowest of five whole requests, each of which starts the solver's process; the
target is 3,000 ms. The month's page is measured as for help requests, and its target is 150 ms. A
run counts only if every place is filled.""",
    "batches": """## Confirming a month

A duty's month has 300 places for 60 people, and nobody has checked in. It is submitted and approved
as one batch in a whole local installation. A page's time is the median of 20 requests through
nginx, without styles and scripts. The targets are 150 ms for the month's page and 5,000 ms for
crediting.""",
    "cases": """## Help requests

A county desk and 20 town desks share 100,000 encrypted cases from ten years. Each time is the
median of 20 requests for the whole page, sent to the application in the same process, without
nginx. MongoDB's files are in memory.""",
    "families": """## Families to visit

Of 20,000 encrypted families, half belong to the county and the rest to 300 villages. Times are
measured as for help requests.""",
    "custom_registers": """## A custom register

A register that names people has 40 filled columns and 50,000 rows, from 300 villages and three
years. Times are measured as for help requests. A list, with its totals, has a target of 150 ms.""",
    "returns": """## Notices and returns

All 300 villages of a county have answered a notice with six indicators. Times are measured as for
help requests, and the target for the status and sums is 200 ms.""",
    "hours_by_person": """## Hours by person

A county has 12 towns, 300 villages, 60 teams and 10,000 volunteers, each of whom served 18 times in
the year and at least once in December. Each time is the median of three requests after a first one,
sent to the application in the same process, without nginx. The target is 3,000 ms. A run counts
only if every page and file has the ledger's total.""",
    "totals": """## Totals

A county has 10,000 volunteers and 14,400 attendances since New Year. About 5,100 people served in
the month shown. Each time is the median of 10 requests with their gathered fragments, without
nginx, and is the CPU time of Python and MongoDB. Release 0.6 takes turns with this code on the same
data, and the target is 0.3 times its time. `make bench` leaves that release in `var/releases`;
`--against` names another folder that holds it. `--counties 10` times a city's pages.""",
    "archives": """## Annual archives

A whole local installation archives 1,500 activities, each with 20 volunteers and three photos of
2,000 pixels. The worker is killed halfway. Memory is measured as for imports, during the build and
the download. A run counts only if `bagit` validates the package and no item is missing. The times
come from a machine that was busy with other work, so they are upper bounds.""",
    "mergers": """## Merging a village

A village's 1,500 people have each served ten times a year for ten years. The services run without
HTTP, and a collection stands in for the broker. All workers are killed when half the sign-ups have
moved. Meanwhile a volunteer checks in or out every two seconds. A run counts only if
`verify` then finds no orphaned record, outdated replica or wrong total.""",
    "directory": """## Directory

A county's coordinator requests 50 rows and the exact total. Seven in ten people have served, about
ten times in three years. Each query's time is the median of five runs after a first one, with
validation, the access log and serialisation, but without HTTP. MongoDB has a 1 GB cache.""",
    "plan_reading": """## Reading a plan

A plan of 30,000 characters has 300 items and 900 targets. Its Word file has a formatted run for
every four characters. Times are the CPU time of one reading, without HTTP or a database; the
target is 2,000 ms. A run counts only if every item and target is proposed.""",
    "figures": """## Statistics and the annual report

A county with 300 villages and 10,000 volunteers has 550,000 rows over three years. Times are the
CPU time of the service and MongoDB together, without HTTP, averaged over five runs after a first
one. MongoDB has a 256 MB cache.""",
}


def row(title: str, value: float, unit: str, limit: float | None = None) -> Row:
    return {"title": title, "value": round(value, 1), "unit": unit, "limit": limit}


def is_missed(result: Row) -> bool:
    return result["limit"] is not None and result["value"] > result["limit"]


def _quantity(result: Row) -> str:
    return f"{result['value']:,g} {result['unit']}"


def console_table(rows: list[Row]) -> str:
    lines = ["| Measurement | Result | Target | Met |", "|---|---|---|---|"]
    for result in rows:
        met = "**no**" if is_missed(result) else "yes"
        target = "– | –" if result["limit"] is None else f"≤ {result['limit']:,} | {met}"
        lines.append(f"| {result['title']} | {_quantity(result)} | {target} |")
    return "\n".join(lines)


def page(runs: Mapping[str, FeatureRun], reasons: Mapping[str, str]) -> str:
    """Describe the benchmarks that have been run, with the cause of any slow or costly result."""
    parts = []
    for name, method in METHODS.items():
        if run := runs.get(name):
            command = f"`.venv/bin/python -m tests.benchmarks.{name} --publish`"
            lines = (
                [result["title"], _quantity(result), *result.get("details", {}).values()]
                for result in run["rows"]
            )
            results = table(["Measurement", "Result", *run["rows"][0].get("details", {})], lines)
            parts += [method, results, f"Measured with {command} on {run['machine']}."]
            if slow := [result for result in run["rows"] if is_missed(result)]:
                figures = "; ".join(f"{result['title']}: {_quantity(result)}" for result in slow)
                parts.append(f"**Limit.** {figures}.\n{reasons.get(name, _MISSED_TARGET)}")
    return "\n\n".join([_INTRODUCTION, *parts]) + "\n"
