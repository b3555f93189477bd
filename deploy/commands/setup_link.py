"""``kindhours setup-link``: create a one-time link to the set-up page."""

import os
from datetime import UTC, datetime

import click

from deploy.local.discovery import database_of, get_endpoints
from services.volunteers.core.people.store.people import People
from services.volunteers.workspace.site.domain import AlreadySetUp
from services.volunteers.workspace.site.store import Setup


@click.command("setup-link")
def command() -> None:
    """Print a new set-up link and revoke the earlier ones.

    Works only while the installation has no administrator.
    """
    url = os.environ.get("PUBLIC_URL") or get_endpoints().url
    if not url:
        raise click.ClickException("set PUBLIC_URL to the address of this installation")
    database = database_of("volunteers")
    with database.client:
        if People(database).has_administrator():
            raise click.ClickException(AlreadySetUp.en)
        setup = Setup(database)
        setup.revoke_links()
        click.echo(setup.add_link(url, datetime.now(UTC)))
