"""``kindhours declare``: create the RabbitMQ topology before a deployment."""

import click

from deploy.declare import declare
from deploy.local.discovery import get_endpoints


@click.command("declare")
def command() -> None:
    """Create the RabbitMQ exchanges and queues. Safe to rerun."""
    for handler in declare(get_endpoints().amqp_uri):
        click.echo(f"queue {handler}")
