"""The ``kindhours verify`` command: run the consistency checks and print the results."""

from datetime import datetime

import click
from rich.console import Console
from rich.markup import escape
from rich.table import Table

from deploy.local.discovery import get_endpoints
from deploy.verify.names import find_identity_numbers_in_names
from deploy.verify.readers import open_databases
from deploy.verify.verifier import INVARIANTS, Evidence, Verdict, verify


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


def report(mongo_uri: str, amqp_uri: str, since: datetime | None, console: Console) -> bool:
    """Run and print the checks; return whether all passed."""
    databases = open_databases(mongo_uri)
    verdict = verify(databases, amqp_uri, Evidence(since=since))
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
def command(since: datetime | None) -> None:
    """Check data consistency across services.

    Exits with 1 if a check fails or a name contains an ID number.

    Run it at a quiet time: a check-out that is still being processed is reported as having no
    journal.
    """
    endpoints = get_endpoints()
    since = since.astimezone() if since else None
    if not report(
        endpoints.mongo_uri, endpoints.amqp_uri, since, Console(highlight=False, emoji=False)
    ):
        raise SystemExit(1)


if __name__ == "__main__":
    command()
