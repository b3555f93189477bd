"""``kindhours install``: turn this server into a production installation."""

from pathlib import Path
from typing import Any

import click

from deploy import layout
from deploy.bundle.release import ReleaseError
from deploy.install import installer, service
from deploy.install.errors import InstallError
from deploy.install.plan import Options
from deploy.local.processes import StartFailed
from deploy.local.service_environment import ROOT
from deploy.signals import interruptible

_FILE = click.Path(path_type=Path)


@click.command("install")
@click.option(
    "--domain", required=True, metavar="NAME[:PORT]", help="The name that people will open."
)
@click.option("--certificate", type=_FILE, help="Use this PEM certificate chain instead of ACME.")
@click.option("--key", type=_FILE, help="The certificate's key, if it is in a file of its own.")
@click.option("--plain-http", is_flag=True, help="Serve without encryption, for an intranet.")
@click.option(
    "--behind-proxy", metavar="ADDRESS", help="HTTPS ends at a proxy with this address or network."
)
@click.option(
    "--port",
    type=click.IntRange(1, 65_535),
    help="The port to which that proxy forwards; 8080 at first.",
)
@click.option("--acme-directory", metavar="URL", help="An authority other than Let's Encrypt.")
@click.option("--acme-ca", type=_FILE, help="The root certificate of that authority's server.")
@click.option("--skip-domain-check", is_flag=True, help="Install wherever the name points.")
def command(**options: Any) -> None:
    """Install Kindhours on this server, with HTTPS and a start at boot. Needs root.

    Prints the link that sets up your office. It is safe to run again, for example with a renewed
    certificate. It keeps the shell's HTTPS_PROXY, HTTP_PROXY, NO_PROXY and SSL_CERT_FILE.
    """
    try:
        with interruptible("interrupted: it is safe to run this command again"):
            plan = installer.install(ROOT, Options(**options), click.echo)
            link = installer.setup_link()
    except (InstallError, ReleaseError, StartFailed, OSError) as error:
        raise click.ClickException(str(error)) from None
    url = plan.url
    click.echo(f"Kindhours is ready: {url}")
    click.echo(f"Settings: {layout.SETTINGS}   Data: {layout.DATA}   Backups: {layout.BACKUPS}")
    if not service.has_systemd():
        click.echo(
            "This server has no systemd, so Kindhours will NOT start at boot. "
            f"Have its init system run: {layout.COMMAND} run --setup"
        )
    if url.startswith("http:"):
        click.echo("Without HTTPS, anyone on the network can read passwords and help requests.")
    if plan.is_behind_proxy:
        click.echo(
            f"Have the proxy forward {url} to port {plan.ports[0]} of this server in plain HTTP. "
            "Then check the proxy: kindhours doctor"
        )
    if link:
        click.echo("Create your organisation and its administrator with this one-time link:")
        click.echo(f"\n  {link}\n")
    else:
        click.echo(f"This installation is set up. Sign in at {url}/sign-in")
