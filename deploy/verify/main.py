"""The ``kindhours verify`` command: run the consistency checks and print the results."""

from collections.abc import Callable
from dataclasses import replace
from datetime import datetime
from functools import partial

import click
from rich.console import Console
from rich.markup import escape
from rich.table import Table

from deploy.local.discovery import STATE, get_endpoints
from deploy.verify import status
from deploy.verify.changes import find_scope, take_checkpoint
from deploy.verify.names import find_identity_numbers_in_names
from deploy.verify.readers import Databases, open_databases
from deploy.verify.scope import EVERYTHING
from deploy.verify.verifier import INVARIANTS, TRANSIT_SECONDS, Evidence, Verdict, verify
from shared.contracts.catalogue import SERVICES
from shared.health.services import check_service
from shared.health.store import SERVICE
from shared.storage import disk
from shared.time.clock import system_clock

_WAITING = f"waiting up to {TRANSIT_SECONDS:.0f} seconds for events that may be in transit …"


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


def list_causes(databases: Databases, now: datetime) -> list[str]:
    """Describe each service whose events are stuck, or are only waiting in a backlog."""
    checks = (check_service(service, databases.of(service), now) for service in SERVICES)
    return [f"{check.title.en}: {check.text.en}" for check in checks if check.status != "ok"]


def verify_and_record(
    databases: Databases,
    check: Callable[[Databases], Verdict],
    now: datetime,
    *,
    only_changes: bool,
) -> Verdict:
    """Verify the data with ``check``, and move the checkpoint if all is well.

    A full check writes nothing to an installation that keeps no checkpoint.
    """
    state = status.load(databases.of(SERVICE))
    checkpoint = status.decode(state.get("checkpoint")) if state else None
    target = take_checkpoint(databases, now, checkpoint)
    scope = find_scope(databases, checkpoint, now) if only_changes else EVERYTHING
    verdict = check(replace(databases, scope=scope))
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
    on_waiting = partial(console.print, _WAITING)
    check = partial(verify, amqp_uri=amqp_uri, patience=TRANSIT_SECONDS, on_waiting=on_waiting)
    if since:
        verdict = check(databases, evidence=Evidence(since=since))
    else:
        verdict = verify_and_record(databases, check, system_clock(), only_changes=only_changes)
    print_verdict(verdict, console)
    causes = [] if verdict.exact else list_causes(databases, system_clock())
    for line in (*causes, *disk.list_warnings(STATE)):
        console.print(line, soft_wrap=True, markup=False)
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

    A failed check is repeated for up to 30 seconds, so that events in transit can arrive. During a
    rush that may not be enough.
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
