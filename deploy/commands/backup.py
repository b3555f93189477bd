"""``kindhours backup``: write a snapshot of all data to one encrypted file."""

from datetime import UTC, datetime
from pathlib import Path

import click
from rich.console import Console
from rich.filesize import decimal

from deploy.backup import nightly
from deploy.backup.failures import BackupFailed, explain_output
from deploy.backup.folders import new_file
from deploy.backup.progress_bar import phase
from deploy.backup.settings import BadSettings
from deploy.backup.snapshot import SnapshotExpired
from deploy.backup.writer import open_atomic, write
from deploy.keys import secret_store
from deploy.local.discovery import get_mongo_uri
from deploy.signals import interruptible
from shared.health.clock import office_zone
from shared.storage.client import PrimaryClient
from shared.storage.format import Unfit


@click.command("backup")
@click.argument(
    "file", type=click.Path(path_type=Path, allow_dash=True, readable=False), required=False
)
@click.option(
    "--nightly", "is_nightly", is_flag=True, help="Run the nightly backup now, with its copies."
)
def command(file: Path | None, is_nightly: bool) -> None:
    """Back up all data to an encrypted FILE, without downtime.

    FILE is created only when the backup is complete. Pass a folder for a timestamped file, or - for
    standard output. The backup is encrypted with BACKUP_KEYS and does not include the secrets:
    store them separately, or it cannot be read. See docs/operate/backup.md.
    """
    if is_nightly == bool(file):
        raise click.UsageError("give either FILE or --nightly")
    if file:
        try:
            _back_up_to(file)
        except OSError as error:
            raise click.ClickException(explain_output(error, file, "backup")) from None
        return
    try:
        click.echo(f"{nightly.run(force=True)}: written and checked")
    except (nightly.AlreadyRunning, BackupFailed, BadSettings) as error:
        raise click.ClickException(str(error)) from None


def _back_up_to(file: Path) -> None:
    console = Console(stderr=True, highlight=False, emoji=False, markup=False, soft_wrap=True)
    secrets = secret_store.load_secrets()
    keys = secret_store.get_keys("BACKUP_KEYS", secrets)
    if file.is_dir():
        file = new_file(file, datetime.now(UTC), office_zone())
    try:
        with (
            interruptible("interrupted: nothing was written"),
            PrimaryClient(get_mongo_uri(), appname="backup") as client,
            phase(console, "copying") as on_progress,
            open_atomic(file) as out,
        ):
            manifest, documents = write(
                out, client, keys, secret_store.fingerprints(secrets), on_progress
            )
    except (SnapshotExpired, Unfit) as error:
        raise click.ClickException(str(error)) from None
    size = "" if str(file) == "-" else f", {decimal(file.stat().st_size)}"
    console.print(
        f"{file}: {documents:,} documents as of {manifest.at:%Y-%m-%d %H:%M:%S} UTC{size}"
    )
