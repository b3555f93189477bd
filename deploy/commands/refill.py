"""``kindhours refill``: replay past events to a handler's queue."""

import click

from deploy.admin.refill import refill
from deploy.local.discovery import database_of, get_endpoints
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.messaging.connection import connection_to


@click.command("refill")
@click.argument("handler", type=click.Choice(list(SUBSCRIPTIONS)))
def command(handler: str) -> None:
    """Replay past events to HANDLER. Duplicates are ignored."""
    sent = refill(connection_to(get_endpoints().amqp_uri), [handler], database_of)
    click.echo(f"sent {sent} events to {handler}")
