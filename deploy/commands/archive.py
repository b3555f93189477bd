"""``kindhours archive``: save a year's archive packages, through the HTTP API."""

import time
from pathlib import Path

import click
from rich.console import Console
from rich.progress import Progress

from deploy.admin.api_client import Client, sign_in_options
from deploy.commands.export import new_folder
from shared.annual_archives.items import RETENTION_CLASSES, SERIES
from shared.json_types import JsonDict

_PATHS = ("archives", "archives/activities")
_STALLED_SECONDS = 15 * 60  # another organisation's package may be ahead in the queue


@click.command("archive")
@click.argument("year", type=click.IntRange(2000, 2099))
@click.argument("folder", type=click.Path(file_okay=False, resolve_path=True, path_type=Path))
@sign_in_options
@click.option("--fonds", default="", help="Your fonds number (全宗号), such as J001, if any.")
@click.option("--correct-fonds", is_flag=True, help="Replace the fonds number used before.")
@click.option(
    "--duties",
    type=click.Choice(["daily", "monthly"]),
    default="daily",
    show_default=True,
    help="Archive a duty or weekly series as one item a day, or one a month.",
)
@click.option("--organisation", help="Organisation ID.  [default: your own]")
@click.option(
    "--retention",
    type=(click.Choice([*SERIES]), click.Choice([*RETENTION_CLASSES])),
    multiple=True,
    metavar="SERIES CLASS",
    help=f"Retention class (Y, D30 or D10) of new items in one of: {', '.join(SERIES)}.",
)
def command(
    year: int,
    folder: Path,
    fonds: str,
    correct_fonds: bool,
    duties: str,
    organisation: str | None,
    retention: tuple[tuple[str, str], ...],
    language: str,
    **sign_in: str | None,
) -> None:
    """Archive YEAR to FOLDER as BagIt packages of PDF/A and JSON.

    Requires a coordinator's account. If it is interrupted, the server carries on; run it again.
    """
    with new_folder(folder) as partial:
        client = Client(language=language, **sign_in)
        client.sign_in()
        body = {
            "organisation_id": organisation or client.organisation(),
            "year": year,
            "fonds": fonds,
            "correct_fonds": correct_fonds,
            "duties": duties,
            "retention": dict(retention),
        }
        paths = [f"{path}/{client.json('POST', path, body)['archive_id']}" for path in _PATHS]
        for path in paths:
            package = _wait(client, path)
            name = f"{package['fonds']}-{year}-{package['kind']}".removeprefix("-")
            client.stream(f"{path}/package.zip", partial / f"{name}.zip")
            client.stream(f"{path}/transfer-form.pdf", partial / f"{name}-transfer-form.pdf")
            click.echo(f"{name}: items {package['total']:,}, digest {package['digest']}")
            for notice in package["notices"]:
                click.echo(f"warning: {notice[language]}", err=True)


def _wait(client: Client, path: str) -> JsonDict:
    """Show progress until the package is ready, and return it."""
    package = client.json("GET", path)
    seen = None
    deadline = 0.0
    with Progress(console=Console(stderr=True)) as progress:
        task = progress.add_task(f"archiving {package['kind']}", total=None)
        while package["state"] == "building":
            if package["done"] != seen:
                seen = package["done"]
                deadline = time.monotonic() + _STALLED_SECONDS
            elif time.monotonic() > deadline:
                raise click.ClickException("no progress: check that the workers are running")
            progress.update(task, completed=package["done"], total=package["total"] or None)
            time.sleep(0.5)
            package = client.json("GET", path)
        if package["state"] != "ready":
            raise click.ClickException(f"package {package['state']}: run the command again")
        progress.update(task, completed=1, total=1)
    return package
