"""``kindhours uninstall``: remove the installed program and keep its data."""

import click

from deploy import layout
from deploy.install import installer
from deploy.install.errors import InstallError
from deploy.local.processes import StartFailed


@click.command("uninstall")
def command() -> None:
    """Stop and remove what `kindhours install` installed, keeping the data. Needs root."""
    try:
        installer.uninstall()
    except (InstallError, StartFailed, OSError) as error:
        raise click.ClickException(str(error)) from None
    click.echo(
        f"Kindhours is removed. Kept for the next installation: {layout.DATA}, {layout.BACKUPS}, "
        f"{layout.CONFIGURATION} and the user {layout.USER}."
    )
