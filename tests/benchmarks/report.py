"""Build the benchmark page from saved results: what users feel first, then peers and sizing."""

import tomllib
from pathlib import Path
from typing import NamedTuple

from shared.json_types import JsonDict
from tests.benchmarks import sections
from tests.benchmarks.city.section import city

TITLES = {
    "S12": "Sign-ups per second in a rush",
    "S11": "CPU per check-out in a rush",
    "pages": "Page latency",
    "P7-calm": "Hours visible at light load",
    "P7": "Hours visible at half of peak",
    "S2": "Memory",
    "S1": "Idle CPU",
    "overload": "Overload",
    "ephios": "Sign-ups per second against ephios",
    "P6": "Check-ins against a bare WSGI app",
    "P3": "Credits against the fastest batching consumer",
    "P4": "Credits against the minimal consumer",
    "decade-pages": "The ten-year county",
    "city-pages": "The city's pages",
    "city-load": "The city under load",
}
"""The results on the page. Other measures only print theirs and save them in var/bench.json."""
_SECTIONS = {
    "A rush": sections.rush,
    "Latency": sections.latency,
    "Memory and idle CPU": sections.resources,
    "Overload": sections.overload,
    "Peers": sections.peers,
    "Ten times the data": sections.growth,
    "After ten years": sections.decade,
    "A city": city,
    "Sizing": sections.sizing,
}
_OBSTACLES = Path(__file__).with_name("obstacles.toml")
_COMMANDS = """`make bench` writes this page in up to 25 minutes, and every round to \
[benchmarks.json](benchmarks.json).
`ONLY=` repeats one of `rush`, `county` (latency to overload, growth, sizing), `ephios`, `check-in`
or `P3,P4` (credits). With `EVENTS=5000`, a quick run writes to `var/` instead.
`ONLY=decade` adds the ten-year county, which it builds once and keeps in `var/decade`.
`ONLY=city` does so for the city, in `var/city`; its parts are `city-build`, `city-pages` and
`city-load`."""


class _Run(NamedTuple):
    started_at: str
    commit: str
    other_processor: str

    def describe(self) -> str:
        commit = f" at commit {self.commit}" if self.commit else ""
        machine = f", on another machine ({self.other_processor})" if self.other_processor else ""
        return f"on {self.started_at[:10]}{commit}{machine}"


def obstacles() -> dict[str, str]:
    """Return the known causes of slow feature benchmarks, by name."""
    return tomllib.loads(_OBSTACLES.read_text(encoding="utf-8"))["causes"]


def text(results: JsonDict) -> str:
    rows = {name: results[name] for name in TITLES if name in results}
    paragraphs = ["# Benchmarks", *_provenance(rows, results.get("machine", {})), _COMMANDS]
    for title, section in _SECTIONS.items():
        paragraphs += [f"## {title}", *(section(results) or ["Not measured yet."])]
    return "\n\n".join(paragraph.strip() for paragraph in paragraphs) + "\n"


def _provenance(rows: JsonDict, machine: dict[str, str]) -> list[str]:
    """Describe when and where the results were measured, and whether they passed verification."""
    if not rows:
        return []
    runs: dict[_Run, list[str]] = {}
    for name, row in rows.items():
        run = _Run(row["run"], row.get("commit", ""), row.get("processor", ""))
        runs.setdefault(run, []).append(TITLES[name])
    main, *repeats = sorted(runs, key=lambda run: (bool(run.other_processor), -len(runs[run])))
    lines = [
        f"Measured in one run {main.describe()}, with the load generator on the same machine:",
        "{processor}, {cores} cores, {memory}, {system}; Python {python},".format_map(machine),
        "MongoDB {MongoDB}, RabbitMQ {RabbitMQ}, nginx {nginx}.".format_map(machine),
        *(f"Measured separately {run.describe()}: {'; '.join(runs[run])}." for run in repeats),
    ]
    if failed := [TITLES[name] for name, row in rows.items() if not row["exact"]]:
        lines.append(f"**Not verified:** {'; '.join(failed)}.")
    else:
        lines.append("`kindhours verify` passed after every load on a whole installation.")
    if absent := [title for name, title in TITLES.items() if name not in rows]:
        lines.append(f"Not measured: {'; '.join(absent)}.")
    return ["\n".join(lines)]
