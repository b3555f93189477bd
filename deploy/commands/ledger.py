"""``kindhours ledger``: verify the hours and time-credit ledgers, and rebuild their balances."""

import os
import socket
import time
from collections.abc import Iterable
from functools import partial

import click
from rich.console import Console
from rich.markup import escape
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeElapsedColumn

from deploy.local.discovery import get_mongo_uri
from deploy.verify.ledger_steps import LedgerCheck, ledger_checks, pre_rebuild_checks
from deploy.verify.readers import Databases, open_databases, snapshot_of
from services.hours.core.ledger.store.chains import LEDGERS
from services.hours.oversight.ledger_audit.operations import Repair, rebuild_balances
from services.hours.store import Store
from shared.refusal import Refusal
from shared.storage.mongo import estimate_count

_MAX_LINES = 1_000


@click.group("ledger")
def command() -> None:
    """Verify or rebuild the hours and time-credit ledgers."""


@command.command("verify")
def verify() -> None:
    """Check hash chains, signatures, balances and evidence.

    Lists the faults and exits with 1 if there are any. Reads a snapshot, so the services can keep
    running.
    """
    console = Console(highlight=False, emoji=False)
    with snapshot_of(_databases()) as databases:
        faults = _run_checks(ledger_checks(databases), console)
    if faults:
        raise click.ClickException(f"faults found: {faults:,}")
    console.print("[green]✓[/] 两本账相符 · both ledgers are consistent")


@command.command("rebuild")
@click.option("--dry-run", is_flag=True, help="Show the corrections without applying them.")
def rebuild(dry_run: bool) -> None:
    """Rebuild account and wallet balances from the journals.

    Verifies the journals first and stops if they were tampered with. Only balances that differ are
    changed. The services can keep running. Safe to rerun.
    """
    console = Console(highlight=False, emoji=False)
    with snapshot_of(_databases()) as databases:
        if faults := _run_checks(pre_rebuild_checks(databases), console):
            raise click.ClickException(f"cannot rebuild the balances; faults found: {faults:,}")
        count = _rebuild(databases, dry_run, console)
    verb = "would be corrected" if dry_run else "corrected"
    console.print(f"[green]✓[/] {count:,} {verb}")


def _databases() -> Databases:
    return open_databases(get_mongo_uri())


def _run_checks(checks: Iterable[LedgerCheck], console: Console) -> int:
    """Run each check, print its faults and return the total count."""
    faults = 0
    with _progress_bars(console) as bars:
        for name, total, check in checks:
            task = bars.add_task(name, total=total)
            started = time.monotonic()
            before = faults
            for fault in check(partial(bars.advance, task)):
                faults += 1
                if faults <= _MAX_LINES:
                    bars.console.print(f"[red]✗[/] {escape(fault)}", soft_wrap=True)
            bars.remove_task(task)
            sign = "[green]✓[/]" if faults == before else "[red]✗[/]"
            bars.console.print(f"{sign} {name}  {time.monotonic() - started:.1f} s")
    return faults


def _rebuild(databases: Databases, dry: bool, console: Console) -> int:
    count = 0
    totals = {ledger: estimate_count(databases.hours[ledger.journals]) for ledger in LEDGERS}
    with _progress_bars(console) as bars:
        tasks = {
            ledger.name: bars.add_task(f"余额 balances of the {ledger.name}", total=total)
            for ledger, total in totals.items()
        }
        assert databases.session is not None  # noqa: S101 (set by snapshot_of)
        corrections = rebuild_balances(
            store=Store(databases.hours),
            session=databases.session,
            owner=f"{socket.gethostname()}:{os.getpid()}",
            dry=dry,
            tell=lambda ledger, read: bars.advance(tasks[ledger], read),
        )
        try:
            for correction in corrections:
                count += 1
                if count <= _MAX_LINES:
                    bars.console.print(escape(_describe_correction(correction)), soft_wrap=True)
        except Refusal as error:
            raise click.ClickException(str(error)) from None
    return count


def _describe_correction(correction: Repair) -> str:
    changed = [
        f"{name} {_format_value((correction.before or {}).get(name))} → {_format_value(value)}"
        for name, value in correction.after.items()
        if (correction.before or {}).get(name) != value
    ]
    return f"{correction.key}: {', '.join(changed)}"


def _format_value(value: object) -> str:
    return value.hex()[:16] if isinstance(value, bytes) else str(value)


def _progress_bars(console: Console) -> Progress:
    return Progress(
        TextColumn("{task.description}"),
        BarColumn(bar_width=28),
        MofNCompleteColumn(),
        TimeElapsedColumn(),
        console=console,
        disable=not console.is_terminal,
    )
