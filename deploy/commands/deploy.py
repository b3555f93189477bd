"""``kindhours deploy``: generate deployment files for systemd or Kubernetes."""

import os
import re
import shlex
import socket
from pathlib import Path

import click
from environs import Env

from deploy.admin import manifests
from deploy.admin.settings_check import find_problems
from deploy.health import secret_files
from deploy.local.service_environment import ENV_EXAMPLE

# The same commands serve the first installation, a change of settings and an upgrade.
_NEXT_COMMAND = {
    # An existing volume keeps its size and class. A Job cannot be changed, only replaced.
    "kubernetes": "(kubectl get pvc backups 2>/dev/null || kubectl create -f {0}/backups.yaml) && "
    "kubectl delete job migrate --ignore-not-found && kubectl apply -k {0}",
    # A reload would leave nginx listening on its old address.
    "systemd": "cp {0}/kindhours* /etc/systemd/system; cp {0}/nginx/kindhours.conf "
    "/etc/nginx/conf.d; systemctl enable kindhours.target; systemctl restart kindhours.target; "
    "systemctl restart nginx",
}
_LOG_COMMAND = {
    "kubernetes": "kubectl logs deployment/volunteers-worker",
    "systemd": "journalctl -u kindhours-worker@volunteers",
}


@click.command("deploy")
@click.argument("kind", type=click.Choice(manifests.KINDS))
@click.argument("folder", type=click.Path(file_okay=False, path_type=Path))
@click.option(
    "--settings",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    default=".env",
    show_default=True,
    help="The settings file, in the format used for Docker Compose.",
)
def command(kind: str, folder: Path, settings: Path) -> None:
    """Write systemd or Kubernetes deployment files to FOLDER.

    Starts nothing. Run it again after changing the settings.
    """
    names = re.findall(r"^#? ?([A-Z0-9_]+)=", ENV_EXAMPLE.read_text(), re.MULTILINE)
    for name in names:  # only the file counts, not the environment
        os.environ.pop(name, None)
    env = Env()
    env.read_env(settings, recurse=False)
    values = {name: value for name in names if (value := env.str(name, ""))}
    in_pods = {"SSL_CERT_FILE": ""} if kind == "kubernetes" else {}  # not a file of this machine
    if problems := find_problems(values | in_pods):
        raise click.ClickException(f"{settings}: {'; '.join(problems)}")
    try:
        manifests.write(kind, folder, values)
    except manifests.InvalidSettings as error:
        raise click.ClickException(f"{settings}: {error}") from None
    next_command = _NEXT_COMMAND[kind].format(shlex.quote(str(folder)))
    click.echo(f"{folder} is ready. Next: {next_command}")
    click.echo(
        f"A new installation then logs its set-up link: {_LOG_COMMAND[kind]} | grep setup_link"
    )
    if kind == "systemd":
        click.echo(f"nginx listens on {manifests.nginx_listen_address(values)}.")
        click.echo(_describe_watch_host(values.get("WATCH_HOST")))
    elif "KUBERNETES_IMAGE" not in values:
        click.echo("KUBERNETES_IMAGE is not set, so the pods ask for an image named kindhours.")
    for warning in secret_files.describe_readable([settings]):
        click.echo(f"Warning: {warning}", err=True)


def _describe_watch_host(watch_host: str | None) -> str:
    """Say which host makes the backups, because a misspelt name would leave none that does."""
    this_host = socket.gethostname()
    if not watch_host:
        return (
            "Every host with these units watches and backs up. "
            f"With several hosts, set WATCH_HOST to the name of one, such as {this_host}."
        )
    if watch_host.lower() == this_host.lower():
        return f"Only this host, {this_host}, watches and backs up."
    return f"Only {watch_host} watches and backs up. This host, {this_host}, does not."
