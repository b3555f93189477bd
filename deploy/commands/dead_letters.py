"""``kindhours dead-letters``: manage events that handlers failed to process."""

import click
from kombu import Connection

from deploy.local.discovery import get_endpoints
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.messaging import dead_letters
from shared.messaging.connection import connection_to

HANDLER = click.argument("handler", type=click.Choice(list(SUBSCRIPTIONS)))


@click.group("dead-letters")
def command() -> None:
    """List, read and resend events that failed processing."""


@command.command("list")
def list_() -> None:
    """Count the dead letters of each handler."""
    for handler, count in dead_letters.count(_connection()).items():
        click.echo(f"{count:>8}  {handler}")


@command.command()
@HANDLER
@click.option("--most", default=20, show_default=True, help="Maximum number to show.")
def read(handler: str, most: int) -> None:
    """Show dead letters and their errors without removing them."""
    for letter in dead_letters.read(_connection(), handler, most):
        click.secho(f"{letter.at}  {letter.reason}", bold=True)
        click.echo(letter.body)


@command.command()
@HANDLER
@click.option("--event", "event_id", help="Resend only the event with this ID.")
def resend(handler: str, event_id: str | None) -> None:
    """Resend dead letters once the cause is fixed."""
    sent = dead_letters.resend(_connection(), handler, event_id=event_id)
    click.echo(f"resent {sent} to {handler}")


def _connection() -> Connection:
    return connection_to(get_endpoints().amqp_uri)
