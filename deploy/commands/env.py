"""``kindhours env``: print the running stack's URLs as environment variables."""

import shlex

import click

from deploy.local.discovery import get_endpoints
from shared.messaging.connection import standardise_uri


@click.command("env")
def command() -> None:
    """Print the connection settings as shell exports.

    Load them with: eval "$(./kindhours env)"
    """
    endpoints = get_endpoints()
    variables = {
        "KINDHOURS_URL": endpoints.url,
        "MONGO_URI": endpoints.mongo_uri,
        "AMQP_URI": standardise_uri(endpoints.amqp_uri),
    }
    for name, value in variables.items():
        click.echo(f"export {name}={shlex.quote(value)}")
