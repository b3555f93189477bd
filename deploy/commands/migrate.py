"""``kindhours migrate``: upgrade the databases and queues to this release."""

import os
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from importlib import import_module
from pathlib import Path
from typing import Any

import click
from pymongo import MongoClient
from pymongo.errors import OperationFailure
from rich.console import Console
from rich.progress import Progress

from deploy.admin.overfull_list import resend_failed_events
from deploy.admin.past_erasures import clean_dead_letters
from deploy.admin.refill import (
    handlers_needing_replay,
    has_run,
    record_lost_queues,
    refill,
    restore_lost,
)
from deploy.backup.before_migration import back_up
from deploy.backup.failures import explain_output
from deploy.backup.snapshot import SnapshotExpired
from deploy.declare import declare, missing_queues
from deploy.local.discovery import get_endpoints
from deploy.local.mongo import declare_users, logs_slow_operations
from deploy.local.processes import REFUSED
from deploy.local.upgrade_backup import BACKED_UP, read_pending
from deploy.signals import interruptible
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.messaging.connection import connection_to
from shared.refusal import NotYet
from shared.storage.client import PrimaryClient
from shared.storage.format import Format, Unfit, describe_pending, migrate
from shared.storage.indexes import sync_indexes, undeclared
from shared.storage.mongo import Db

_MAX_CHANGES_LISTED = 5
_INTERRUPTED = "interrupted: no data is lost, and running this command again finishes the migration"
_LOG_WARNING = (
    "warning: MongoDB logs slow operations with names and phone numbers. Start it with "
    "--slowOpSampleRate 0 and deploy/mongo/redacted.sh (docs/operate/own-servers.md), "
    "then delete its old logs."
)


class Refused(click.ClickException):
    """Raised for a failure that retrying would not fix."""

    exit_code = REFUSED


@click.command("migrate")
@click.option("--dry-run", is_flag=True, help="Show the changes without applying them.")
@click.option(
    "--backup-to",
    type=click.Path(file_okay=False, path_type=Path),
    help="If any data needs migrating, first write a backup into this folder.",
)
@click.option("--stop-after-backup", is_flag=True, hidden=True)  # for `kindhours run`
def command(dry_run: bool, backup_to: Path | None, stop_after_backup: bool) -> None:
    """Migrate data, indexes, database users and queues.

    Run this before starting the services; `kindhours run` does so automatically. Resumes after an
    interruption and is safe to rerun.
    """
    endpoints = get_endpoints()
    console = Console(highlight=False, emoji=False, markup=False, soft_wrap=True)
    # No socket timeout: indexing millions of documents is slow.
    with (
        interruptible(_INTERRUPTED),
        PrimaryClient(endpoints.mongo_uri, tz_aware=True, readConcernLevel="majority") as client,
    ):

        def database_of(service: str) -> Db:
            return client[f"kindhours_{service}"]

        if backup_to and not dry_run:
            is_written = _back_up_if_outdated(database_of, endpoints.mongo_uri, backup_to, console)
            if is_written and stop_after_backup:
                raise SystemExit(BACKED_UP)
        if not dry_run:
            _declare_users(client)
        if logs_slow_operations(client):
            console.print(_LOG_WARNING)
        prepare_bus = partial(_prepare_bus, database_of, endpoints.amqp_uri, dry_run)
        try:
            queues = _migrate_all(database_of, prepare_bus, dry_run, console)
        except (Unfit, OperationFailure) as error:
            raise Refused(str(error)) from None
        console.print(f"bus: {len(queues)} queues {'to create' if dry_run else 'declared'}")
        try:
            if not dry_run and clean_dead_letters(endpoints.amqp_uri, database_of):
                console.print("bus: past erasures applied to dead letters")
            if not dry_run and (sent := resend_failed_events(endpoints.amqp_uri, database_of)):
                console.print(f"bus: {sent:,} dead letters resent that left-off names had caused")
        except NotYet:
            message = (
                "another process is reading the dead letters; run this command again in two minutes"
            )
            raise click.ClickException(message) from None
        _replay_events(database_of, endpoints.amqp_uri, dry_run, console)


def _migrate_all(
    database_of: Callable[[str], Db],
    prepare_bus: Callable[[], list[str]],
    dry_run: bool,
    console: Console,
) -> list[str]:
    """Migrate every database and the bus, and return the queues that ``prepare_bus`` names.

    New and current databases need only indexes, and are all prepared at once. Stored data is
    rewritten one service at a time, so that a failure leaves the others as they were.
    """
    if dry_run or any(describe_pending(database_of(name), _format_of(name)) for name in SERVICES):
        for service in SERVICES:
            _migrate_service(service, database_of(service), dry_run, console)
        return prepare_bus()
    pool = ThreadPoolExecutor(len(SERVICES))
    changes = {name: pool.submit(migrate, database_of(name), _format_of(name)) for name in SERVICES}
    pool.shutdown(wait=False)
    queues = prepare_bus()
    for service, future in changes.items():
        _report_indexes(service, database_of(service), future.result(), console)
    return queues


def _prepare_bus(database_of: Callable[[str], Db], amqp_uri: str, dry_run: bool) -> list[str]:
    """Declare the queues and return their names; in a dry run, return the missing ones."""
    if dry_run:
        return missing_queues(amqp_uri)
    used = (handler for handler in SUBSCRIPTIONS if has_run(handler, database_of))
    record_lost_queues(missing_queues(amqp_uri, among=used), database_of)
    return declare(amqp_uri)


def _back_up_if_outdated(
    database_of: Callable[[str], Db], mongo_uri: str, folder: Path, console: Console
) -> bool:
    """Back up if a migration is due and has not begun, and return whether a backup was written.

    Raises Refused before anything changes.
    """
    earlier_attempt = read_pending(folder)
    try:
        steps = [
            describe_pending(database_of(service), _format_of(service)) for service in SERVICES
        ]
        if any(steps):
            console.print(f"backup: {back_up(mongo_uri, folder)}")
    except (Unfit, SnapshotExpired) as error:
        raise Refused(str(error)) from None
    except OSError as error:
        reason = explain_output(error, folder, "backup")
        raise Refused(f"the data was not migrated, because its backup failed: {reason}") from None
    return read_pending(folder) != earlier_attempt


def _format_of(service: str) -> Format:
    target: Format = import_module(f"services.{service}.store.format").FORMAT
    return target


def _replay_events(
    database_of: Callable[[str], Db], amqp_uri: str, dry_run: bool, console: Console
) -> None:
    """Replay past events to new handlers and to those whose queues were lost.

    An interrupted replay starts again; handlers ignore duplicates.
    """
    if not dry_run and (sent := restore_lost(amqp_uri, database_of)):
        console.print(f"bus: the broker had lost its queues, {sent:,} events replayed")
    for handler in handlers_needing_replay(database_of):
        if dry_run:
            console.print(f"bus: past events would be replayed to {handler}")
        elif sent := refill(connection_to(amqp_uri), [handler], database_of):
            console.print(f"bus: {sent:,} past events replayed to {handler}")


def _declare_users(client: MongoClient[Any]) -> None:
    """Create a database user for each service whose password is in the environment."""
    names = {service: f"MONGO_{service.upper()}" for service in SERVICES}
    declare_users(
        client,
        {service: os.environ[name] for service, name in names.items() if os.environ.get(name)},
    )


def _migrate_service(service: str, database: Db, dry_run: bool, console: Console) -> None:
    target = _format_of(service)
    if dry_run:
        for step in describe_pending(database, target):
            console.print(f"{service}: {step}")
        changes = sync_indexes(database, target.indexes, dry_run=True)
    else:
        with Progress(console=console, disable=not console.is_terminal) as bars:
            task = bars.add_task(service, total=None)
            changes = migrate(
                database,
                target,
                tell=lambda line: console.print(f"{service}: {line}"),
                progress=lambda done, total: bars.update(task, completed=done, total=total),
            )
    _report_indexes(service, database, changes, console)


def _report_indexes(service: str, database: Db, changes: list[str], console: Console) -> None:
    target = _format_of(service)
    if len(changes) > _MAX_CHANGES_LISTED:
        changes = [f"{changes[0]}, and {len(changes) - 1} more"]
    for change in changes:
        console.print(f"{service}: index {change}")
    for name in undeclared(database, target.indexes):
        console.print(f"{service}: index {name} is not managed by Kindhours and was kept")
    console.print(f"{service}: format {target.version}")
