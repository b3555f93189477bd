"""Write the benchmark pages: to docs/develop/ from full-size runs, and to var/ from quick ones.

A JSON file beside each page holds its raw figures, so that measures can be repeated one by one.
"""

import json
from pathlib import Path
from typing import Any

import click

from tests.benchmarks import features, report
from tests.benchmarks.machine import description
from tests.benchmarks.parts import ROOT

PAGES = ROOT / "docs" / "develop"
WHOLE_EVENTS, WHOLE_ROUNDS = 50_000, 3
_THE_MACHINE = ("processor", "cores", "memory", "system", "MongoDB", "RabbitMQ")
_RARELY_MEASURED = ("decade-pages", "city-pages", "city-load")
publish_option = click.option(
    "--publish", is_flag=True, help="Write the results to docs/develop/large-office.md."
)


def page(kept: dict[str, Any], docs: Path, var: Path) -> Path:
    """Write the main page and return its path."""
    if not _is_full_size(kept.get("run", {})):
        return _write(var / "benchmarks.md", report.text(kept))
    path = docs / "benchmarks.md"
    results = merge(_load(path), kept)
    return _write(path, report.text(results), results)


def check_publishable(publish: bool, *, full_size: bool) -> None:
    if publish and not full_size:
        raise click.UsageError("--publish needs the default size")


def report_feature(
    name: str, rows: list[features.Row], *, publish: bool, docs: Path = PAGES
) -> None:
    """Print a feature benchmark's results, and optionally replace them on the page."""
    click.echo(features.console_table(rows))
    if publish:
        path, machine = (
            docs / "large-office.md",
            "{processor}, {cores} cores".format_map(description()),
        )
        runs = _load(path) | {name: {"machine": machine, "rows": rows}}
        click.echo(f"written: {_write(path, features.page(runs, report.obstacles()), runs)}")


def merge(known: dict[str, Any], kept: dict[str, Any]) -> dict[str, Any]:
    """Update the published results with those measured at full size since.

    Results from another machine or other servers are dropped. Those that `make bench` leaves out
    are kept instead, with the processor that they were measured on.
    """
    machine = kept["machine"]
    if any(known.get("machine", {}).get(key) != machine.get(key) for key in _THE_MACHINE):
        known = {
            name: {"processor": known["machine"]["processor"]} | known[name]
            for name in _RARELY_MEASURED
            if name in known
        }
    fresh = {
        name: row
        for name, row in kept.items()
        if name in report.TITLES and row["run"] == kept["run"]["id"] and _is_full_size(row)
    }
    return {**known, **fresh, "machine": machine}


def _is_full_size(run_or_row: dict[str, Any]) -> bool:
    size = run_or_row.get("asked", {})
    return bool(size.get("events", 0) >= WHOLE_EVENTS and size.get("rounds", 0) >= WHOLE_ROUNDS)


def _load(page: Path) -> dict[str, Any]:
    data = page.with_suffix(".json")
    return json.loads(data.read_text(encoding="utf-8")) if data.exists() else {}


def _write(page: Path, text: str, results: dict[str, Any] | None = None) -> Path:
    if results is not None:
        data = json.dumps(results, ensure_ascii=False, indent=1)
        page.with_suffix(".json").write_text(data + "\n", encoding="utf-8")
    page.write_text(text, encoding="utf-8")
    return page
