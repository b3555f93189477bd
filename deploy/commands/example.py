"""``kindhours example``: remove the example data created at the first start."""

import click

from deploy.example import kept, note
from deploy.example.staying import TREE, choose, people_with_hours
from deploy.local.alone import standing_mongo
from deploy.local.processes import StartFailed
from deploy.local.reach import STATE
from deploy.local.run_file import AlreadyRunning
from deploy.verify.reading import open_databases

_HAVE_HOURS = (
    "cannot remove the example: hours are recorded for {} of the people you added, and "
    "hours are never deleted. Use a new folder instead: KINDHOURS_DATA=FOLDER kindhours "
    "run --no-example"
)


@click.group("example")
def command() -> None:
    """Manage the example data of a new installation."""


@command.command("remove")
def remove() -> None:
    """Remove the example data.

    Keeps the organisations, people, teams and settings you added. Deletes all activities, sign-ups
    and messages. Fails if people you added have hours.
    """
    manifest = note.read(STATE)
    if manifest is None or not manifest.made:
        raise click.ClickException("this installation has no example data")
    if not kept.waits(STATE):
        try:
            kept.keep(STATE, _staying(manifest))
        except AlreadyRunning as error:
            raise click.ClickException(f"{error}: stop it first with Ctrl-C") from None
        except (StartFailed, OSError) as error:
            raise click.ClickException(str(error)) from None
    user_data = kept.read(STATE)
    counts = ", ".join(f"{name} {len(user_data[name])}" for name in TREE)
    click.echo(f"The example will be removed at the next start. Kept: {counts}; your settings.")


def _staying(manifest: note.Note) -> kept.Kept:
    with standing_mongo(STATE) as uri:
        databases = open_databases(uri)
        with databases.hours.client:
            if people := people_with_hours(databases, manifest.ids):
                raise click.ClickException(_HAVE_HOURS.format(people))
            return choose(databases, manifest.ids)
