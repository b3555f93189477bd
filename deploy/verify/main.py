"""The ``kindhours verify`` command: run the consistency checks and print the results."""

from dataclasses import replace
from datetime import datetime

import click
from rich.console import Console
from rich.markup import escape
from rich.table import Table

from deploy.local.discovery import get_endpoints
from deploy.verify import status
from deploy.verify.changes import find_scope, take_checkpoint
from deploy.verify.names import find_identity_numbers_in_names
from deploy.verify.readers import Databases, open_databases
from deploy.verify.scope import EVERYTHING
from deploy.verify.verifier import INVARIANTS, Evidence, Verdict, verify
from shared.health.store import SERVICE
from shared.time.clock import system_clock


def print_verdict(verdict: Verdict, console: Console) -> None:
    """Print the status of each invariant, then the findings."""
    table = Table(title="一致性检查 · invariants", title_justify="left")
    table.add_column("")
    table.add_column("")
    table.add_column("秒 · s", justify="right")
    for name, label in INVARIANTS.items():
        sign = "[red]✗[/]" if verdict.of(name) else "[green]✓[/]"
        table.add_row(name, f"{sign} {label}", f"{verdict.seconds.get(name, 0):.2f}")
    console.print(table)
    for finding in verdict.findings:
        console.print(f"[red]✗[/] {escape(str(finding))}", soft_wrap=True)


def verify_and_record(
    databases: Databases, amqp_uri: str, now: datetime, *, only_changes: bool
) -> Verdict:
    """Verify the data, and move the checkpoint if all is well.

    A full check writes nothing to an installation that keeps no checkpoint.
    """
    state = status.load(databases.of(SERVICE))
    checkpoint = status.decode(state.get("checkpoint")) if state else None
    target = take_checkpoint(databases, now, checkpoint)
    scope = find_scope(databases, checkpoint, now) if only_changes else EVERYTHING
    verdict = verify(replace(databases, scope=scope), amqp_uri)
    if verdict.exact and (state or only_changes):
        status.record_success(databases.of(SERVICE), target, now)
    return verdict


def report(
    mongo_uri: str,
    amqp_uri: str,
    since: datetime | None,
    console: Console,
    *,
    only_changes: bool = False,
) -> bool:
    """Run and print the checks; return whether all passed."""
    databases = open_databases(mongo_uri)
    if since:
        verdict = verify(databases, amqp_uri, Evidence(since=since))
    else:
        verdict = verify_and_record(databases, amqp_uri, system_clock(), only_changes=only_changes)
    print_verdict(verdict, console)
    exposed = find_identity_numbers_in_names(databases.volunteers)
    for line in exposed:
        console.print(f"[red]✗[/] {escape(line)}", soft_wrap=True)
    return verdict.exact and not exposed


@click.command("verify")
@click.option(
    "--since",
    type=click.DateTime(["%Y-%m-%d"]),
    help="Check messages only from this day on.",
)
@click.option(
    "--changed",
    "only_changes",
    is_flag=True,
    help="Check only what has changed since the last successful check.",
)
def command(since: datetime | None, only_changes: bool) -> None:
    """Check data consistency across services.

    Exits with 1 if a check fails or a name contains an ID number.

    Run it at a quiet time: a check-out that is still being processed is reported as having no
    journal.
    """
    if since and only_changes:
        raise click.UsageError("give either --since or --changed")
    endpoints = get_endpoints()
    console = Console(highlight=False, emoji=False)
    since = since.astimezone() if since else None
    if not report(
        endpoints.mongo_uri, endpoints.amqp_uri, since, console, only_changes=only_changes
    ):
        raise SystemExit(1)


if __name__ == "__main__":
    command()
