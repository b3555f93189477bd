"""``kindhours clock``: show whether jobs are held by a clock jump, and confirm the time."""

from datetime import datetime

import click

from deploy.local.discovery import database_of
from services.hours.workspace.health.operations import ClockDiffers, confirm_clock
from services.hours.workspace.health.store import ClockConfirmations
from shared.contracts.catalogue import SERVICES
from shared.health.clock import check_clock, format_time, office_zone
from shared.storage.clock_guard import find_hold
from shared.time.clock import system_clock

_CONFIRMATIONS_LISTED = 10


@click.group("clock", invoke_without_command=True)
@click.pass_context
def command(context: click.Context) -> None:
    """Show whether a clock jump is holding jobs, and who confirmed earlier jumps."""
    if context.invoked_subcommand:
        return
    check = check_clock(find_hold(database_of(service), system_clock()) for service in SERVICES)
    click.echo(f"The server's time is {format_time(system_clock())}. {check.text.en}")
    for at, by in ClockConfirmations(database_of("hours")).list_recent(_CONFIRMATIONS_LISTED):
        click.echo(f"{format_time(at)} confirmed by {by or 'the command line'}")
    context.exit(check.is_fault)


@command.command()
@click.option(
    "--time",
    type=click.DateTime(["%Y-%m-%d %H:%M"]),
    prompt="The date and time on your phone (YYYY-MM-DD HH:MM)",
    help="The present time in the office's time zone, from a clock other than the server's.",
)
def confirm(time: datetime) -> None:
    """Confirm that the server's time is right, so that held jobs resume."""
    confirmed = time.replace(tzinfo=office_zone())
    now = system_clock()
    try:
        confirm_clock(confirmed, "", now=now, database=database_of("hours"))
    except ClockDiffers:
        raise click.ClickException(ClockDiffers.en.format(server_time=format_time(now))) from None
    click.echo("Confirmed. Running services resume their jobs within a minute.")
