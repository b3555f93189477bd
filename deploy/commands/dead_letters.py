"""``kindhours dead-letters``: manage events that handlers failed to process."""

import click

from deploy.local.discovery import database_of, get_endpoints
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.messaging import dead_letters
from shared.messaging.dead_letter_reader import BeingRead
from shared.storage.mongo import Db

HANDLER = click.argument("handler", type=click.Choice(list(SUBSCRIPTIONS)))


class _Commands(click.Group):
    def invoke(self, context: click.Context) -> object:
        try:
            return super().invoke(context)
        except BeingRead as refusal:
            raise click.ClickException(refusal.en) from None


@click.group("dead-letters", cls=_Commands)
def command() -> None:
    """List, read and resend events that failed processing."""


@command.command("list")
def list_() -> None:
    """Count the dead letters of each handler that has any."""
    counts = dead_letters.count_all(database_of, get_endpoints().amqp_uri)
    for handler, count in counts.items():
        click.echo(f"{count:>8}  {handler}")
    if not counts:
        click.echo("There are no dead letters.", err=True)  # scripts read the counts alone


@command.command()
@HANDLER
@click.option("--most", default=20, show_default=True, help="Maximum number to show.")
def read(handler: str, most: int) -> None:
    """Show dead letters and their errors without removing them."""
    amqp_uri = get_endpoints().amqp_uri
    for letter in dead_letters.read(_database_for(handler), amqp_uri, handler, most):
        click.secho(f"{letter.at}  {letter.reason}", bold=True)
        click.echo(letter.body)


@command.command()
@HANDLER
@click.option("--event", "event_id", help="Resend only the event with this ID.")
def resend(handler: str, event_id: str | None) -> None:
    """Resend dead letters once the cause is fixed."""
    amqp_uri = get_endpoints().amqp_uri
    sent = dead_letters.resend(_database_for(handler), amqp_uri, handler, event_id=event_id)
    click.echo(f"resent {sent} to {handler}")


def _database_for(handler: str) -> Db:
    return database_of(handler.partition(".")[0])
