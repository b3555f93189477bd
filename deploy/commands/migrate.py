"""``kindhours migrate``: what an earlier release has left, made ready for this one."""

import os
from collections.abc import Callable
from importlib import import_module
from typing import Any

import click
from pymongo import MongoClient
from pymongo.errors import OperationFailure
from rich.console import Console
from rich.progress import Progress

from deploy.declare import declare, missing
from deploy.local.mongo import declare_users
from deploy.local.processes import REFUSED
from deploy.local.reach import running
from deploy.refill import note_lost, refill, restore_lost, without_past
from shared.contracts.catalogue import SERVICES
from shared.messaging.connection import connection_to
from shared.storage.format import Format, Unfit, migrate, plan
from shared.storage.indexes import follow, undeclared
from shared.storage.mongo import Db

_MOST_NAMED = 5


class Refused(click.ClickException):
    """Raised when trying again would not help."""

    exit_code = REFUSED


@click.command("migrate")
@click.option("--dry-run", is_flag=True, help="Say what would be done, and do nothing.")
def command(dry_run: bool) -> None:
    """Make users, data, indexes and queues what this release wants, before anything serves.

    `kindhours run` does it by itself. Cut off, it goes on where it was; run again, it changes
    nothing.
    """
    at = running()
    console = Console(highlight=False, emoji=False, markup=False, soft_wrap=True)
    # Without a limit for an answer: an index of millions takes its time.
    with MongoClient[Any](
        at.mongo_uri, tz_aware=True, w="majority", readConcernLevel="majority"
    ) as client:

        def database_of(service: str) -> Db:
            return client[f"kindhours_{service}"]

        if not dry_run:
            _declare_users(client)
        for service in SERVICES:
            try:
                _bring(service, database_of(service), dry_run, console)
            except (Unfit, OperationFailure) as no:
                raise Refused(str(no)) from None
        queues = missing(at.amqp_uri)
        if not dry_run:
            note_lost(queues, database_of)
            queues = declare(at.amqp_uri)
        console.print(f"bus: {len(queues)} queues {'to be made' if dry_run else 'are there'}")
        _tell_the_past(database_of, at.amqp_uri, dry_run, console)


def _tell_the_past(
    database_of: Callable[[str], Db], amqp_uri: str, dry_run: bool, console: Console
) -> None:
    """To handlers that are new here, and to those whose queues were lost. Cut off, it is done
    again: they drop what they know."""
    if not dry_run and (sent := restore_lost(amqp_uri, database_of)):
        console.print(f"bus: the broker had lost its queues, {sent:,} events are sent again")
    for handler in without_past(database_of):
        if dry_run:
            console.print(f"bus: {handler} gets the past")
        elif sent := refill(connection_to(amqp_uri), [handler], database_of):
            console.print(f"bus: {handler} gets {sent:,} events of the past")


def _declare_users(client: MongoClient[Any]) -> None:
    """Of the services whose passwords stand in the environment, as compose has them."""
    names = {service: f"MONGO_{service.upper()}" for service in SERVICES}
    declare_users(client, {one: os.environ[n] for one, n in names.items() if os.environ.get(n)})


def _bring(service: str, database: Db, dry_run: bool, console: Console) -> None:
    wanted: Format = import_module(f"services.{service}.store.format").FORMAT
    if dry_run:
        for step in plan(database, wanted):
            console.print(f"{service}: {step}")
        changes = follow(database, wanted.indexes, expiries=False, dry_run=True)
    else:
        with Progress(console=console, disable=not console.is_terminal) as bars:
            task = bars.add_task(service, total=None)
            changes = migrate(
                database,
                wanted,
                expiries=False,
                tell=lambda line: console.print(f"{service}: {line}"),
                progress=lambda done, total: bars.update(task, completed=done, total=total),
            )
    if len(changes) > _MOST_NAMED:
        changes = [f"{changes[0]}, and {len(changes) - 1} more"]
    for change in changes:
        console.print(f"{service}: index {change}")
    for name in undeclared(database, wanted.indexes):
        console.print(f"{service}: index {name} is none of ours and stays")
    console.print(f"{service}: format {wanted.version}")
