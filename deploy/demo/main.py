"""The demo's entry point: simulate a season, print the results and verify the hours."""

import signal
import time
from datetime import datetime
from pathlib import Path
from types import FrameType
from typing import Any

import click
from rich.console import Console

from deploy.county.client import RequestFailed
from deploy.county.clock import start_option
from deploy.county.waiting import WaitTimeout
from deploy.demo import report
from deploy.demo.season import simulate_season
from deploy.demo.temporary_stack import DemoStack, open_demo_stack
from deploy.local.discovery import STATE
from deploy.local.processes import StartFailed
from deploy.verify.idle import verify_when_idle
from deploy.verify.ledger_steps import ledger_checks
from deploy.verify.main import print_verdict
from deploy.verify.readers import snapshot_of
from deploy.verify.verifier import Evidence

MIN_VOLUNTEERS = 60


@click.command("demo")
@click.option(
    "--volunteers",
    envvar="VOLUNTEERS",
    default=3_000,
    show_default=True,
    type=click.IntRange(min=MIN_VOLUNTEERS, max=100_000),
)
@click.option(
    "--out",
    type=click.Path(dir_okay=False, path_type=Path),
    default=STATE / "demo.json",
    help="Where to write the JSON report.",
)
@start_option
def command(volunteers: int, out: Path, at: datetime | None) -> None:
    """Simulate a season on temporary servers and verify it.

    Only the report is kept. Exits with 1 if a consistency check fails.
    """
    for signal_number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(signal_number, _interrupt)
    console = Console(highlight=False)
    try:
        summary = run(volunteers, console, at)
    except KeyboardInterrupt:
        console.print("中断 · interrupted; nothing is left behind")
        raise SystemExit(130) from None
    except (StartFailed, RequestFailed, WaitTimeout, FileNotFoundError) as error:
        raise click.ClickException(str(error)) from None
    report.write(out, summary)
    console.print(_summary_line(summary), soft_wrap=True)
    console.print(f"数据 · figures: {out}", soft_wrap=True)
    if not summary["exact"]:
        raise SystemExit(1)


def run(volunteers: int, console: Console, at: datetime | None = None) -> dict[str, Any]:
    """Simulate and verify the season, and return the report. Raises RequestFailed, WaitTimeout."""
    started = time.monotonic()
    with open_demo_stack(volunteers, console, begins=at, on_status=console.print) as demo:
        ready = time.monotonic()
        simulate_season(demo.county)
        summary = _verify_and_summarise(demo, console)
        summary |= {"start_seconds": round(ready - started, 1)}
        summary |= {"seconds": round(time.monotonic() - started, 1)}
    return summary


def _verify_and_summarise(demo: DemoStack, console: Console) -> dict[str, Any]:
    county = demo.county
    evidence = Evidence(county.log.check_outs, frozenset(county.log.reversed_ids))
    with county.phases.phase("核对 verify", 7) as advance:
        verdict, seconds = verify_when_idle(county.databases, county.amqp_uri, evidence)
        advance(7)
    memory = report.measure_memory(demo.stack)
    county.phases.end()
    sums = report.print_results(county, console)
    print_verdict(verdict, console)
    summary = report.figures(county, verdict, sums, memory)
    summary["findings"] += _verify_ledgers(demo, console)
    summary["exact"] = not summary["findings"]
    return summary | {"seconds_to_rest": round(seconds, 2)}


def _verify_ledgers(demo: DemoStack, console: Console) -> list[str]:
    """Run the checks of ``kindhours ledger verify`` and return the faults."""
    faults: list[str] = []
    with snapshot_of(demo.county.databases) as databases:
        for step in ledger_checks(databases):
            step_faults = [f"ledger {fault}" for fault in step.run(lambda _: None)]
            faults += step_faults
            console.print(
                f"{'[red]✗[/]' if step_faults else '[green]✓[/]'} 账本 · ledger: {step.name}"
            )
    return faults


def _summary_line(summary: dict[str, Any]) -> str:
    outcome = "[green]exact[/]" if summary["exact"] else "[red]NOT exact[/]"
    return (
        f"{outcome}: {summary['volunteers']:,} volunteers, {summary['check_outs']:,} check-outs, "
        f"{summary['journals']:,} journals, {summary['check_ins_per_second']} check-ins a second "
        f"at the launch, {summary['memory_mib']:.0f} MiB, {summary['seconds']} s"
    )


def _interrupt(_: int, __: FrameType | None) -> None:
    raise KeyboardInterrupt


if __name__ == "__main__":
    command()
