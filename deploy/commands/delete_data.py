"""``kindhours delete-data``: delete what the data folder holds, after showing it and asking."""

import os
from collections.abc import Iterator
from pathlib import Path

import click

from deploy.backup.folders import SUFFIX
from deploy.backup.settings import backup_folder
from deploy.data_folder import contents, removal
from deploy.install import data_copy
from deploy.local import run_file
from deploy.local.discovery import STATE

# Named one by one, because the folder may hold other things, as var/ does. The secrets go last:
# whatever an interruption leaves can still be read.
_DATA = (
    *(*data_copy.STATES, removal.SET_ASIDE, "rehearsal", "upgrades", "logs"),
    *("kept.bson", "example.json", "tour.json", "tour.kiosk.json", "clock.json"),
    *(*removal.SERVER_DATA, "nginx", "caddy", "tmp", "run.json", "own-office", "secrets.json"),
)
_ANSWER = "delete"
_SHOWN = (
    ("people", "volunteers", "people"),
    ("activities", "activities", "activities"),
    ("ledger entries", "hours", "journals"),
    ("help requests", "registers", "help_requests"),
    ("families", "registers", "families"),
)


@click.command("delete-data")
@click.option("--set-aside", is_flag=True, help="Delete only the data that was set aside.")
def command(set_aside: bool) -> None:
    """Delete the databases, secrets and backups in the data folder.

    Shows what is there, and deletes it only if you then type "delete". Stop Kindhours first, unless
    you pass --set-aside.
    """
    signs = [removal.SET_ASIDE] if set_aside else [removal.SET_ASIDE, "mongo", "secrets.json"]
    if not any((STATE / name).exists() for name in signs):
        click.echo(f"There is nothing to delete in {STATE}.")
        return
    try:
        if set_aside:
            _confirm([*map(str, removal.list_set_aside(STATE))])
            removal.discard(STATE, "deleted", [removal.SET_ASIDE], lambda _: [])
        else:
            with run_file.lock(STATE):
                _confirm([*_describe(STATE)])
                removal.discard(STATE, "deleted", _list_entries(STATE), lambda _: [])
    except run_file.AlreadyRunning as error:
        raise click.ClickException(f"{error}: stop it first") from None
    except OSError as error:
        raise click.ClickException(str(error)) from None
    click.echo("Deleted.")


def _list_entries(folder: Path) -> list[str]:
    """Leave the folder of backups if somebody keeps other files in it."""
    files = [*folder.glob("backups/*")]
    own = [file for file in files if file.suffix == SUFFIX or file.name.startswith(".")]
    backups = ["backups"] if own == files else [f"backups/{file.name}" for file in own]
    return [*backups, *_DATA]


def _confirm(lines: list[str]) -> None:
    click.echo(f"This deletes for good, from {STATE}:")
    for line in lines:
        click.echo(f"  {line}")
    answer = click.prompt(f'Type "{_ANSWER}" to go on', default="", show_default=False)
    if answer.strip() != _ANSWER:
        raise click.ClickException("nothing was deleted")


def _describe(folder: Path) -> Iterator[str]:
    if contents.has_databases(folder):
        yield _describe_databases(folder)
    if (folder / "kept.bson").exists():
        yield "the people and settings that were kept at the example's removal"
    backups = [
        file for name in ("backups", "upgrades") for file in folder.glob(f"{name}/*{SUFFIX}")
    ]
    if backups:
        yield f"backups: {len(backups)}, the newest {max(file.name for file in backups)}"
    yield from (f"data set aside: {path.name}" for path in removal.list_set_aside(folder))
    yield f"everything in {folder / 'logs'}"
    if (folder / "secrets.json").exists():
        elsewhere = ["backups kept elsewhere"]
        if not backup_folder(os.environ).is_relative_to(folder):
            elsewhere = [f"the backups in {backup_folder(os.environ)} and their copies"]
        if os.environ.get("MONGO_URI"):
            elsewhere.append("the records at MONGO_URI")
        yield f"the secrets, without which nobody can read {' or '.join(elsewhere)}"


def _describe_databases(folder: Path) -> str:
    try:
        with contents.open_stopped(folder) as client:
            top = client.kindhours_volunteers["organisations"].find_one({"parent_id": None})
            counts = ", ".join(
                f"{label}: {client[f'kindhours_{service}'][name].count_documents({}):,}"
                for label, service, name in _SHOWN
            )
    except contents.Unreadable:
        return contents.UNREADABLE
    return f"the databases of {top['name']} ({counts})" if top else f"the databases ({counts})"
