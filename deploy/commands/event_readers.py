"""``kindhours event-readers``: manage read-only RabbitMQ users for other programs.

AMQP can create queues but not users, which takes ``rabbitmqctl``. These commands run it on the
broker that Kindhours itself starts. For any other broker, they print the line to run there.
"""

import json
import os
import re
import secrets
import shlex
import subprocess
from contextlib import nullcontext
from pathlib import Path

import click
import pymongo
from pymongo.errors import PyMongoError

from deploy.admin import event_readers
from deploy.backup.contents import read
from deploy.backup.encryption import Unreadable, decrypt_blocks
from deploy.backup.restored_readers import notify_readers
from deploy.backup.restored_senders import build_notice
from deploy.declare import delete_queues
from deploy.health import reader_queues
from deploy.keys import secret_store
from deploy.local import rabbitmq
from deploy.local.discovery import STATE, database_of, get_endpoints
from deploy.local.processes import StartFailed
from deploy.local.rabbitmq_only import run_rabbitmq_only
from deploy.local.run_file import AlreadyRunning, RunFile
from shared.health import store
from shared.health.checks import TIMEOUT_SECONDS
from shared.language.english import agree
from shared.time.clock import system_clock

_VALID_NAME = re.compile(r"[a-z][a-z0-9-]{0,39}")  # "city-portal", but not "City" or "hours.*"


@click.group("event-readers")
def command() -> None:
    """Let other programs read credited hours from RabbitMQ."""


@command.command()
@click.argument("name")
def add(name: str) -> None:
    """Create a read-only user and its queue, and print their settings.

    The reader receives the credited and corrected hours of every organisation. If NAME exists, it
    gets a new password and keeps its waiting events, and its connections are closed.
    """
    reader = _to_user_name(name)
    endpoints = get_endpoints(STATE)
    password = secrets.token_hex(24)
    event_readers.declare_queue(endpoints.amqp_uri, reader)
    _watch_queue(reader)
    definitions = json.dumps(event_readers.build_definitions(endpoints.amqp_uri, reader, password))
    disconnect = ("close_all_user_connections", reader, "the password has changed")
    if endpoints.uses_own_rabbitmq():
        _run_rabbitmqctl(endpoints, "import_definitions", stdin=definitions)
        _run_rabbitmqctl(endpoints, *disconnect)
    else:
        line = f"printf %s {shlex.quote(definitions)} | rabbitmqctl import_definitions"
        line += f" && rabbitmqctl {shlex.join(disconnect)}"
        _print_for_broker("The queue is ready. To create its user", line)
    uri, *other_nodes = event_readers.build_uris(endpoints.amqp_uri, reader, password)
    click.echo(f"export KINDHOURS_EVENTS_URI={shlex.quote(uri)}")
    click.echo(f"export KINDHOURS_EVENTS_QUEUE={reader}")
    for other_uri in other_nodes:
        click.echo(f"# another node: {other_uri}")


@command.command("list")
def list_() -> None:
    """Print the name of each reader."""
    endpoints = get_endpoints(STATE)
    if not endpoints.uses_own_rabbitmq():
        line = f"rabbitmqctl list_users | grep -F {event_readers.PREFIX}"
        _print_for_broker("To list the readers", line)
        return
    for name in _list_names(endpoints):
        click.echo(name)


@command.command()
@click.argument("name")
def remove(name: str) -> None:
    """Delete a reader's user, queue and waiting events."""
    reader = _to_user_name(name)
    endpoints = get_endpoints(STATE)
    # The queue goes first, so the reader receives nothing more even if its user remains.
    event_readers.delete_queue(endpoints.amqp_uri, reader)
    if endpoints.uses_own_rabbitmq():
        # `delete_user` succeeds for any name, so a typing error would look like a removal.
        if name not in _list_names(endpoints):
            raise click.ClickException(f"there is no reader named {name}")
        _run_rabbitmqctl(endpoints, "delete_user", reader)
        click.echo(f"removed {name}")
    else:
        line = f"rabbitmqctl delete_user {reader}"
        _print_for_broker("The queue is deleted. To delete its user", line)


@command.command()
def resend() -> None:
    """Send the readers the events that they did not take.

    A message is kept aside for seven days if its reader requeued it 1,000 times, rejected it or
    left it waiting too long. The messages of removed readers are discarded.
    """
    sent = event_readers.resend_dead_letters(get_endpoints(STATE).amqp_uri)
    for reader, count in sorted(sent.items()):
        name = reader.removeprefix(event_readers.PREFIX)
        click.echo(agree(f"{name}: {count:,} message[s]", count))
    if not sent:
        click.echo("nothing to resend")


@command.command("go-back")
@click.argument("backup", type=click.Path(exists=True, dir_okay=False, path_type=Path))
def go_back(backup: Path) -> None:
    """Keep the readers for an earlier release, which will restore BACKUP.

    Stop Kindhours first. This deletes the services' queues, which the earlier release may not know,
    and tells the readers to which moment the data goes back. Their waiting events stay.
    """
    keys = secret_store.get_keys("BACKUP_KEYS", secret_store.load_secrets())
    external_uri = os.environ.get("AMQP_URI")
    try:
        with backup.open("rb") as file:
            manifest, _ = read(decrypt_blocks(file, keys))
        with nullcontext(external_uri) if external_uri else run_rabbitmq_only(STATE) as amqp_uri:
            delete_queues(amqp_uri)
            notify_readers(amqp_uri, build_notice(manifest.at, system_clock()))
    except AlreadyRunning as error:
        raise click.ClickException(f"{error}: stop it first") from None
    except (Unreadable, StartFailed) as error:
        raise click.ClickException(str(error)) from None
    click.echo("the broker is ready for the earlier release")


def _watch_queue(reader: str) -> None:
    """Have the health checks look at the queue. A reader works without that."""
    try:
        with pymongo.timeout(TIMEOUT_SECONDS):
            reader_queues.watch(database_of(store.SERVICE, STATE), reader)
    except PyMongoError:
        click.echo(
            "The database cannot be reached, so the health checks will not look at this queue. "
            "Run this command again when it is back.",
            err=True,
        )


def _list_names(endpoints: RunFile) -> list[str]:
    users = json.loads(_run_rabbitmqctl(endpoints, "list_users", "--formatter=json"))
    return sorted(
        user["user"].removeprefix(event_readers.PREFIX)
        for user in users
        if user["user"].startswith(event_readers.PREFIX)
    )


def _to_user_name(name: str) -> str:
    if not _VALID_NAME.fullmatch(name):
        raise click.BadParameter(
            "use up to 40 lower-case letters, digits and hyphens, starting with a letter",
            param_hint="NAME",
        )
    return event_readers.PREFIX + name


def _run_rabbitmqctl(endpoints: RunFile, *arguments: str, stdin: str = "") -> str:
    folder = STATE / "rabbitmq"
    try:
        return rabbitmq.run_rabbitmqctl(folder, endpoints.ports["epmd"], *arguments, stdin=stdin)
    except subprocess.CalledProcessError as error:
        reason = (error.stderr or "no response").removeprefix("Error:").strip()
        raise click.ClickException(f"rabbitmqctl failed: {reason}") from None


def _print_for_broker(purpose: str, line: str) -> None:
    """Print to standard error, so that the output of ``add`` can still be passed to ``eval``."""
    click.echo(f"{purpose}, run this on a RabbitMQ node:\n{line}", err=True)
