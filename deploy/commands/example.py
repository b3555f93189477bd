"""``kindhours example``: remove the example data created at the first start."""

import click

from deploy.admin.own_office import holds_data
from deploy.data_folder.removal import SET_ASIDE
from deploy.example import leftovers, manifest_file, saved_records
from deploy.example.manifest_file import ExampleManifest
from deploy.example.own_work import CONFIDENTIAL, list_own_work
from deploy.example.user_records import (
    KEPT,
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

_NO_EXAMPLE = "this installation has no example data"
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
_HAVE_WORK = (
    "cannot remove the example: this work was added after it was created, and would go with it:\n"
    "  {}\n"
    "Keep this folder while any is real, and set up your office in a new one: "
    "KINDHOURS_DATA=FOLDER kindhours run --setup. If all were trials, add --discard-trial-work"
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
@click.option(
    "--discard-trial-work",
    is_flag=True,
    help="Confirm that the activities, plans and other records you entered were only trials.",
)
def remove(discard_trial_cases: bool, discard_trial_work: bool) -> None:
    """Remove the example data.

    Keeps the organisations, people, teams and settings you added, and sets the rest aside. Refuses
    if people you added have hours. Also refuses if anyone added activities or other work, or added
    or changed a help request, an incident, a family or another confidential record.
    """
    manifest = manifest_file.read(STATE)
    if manifest is None or not manifest.made or not holds_data(STATE):
        raise click.ClickException(_NO_EXAMPLE)
    if not saved_records.is_pending(STATE):
        try:
            _save_user_data(manifest, discard_trial_cases, discard_trial_work)
        except AlreadyRunning as error:
            raise click.ClickException(f"{error}: stop it first with Ctrl-C") from None
        except (StartFailed, OSError) as error:
            raise click.ClickException(str(error)) from None
    user_data = saved_records.read(STATE)
    counts = ", ".join(f"{name} {len(user_data[name])}" for name in TREE)
    click.echo(f"The example will be removed at the next start. Kept: {counts}; your settings.")
    click.echo(f"Its databases will be set aside in {STATE / SET_ASIDE}.")


def _save_user_data(manifest: ExampleManifest, discard_cases: bool, discard_work: bool) -> None:
    """Save the records to keep while the folder is still locked, so that none can be added."""
    with run_mongo_only(STATE) as uri:
        databases = open_databases(uri)
        with databases.hours.client as client:
            if leftovers.forget_replaced_example(STATE, client):
                raise click.ClickException(_NO_EXAMPLE)
            if people := people_with_hours(databases, manifest.ids):
                raise click.ClickException(_HAVE_HOURS.format(people))
            refusals = []
            if not discard_cases and (cases := count_user_cases(databases.registers, manifest)):
                counts = ", ".join(f"{title}: {count}" for title, count in cases.items())
                refusals.append(_HAVE_CASES.format(counts))
            work = list_own_work(client, manifest, ignoring=(*KEPT, *CONFIDENTIAL))
            if work and not discard_work:
                refusals.append(_HAVE_WORK.format("\n  ".join(work)))
            if refusals:
                raise click.ClickException("\n".join(refusals))
            saved_records.save(STATE, select_user_records(databases, manifest.ids))
