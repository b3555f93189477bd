"""``kindhours example``: remove the example data created at the first start."""

import click

from deploy.example import manifest_file, saved_records
from deploy.example.user_records import TREE, people_with_hours, select_user_records
from deploy.local.discovery import STATE
from deploy.local.mongo_only import run_mongo_only
from deploy.local.processes import StartFailed
from deploy.local.run_file import AlreadyRunning
from deploy.verify.readers import open_databases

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

    Keeps the organisations, people, teams and settings you added. Deletes all activities, sign-ups,
    messages and office records, including help requests and families. Fails if people you added
    have hours.
    """
    manifest = manifest_file.read(STATE)
    if manifest is None or not manifest.made:
        raise click.ClickException("this installation has no example data")
    if not saved_records.is_pending(STATE):
        try:
            saved_records.save(STATE, _collect_user_data(manifest))
        except AlreadyRunning as error:
            raise click.ClickException(f"{error}: stop it first with Ctrl-C") from None
        except (StartFailed, OSError) as error:
            raise click.ClickException(str(error)) from None
    user_data = saved_records.read(STATE)
    counts = ", ".join(f"{name} {len(user_data[name])}" for name in TREE)
    click.echo(f"The example will be removed at the next start. Kept: {counts}; your settings.")


def _collect_user_data(manifest: manifest_file.ExampleManifest) -> saved_records.Records:
    with run_mongo_only(STATE) as uri:
        databases = open_databases(uri)
        with databases.hours.client:
            if people := people_with_hours(databases, manifest.ids):
                raise click.ClickException(_HAVE_HOURS.format(people))
            return select_user_records(databases, manifest.ids)
