"""Where the page goes: docs/ from whole runs, var/ from quick ones.

docs/benchmarks.json keeps the raw figures of what the page says, round by round, so that goals can
be measured again one by one.
"""

import json
from pathlib import Path
from typing import Any

import click

from tests.benchmarks import features, report
from tests.benchmarks.machine import description
from tests.benchmarks.parts import ROOT

WHOLE_EVENTS, WHOLE_ROUNDS = 50_000, 3
_THE_MACHINE = ("processor", "cores", "memory", "system")
publish_option = click.option(
    "--publish", is_flag=True, help="Write the results to docs/benchmarks.md."
)


def page(kept: dict[str, Any], docs: Path, var: Path) -> Path:
    """Write the page with its pictures; where it is."""
    if not _is_whole(kept.get("run", {})):
        return report.write(kept, var, var / "pictures")
    return _save(merge(_load(docs), kept), docs)


def check_publishable(publish: bool, *, full_size: bool) -> None:
    if publish and not full_size:
        raise click.UsageError("--publish needs the default size")


def report_feature(
    name: str, rows: list[features.Row], *, publish: bool, docs: Path = ROOT / "docs"
) -> None:
    """Print a feature benchmark's results, and optionally replace them on the page."""
    click.echo(features.table(rows))
    if publish:
        results, machine = _load(docs), "{processor}, {cores} cores".format_map(description())
        results.setdefault("features", {})[name] = {"machine": machine, "rows": rows}
        click.echo(f"written: {_save(results, docs)}")


def _load(docs: Path) -> dict[str, Any]:
    data = docs / "benchmarks.json"
    return json.loads(data.read_text(encoding="utf-8")) if data.exists() else {}


def _save(results: dict[str, Any], docs: Path) -> Path:
    text = json.dumps(results, ensure_ascii=False, indent=1, sort_keys=True)
    (docs / "benchmarks.json").write_text(text + "\n", encoding="utf-8")
    return report.write(results, docs, docs / "pictures")


def merge(known: dict[str, Any], kept: dict[str, Any]) -> dict[str, Any]:
    """What the page had, with all that a whole run has measured since. Figures of another machine
    go, since a page has one machine only."""
    machine = kept["machine"]
    if any(known.get("machine", {}).get(one) != machine[one] for one in _THE_MACHINE):
        known = {}
    fresh = {name: row for name, row in kept.items() if name in report.TITLES and _whole_row(row)}
    return {**known, **fresh, "machine": machine}


def _is_whole(run: dict[str, Any]) -> bool:
    return _large(run.get("asked", {}))


def _whole_row(row: dict[str, Any]) -> bool:
    return _large(row["asked"])


def _large(asked: dict[str, Any]) -> bool:
    events, rounds = asked.get("events", 0), asked.get("rounds", 0)
    return bool(events >= WHOLE_EVENTS and rounds >= WHOLE_ROUNDS)
