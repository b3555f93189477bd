"""``kindhours upgrade``: move the installation to this release and to current servers."""

import click

from deploy.bundle.release import ReleaseError
from deploy.install import upgrader
from deploy.install.errors import InstallError
from deploy.local.processes import StartFailed
from deploy.local.service_environment import ROOT
from deploy.signals import interruptible


@click.command("upgrade")
@click.option(
    "--accept-findings",
    is_flag=True,
    help="Upgrade data that already fails `verify`, unless the upgrade adds findings.",
)
def command(accept_findings: bool) -> None:
    """Upgrade what `kindhours install` installed, and its servers. Needs root.

    Run it in the new bundle or clone as `sudo ./kindhours upgrade`. It backs up, migrates and
    verifies, and returns to the earlier release and data if that fails. `sudo kindhours upgrade`
    keeps the release and installs the servers' newest patch versions.
    """
    try:
        with interruptible("interrupted: Kindhours comes back by itself. Run this command again"):
            upgrader.upgrade(ROOT, click.echo, accept_findings=accept_findings)
    except (InstallError, ReleaseError, StartFailed, OSError) as error:
        raise click.ClickException(str(error)) from None
