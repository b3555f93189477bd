"""``make bench``: run the measures of the benchmark page, or those named by ``--only``.

Each result is saved in ``var/bench.json`` at once, so an interrupted run can resume. The page is
written at the end: docs/develop/benchmarks.md at full size, otherwise var/benchmarks.md. Exits with
1 if a measure or a verification fails.
"""

import os
import shutil
import signal
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

import click
import psutil
from rich.console import Console

from tests.benchmarks import publish
from tests.benchmarks.compare import compare, in_lines
from tests.benchmarks.machine import description
from tests.benchmarks.measures import DEFAULT, MEASURES
from tests.benchmarks.notebook import Notebook, code_of
from tests.benchmarks.parts import ROOT, family
from tests.benchmarks.run import Busy, Run, own_folder, wanted
from tests.benchmarks.screen import Screen

_MINUTES = 45


@click.command()
@click.option("--only", default="", help="Measures or results by name, such as rush or P3,P4.")
@click.option("--events", default=50_000, show_default=True, type=click.IntRange(500))
@click.option("--rounds", default=3, show_default=True, type=click.IntRange(1, 9))
@click.option(
    "--minutes",
    type=click.IntRange(5),
    help=f"The time limit, {_MINUTES} without --only. If it is short, the rush has one round.",
)
@click.option("--search", is_flag=True, help="Search for each consumer's best settings.")
@click.option("--alone", is_flag=True, help="Time the office's work without the previous release.")
@click.option("--again", is_flag=True, help="Begin anew, not where the last run was stopped.")
@click.option("--measure/--no-measure", default=True, help="Only show what was measured before.")
@click.option("--var", default=ROOT / "var", type=click.Path(path_type=Path), hidden=True)
@click.option("--docs/--no-docs", "docs", default=True, help="Write the page of benchmarks.")
@click.option(
    "--compare",
    "other",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="Another run's bench.json: print both ratios side by side.",
)
def main(
    only: str,
    events: int,
    rounds: int,
    minutes: int | None,
    search: bool,
    alone: bool,
    again: bool,
    measure: bool,
    docs: bool,
    var: Path,
    other: Path | None,
) -> None:
    """Measure, side by side."""
    notes = Notebook(var / "bench.json")
    asked = {"only": only or DEFAULT, "events": events, "rounds": rounds, "search": search}
    trouble = _measure(notes, asked, var, minutes, alone=alone, again=again) if measure else []
    if other:
        rows = compare(notes.kept, Notebook(other).kept)
        click.echo("\n".join(in_lines(rows, other.name)))
    if docs:
        click.echo(f"written: {publish.page(notes.kept, publish.PAGES, var)}")
    for fault in trouble:
        click.echo(fault, err=True)
    raise SystemExit(1 if trouble else 0)


def _measure(
    notes: Notebook,
    asked: dict[str, Any],
    var: Path,
    minutes: int | None,
    *,
    alone: bool,
    again: bool,
) -> list[str]:
    only, events, rounds, search = asked.values()
    if not any(wanted(only, name, measure.results) for name, measure in MEASURES.items()):
        raise click.UsageError(f"--only knows {', '.join(MEASURES)} and the names of their results")
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, partial(_end, var / "bench-run"))
    if notes.begin(asked, code_of(ROOT), again=again):
        click.echo("going on where the last run was stopped (--again begins anew)")
    notes.keep("machine", description())
    run = Run(
        notes, Screen(), events, rounds, var / "logs" / "bench", search=search, is_alone=alone
    )
    if minutes or only == DEFAULT:
        run.max_seconds = (minutes or _MINUTES) * 60
    try:
        with own_folder(var / "bench-run"):
            run.make(MEASURES, only)
    except Busy as fault:
        raise click.ClickException(str(fault)) from fault
    return run.trouble


def _end(folder: Path, number: int, _: object) -> None:
    """At once, with all that was started. An exception could come in the middle of a message: the
    broker would wait for its rest, and its connection, being closed, for the broker."""
    for one in family(os.getpid())[1:]:
        with suppress(psutil.NoSuchProcess):
            one.kill()
    shutil.rmtree(folder, ignore_errors=True)
    Console(stderr=True).show_cursor()
    click.echo("stopped; the same command goes on from here", err=True)
    os._exit(128 + number)


if __name__ == "__main__":
    main()
