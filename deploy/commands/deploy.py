"""``kindhours deploy``: generate deployment files for systemd or Kubernetes."""

import os
import re
from pathlib import Path

import click
from environs import Env

from deploy.admin import manifests
from deploy.admin.settings_check import find_problems
from deploy.local.service_environment import ENV_EXAMPLE

_NEXT_COMMAND = {
    "kubernetes": "kubectl apply -k {0}",
    "systemd": "cp {0}/kindhours* /etc/systemd/system; cp {0}/nginx/kindhours.conf "
    "/etc/nginx/conf.d; systemctl enable --now kindhours.target; systemctl reload nginx",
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
    click.echo(f"{folder} is ready. Next: {_NEXT_COMMAND[kind].format(folder)}")
    click.echo(
        f"A new installation then logs its set-up link: {_LOG_COMMAND[kind]} | grep setup_link"
    )
