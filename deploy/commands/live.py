"""``kindhours live``: show whether a restored copy holds its messages, and confirm it as live."""

import click

from deploy.backup.restored_senders import HELD
from deploy.local.discovery import database_of
from services.notifications.channels.operations.confirm_live import confirm_live, get_live_status
from services.notifications.store import Store
from shared.health.clock import format_time
from shared.storage import restore_hold
from shared.storage.format import is_restoring
from shared.time.clock import system_clock


@click.group("live", invoke_without_command=True)
@click.pass_context
def command(context: click.Context) -> None:
    """Show whether messages are held after a restore. Exits with 1 if they are."""
    if not context.invoked_subcommand:
        _print_status(_open_store())


@command.command()
@click.option(
    "--discard-waiting",
    is_flag=True,
    help="Discard the waiting notices, if the old server sent them. Danger alerts are still sent.",
)
def confirm(discard_waiting: bool) -> None:
    """Confirm that this restored copy is the live installation. Stop the old server first."""
    store = _open_store()
    confirm_live(store, restore_hold.OPERATOR, system_clock(), discard_waiting=discard_waiting)
    _print_status(store)


def _open_store() -> Store:
    database = database_of(restore_hold.OWNER)
    if is_restoring(database):
        raise click.ClickException("the data is only partly restored: finish the restore first")
    return Store(database)


def _print_status(store: Store) -> None:
    status = get_live_status(store, system_clock())
    if not status["is_live"]:
        click.echo(f"{HELD.en} Notices waiting: {status['waiting']}.")
        raise SystemExit(1)
    click.echo("This is the live installation: no messages are held.")
    if at := status["confirmed_at"]:
        click.echo(f"{format_time(at)} confirmed by {status['confirmed_by']}")
