"""``kindhours example``: remove the example data created at the first start."""

import click

from deploy.example import manifest_file, saved_records
from deploy.example.user_records import (
    TREE,
    count_user_cases,
    people_with_hours,
    select_user_records,
)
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
_HAVE_CASES = (
    "cannot remove the example: confidential records were added or changed after it was created "
    "({}), and somebody may be waiting for help. Start Kindhours, sign in as the coordinator and "
    "read them. Keep this folder while any is real, and set up your office in a new one: "
    "KINDHOURS_DATA=FOLDER kindhours run --setup. If all were trials, add --discard-trial-cases"
)


@click.group("example")
def command() -> None:
    """Manage the example data of a new installation."""


@command.command("remove")
@click.option(
    "--discard-trial-cases",
    is_flag=True,
    help="Confirm that the help requests, incidents and family records you entered are not real.",
)
def remove(discard_trial_cases: bool) -> None:
    """Remove the example data.

    Keeps the organisations, people, teams and settings you added. Deletes all activities, sign-ups,
    messages and office records. Fails if people you added have hours, or if anyone added or changed
    a help request, an incident, a family or another confidential record.
    """
    manifest = manifest_file.read(STATE)
    if manifest is None or not manifest.made:
        raise click.ClickException("this installation has no example data")
    if not saved_records.is_pending(STATE):
        try:
            saved_records.save(STATE, _collect_user_data(manifest, discard_trial_cases))
        except AlreadyRunning as error:
            raise click.ClickException(f"{error}: stop it first with Ctrl-C") from None
        except (StartFailed, OSError) as error:
            raise click.ClickException(str(error)) from None
    user_data = saved_records.read(STATE)
    counts = ", ".join(f"{name} {len(user_data[name])}" for name in TREE)
    click.echo(f"The example will be removed at the next start. Kept: {counts}; your settings.")


def _collect_user_data(
    manifest: manifest_file.ExampleManifest, discard_cases: bool
) -> saved_records.Records:
    with run_mongo_only(STATE) as uri:
        databases = open_databases(uri)
        with databases.hours.client:
            if people := people_with_hours(databases, manifest.ids):
                raise click.ClickException(_HAVE_HOURS.format(people))
            if not discard_cases and (cases := count_user_cases(databases.registers, manifest)):
                counts = ", ".join(f"{title}: {count}" for title, count in cases.items())
                raise click.ClickException(_HAVE_CASES.format(counts))
            return select_user_records(databases, manifest.ids)
