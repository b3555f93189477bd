"""``kindhours export``: save all years' records as workbooks, through the HTTP API."""

import io
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from zipfile import ZipFile

import click

from deploy.admin.api_client import Client, sign_in_options

_SERVICES = ("volunteers", "hours", "activities", "registers")


@click.command("export")
@click.argument("folder", type=click.Path(file_okay=False, resolve_path=True, path_type=Path))
@sign_in_options
@click.option("--organisation", help="Organisation ID.  [default: your own]")
@click.option("--identity-numbers", is_flag=True, help="Include ID numbers (administrators only).")
@click.option("--reason", default="", help="Reason for the log; required for ID numbers.")
def command(
    folder: Path,
    organisation: str | None,
    identity_numbers: bool,
    reason: str,
    language: str,
    **sign_in: str | None,
) -> None:
    """Export people, teams, activities and all years' hours to FOLDER.

    `kindhours import` reads the files back, except those in FOLDER/records. Requires a
    coordinator's account, and is logged.
    """
    with new_folder(folder) as partial:
        client = Client(language=language, **sign_in)
        client.sign_in()
        scope = {"organisation_id": organisation or client.organisation()}
        people = scope | {"identity_numbers": str(identity_numbers).lower(), "reason": reason}
        for service in _SERVICES:
            click.echo(f"exporting {service}", err=True)
            data = client.download(
                f"exports/{service}", people if service == "volunteers" else scope
            )
            with ZipFile(io.BytesIO(data)) as archive:
                archive.extractall(partial)


@contextmanager
def new_folder(folder: Path) -> Iterator[Path]:
    """Yield a private folder that becomes ``folder`` once it is complete, then list its files."""
    if folder.exists() and any(folder.iterdir()):
        raise click.ClickException(f"{folder} is not empty: choose a new folder")
    try:
        with tempfile.TemporaryDirectory(prefix=".export-", dir=folder.parent) as temporary:
            partial = Path(temporary) / "files"
            partial.mkdir(mode=0o700)
            yield partial
            partial.replace(folder)
    except OSError as error:
        raise click.ClickException(f"cannot write {folder}: {error.strerror}") from None
    for file in sorted(folder.iterdir()):
        click.echo(f"saved {file}")
