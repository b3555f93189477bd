"""Write the benchmark page: to docs/develop/ from full-size runs, and to var/ from quick ones.

A JSON file beside the page holds the raw figures, so that measures can be repeated one by one.
"""

import json
from pathlib import Path
from typing import Any

import click

from tests.benchmarks import features, report
from tests.benchmarks.machine import description
from tests.benchmarks.measures import DEFAULT
from tests.benchmarks.parts import ROOT

PAGES = ROOT / "docs" / "develop"
WHOLE_EVENTS, WHOLE_ROUNDS = 50_000, 3
_THE_MACHINE = ("processor", "cores", "memory", "system", "MongoDB", "RabbitMQ")
publish_option = click.option(
    "--publish", is_flag=True, help="Save the results in docs/develop/benchmarks.json."
)


def page(kept: dict[str, Any], docs: Path, var: Path) -> Path:
    """Write the page and return its path."""
    results = kept
    path = var / "benchmarks.md"
    if _is_full_size(kept.get("run", {})):
        results = merge(_load(docs), kept)
        _save(docs, results)
        path = docs / "benchmarks.md"
    path.write_text(report.text(results), encoding="utf-8")
    return path


def check_publishable(publish: bool, *, full_size: bool) -> None:
    if publish and not full_size:
        raise click.UsageError("--publish needs the default size")


def report_feature(
    name: str, rows: list[features.Row], *, publish: bool, docs: Path = PAGES
) -> None:
    """Print a single benchmark's results, and optionally save them beside the others."""
    click.echo(features.console_table(rows))
    if publish:
        results = _load(docs)
        results.setdefault("single", {})[name] = {"machine": description(), "rows": rows}
        click.echo(f"written: {_save(docs, results)}")


def merge(known: dict[str, Any], kept: dict[str, Any]) -> dict[str, Any]:
    """Update the published results with those of the latest run that are at full size.

    The default run replaces them all, and so does any run on another machine or other servers.
    """
    machine = kept["machine"]
    has_moved = any(known.get("machine", {}).get(key) != machine.get(key) for key in _THE_MACHINE)
    if has_moved or kept["run"]["asked"].get("only") == DEFAULT:
        known = {}
    fresh = {
        name: row
        for name, row in kept.items()
        if name in report.TITLES and row["run"] == kept["run"]["id"] and _is_full_size(row)
    }
    return {**known, **fresh, "machine": machine}


def _is_full_size(run_or_row: dict[str, Any]) -> bool:
    size = run_or_row.get("asked", {})
    return bool(size.get("events", 0) >= WHOLE_EVENTS and size.get("rounds", 0) >= WHOLE_ROUNDS)


def _load(docs: Path) -> dict[str, Any]:
    path = docs / "benchmarks.json"
    return json.loads(path.read_text(encoding="utf-8")) if path.exists() else {}


def _save(docs: Path, results: dict[str, Any]) -> Path:
    path = docs / "benchmarks.json"
    path.write_text(json.dumps(results, ensure_ascii=False, indent=1) + "\n", encoding="utf-8")
    return path
