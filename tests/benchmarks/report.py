"""Build the benchmark page from saved results: speed and sizing, the peers, and the method."""

from shared.json_types import JsonDict
from tests.benchmarks import sections
from tests.benchmarks.measures.office import GROUPS

TITLES = {
    "S12": "Sign-ups per second in a rush",
    "S11": "CPU per check-out in a rush",
    "pages": "Page latency",
    "P7-calm": "Hours visible at light load",
    "P7": "Hours visible at half of peak",
    "S2": "Memory",
    "S1": "Idle CPU",
    "overload": "Overload",
    **dict.fromkeys(GROUPS, "Office work"),
    "ephios": "Sign-ups per second against ephios",
    "P6": "Check-ins against a bare WSGI app",
    "P3": "Credits against the fastest batching consumer",
    "P4": "Credits against the minimal consumer",
    "decade-pages": "The ten-year county",
    "city-pages": "The city's pages",
    "city-load": "The city under load",
}
"""The published results. Other measures only print theirs and save them in var/bench.json."""
_ON_REQUEST = ("decade-pages", "city-pages", "city-load")
_SECTIONS = {
    "A rush": sections.rush,
    "Latency": sections.latency,
    "Office work": sections.office,
    "Overload": sections.overload,
    "Sizing": sections.sizing,
    "Peers": sections.peers,
}
_INTRODUCTION = """How fast Kindhours is on a small server, which server an office needs, and how \
it compares with other software.
[benchmarks.json](benchmarks.json) has every round. Half of the requests finish within the time \
called p50, and 99% within p99."""
_COMMANDS = """`make bench` writes this page in up to 45 minutes, and replaces all earlier \
results. It also prints the ratios to the
previous release, and any goal that was missed.
`ONLY=` repeats one of `rush`, `county` (latency, overload and sizing), `office`, `ephios`, \
`check-in` or `P3,P4` (credits).
`ONLY=office-lists` repeats one group of `office`, and `ARGS=--alone` skips the previous release.
With `EVENTS=5000`, a quick run writes to `var/` instead."""
_CITY = """`make bench ONLY=city` builds ten counties with 100,000 volunteers in `var/city`, and \
prints its results. It times the office pages
(`city-pages`), and one county's check-ins while another imports 100,000 rows (`city-load`).
The towns are copies of one, without inboxes, time credits or event history, so a real city has \
more data."""
_SINGLE = """Run one with `.venv/bin/python -m tests.benchmarks.NAME`. `--help` lists its options, \
and `--publish` adds its results to the JSON file.

| Name | What it times |
| --- | --- |
| `front_page` | The front page on a slow phone |
| `day`, `door` | The day's page of a shift with 3,000 people; 300 people joining at the door |
| `imports` | Importing 10,000 people and 100,000 rows of hours |
| `duties`, `batches` | Filling a month of duty; confirming its hours |
| `cases`, `families` | Lists among 100,000 help requests or 20,000 families |
| `custom_registers`, `returns` | A register of 50,000 rows; the returns of 300 villages |
| `totals`, `hours_by_person` | A county's Totals; its table of hours by person |
| `directory` | Searches among 10,000 and 100,000 people |
| `figures`, `overview`, `plan_reading` | The annual report; the overview; a plan of 30 pages |
| `archives`, `mergers` | A year's archive and a village's merger, each with a crash halfway |

Some work grows with the office:

- Hours by person reads every volunteer, because its totals and order depend on everyone. A \
county's table takes seconds, and longer in Excel.
- The directory counts its results exactly. A custom date range is slowest, because it has no \
stored total. Choosing a town divides the work."""


def text(results: JsonDict) -> str:
    paragraphs = ["# Benchmarks", _INTRODUCTION]
    for title, section in _SECTIONS.items():
        paragraphs += [f"## {title}", *(section(results) or ["Not measured yet."])]
    paragraphs += ["## Method", *_provenance(results), _COMMANDS]
    paragraphs += ["### After ten years", *sections.decade(results)]
    paragraphs += ["### A city", _CITY, "### Single benchmarks", _SINGLE]
    return "\n\n".join(paragraph.strip() for paragraph in paragraphs) + "\n"


def _provenance(results: JsonDict) -> list[str]:
    """Describe when and where the results were measured, and whether they passed verification."""
    rows = {name: results[name] for name in TITLES if name in results}
    if not rows:
        return []
    runs: dict[tuple[str, str], list[str]] = {}
    for name, row in rows.items():
        runs.setdefault((row["run"], row.get("commit", "")), []).append(TITLES[name])
    main, *repeats = sorted(runs, key=lambda run: -len(runs[run]))
    machine = results["machine"]
    lines = [
        f"Measured in one run {_describe_run(*main)}, with the load generator on the same machine:",
        "{processor}, {cores} cores, {memory}, {system}; Python {python},".format_map(machine),
        "MongoDB {MongoDB}, RabbitMQ {RabbitMQ}, nginx {nginx}.".format_map(machine),
        *(f"Measured separately {_describe_run(*run)}: {_join(runs[run])}." for run in repeats),
    ]
    if failed := [TITLES[name] for name, row in rows.items() if not row["exact"]]:
        lines.append(f"**Not verified:** {_join(failed)}.")
    else:
        lines.append("`kindhours verify` passed after every load on a whole installation.")
    if absent := [title for name, title in TITLES.items() if name not in (*rows, *_ON_REQUEST)]:
        lines.append(f"Not measured: {_join(absent)}.")
    return ["\n".join(lines)]


def _join(titles: list[str]) -> str:
    """Name each title once; the office's groups share one."""
    return "; ".join(dict.fromkeys(titles))


def _describe_run(started_at: str, commit: str) -> str:
    return f"on {started_at[:10]} at commit {commit}" if commit else f"on {started_at[:10]}"
