"""``kindhours secrets``: export the secrets that backups need, and confirm that they are stored."""

import os
from pathlib import Path
from typing import BinaryIO

import click

from deploy.backup import sealing
from deploy.backup.encryption import Unreadable, read_header
from deploy.backup.failures import explain_output
from deploy.backup.settings import backup_folder
from deploy.backup.writer import make_output_private, open_atomic
from deploy.keys import secret_store
from deploy.keys.secrets_file import MAX_BYTES, format_secrets
from deploy.local.discovery import database_of
from shared.health import store, stored_secrets
from shared.time.clock import system_clock


@click.group("secrets")
def command() -> None:
    """Store the secrets that a restore needs. See docs/operate/backup.md."""


@command.command("export")
@click.argument("file", type=click.Path(path_type=Path, allow_dash=True, dir_okay=False))
def export(file: Path) -> None:
    """Write the secrets to a new FILE, or to standard output for -."""
    copy_folder = os.environ.get("BACKUP_COPY_FOLDER")
    folders = [backup_folder(os.environ), *([Path(copy_folder)] if copy_folder else [])]
    if str(file) != "-" and any(file.resolve().is_relative_to(f.resolve()) for f in folders):
        raise click.ClickException("the secrets must not be stored with the backups")
    text = format_secrets(_load())
    try:
        with open_atomic(file) as out:
            out.write(text.encode())
    except OSError as error:
        raise click.ClickException(explain_output(error, file, "secrets export")) from None
    click.echo(
        "Move the file to a safe place away from this server and the backups. Then confirm on the "
        "status page, or run `kindhours secrets confirm`.",
        err=True,
    )


@command.command("unseal")
@click.argument("file", type=click.File("rb"))
@click.argument("backup", type=click.File("rb"))
def unseal(file: BinaryIO, backup: BinaryIO) -> None:
    """Print an administrator's downloaded FILE as .env lines. It opens only with a BACKUP."""
    try:
        secrets = sealing.unseal(file.read(MAX_BYTES), read_header(backup))
    except Unreadable as error:
        raise click.ClickException(str(error)) from None
    make_output_private()
    click.echo(format_secrets(secrets), nl=False)


@command.command("confirm")
def confirm() -> None:
    """Confirm that the current secrets are stored away from this server."""
    digest = secret_store.digest(_load())
    database = database_of(store.SERVICE)
    stored_secrets.confirm(database, stored_secrets.OPERATOR, system_clock(), digest)
    click.echo("Confirmed. The reminder returns when a key changes.")


def _load() -> dict[str, str]:
    secrets = secret_store.load_secrets()
    secret_store.get_keys("BACKUP_KEYS", secrets)
    return secrets
