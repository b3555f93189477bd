"""``kindhours restore``: restore a backup into an empty installation."""

import os
from collections.abc import Iterator
from typing import BinaryIO

import click
from pymongo import MongoClient
from rich.console import Console

from deploy.admin.signals import interruptible
from deploy.backup.contents import Document, DocumentBatch, Manifest, read
from deploy.backup.encryption import Unreadable, decrypt_blocks
from deploy.backup.loader import NotEmpty, load, require_empty, require_supported_format
from deploy.backup.post_restore import (
    QueuesStalled,
    oldest_message,
    verify_with_retries,
    wait_until_drained,
)
from deploy.backup.progress_bar import phase
from deploy.commands import migrate
from deploy.declare import delete_queues
from deploy.keys import secret_store
from deploy.local.discovery import STATE
from deploy.local.processes import StartFailed
from deploy.local.run_file import AlreadyRunning
from deploy.local.stack import Stack
from deploy.verify.main import print_verdict
from deploy.verify.readers import open_databases
from deploy.verify.verifier import Evidence

_TIMEOUT_SECONDS = 600


@click.command("restore")
@click.argument("file", type=click.File("rb"))
@click.option("--check", is_flag=True, help="Check FILE's integrity without restoring it.")
@click.option(
    "--other-secrets", is_flag=True, help=("Continue even if keys that the data needs are missing.")
)
def command(file: BinaryIO, check: bool, other_secrets: bool) -> None:
    """Restore a backup into an empty installation and verify it.

    FILE may be - for standard input. Without MONGO_URI and AMQP_URI, this restores the local
    installation; stop it first. With them, stop all services and restart them when prompted. If the
    restore is interrupted, run it again.
    """
    console = Console(highlight=False, emoji=False)
    secrets = secret_store.load_secrets()
    try:
        manifest, parts = read(decrypt_blocks(file, secret_store.get_keys("BACKUP_KEYS", secrets)))
        require_supported_format(manifest)
        if check:
            _check(manifest, parts, console)
            return
        if (lost := secret_store.missing_keys(manifest.secrets, secrets)) and not other_secrets:
            raise click.ClickException(_missing_keys_message(lost))
        with interruptible(
            "interrupted: the services cannot start until you run this command again"
        ):
            restore = _restore_external if os.environ.get("MONGO_URI") else _restore_local
            is_consistent = restore(manifest, parts, console)
    except (Unreadable, NotEmpty, StartFailed, AlreadyRunning, OSError) as error:
        raise click.ClickException(str(error)) from None
    if not is_consistent:
        raise SystemExit(1)


def _check(manifest: Manifest, parts: Iterator[DocumentBatch], console: Console) -> None:
    done = 0
    with phase(console, "reading") as on_progress:
        for part in parts:
            done += len(part.data)
            on_progress(done, manifest.bytes)
    console.print(f"the backup is intact: data as of {manifest.at:%Y-%m-%d %H:%M:%S} UTC")


def _restore_local(manifest: Manifest, parts: Iterator[DocumentBatch], console: Console) -> bool:
    """Restore into the local stack, running it until the data is verified."""

    def fill(mongo_uri: str) -> None:
        _load_databases(mongo_uri, stack.run.amqp_uri, manifest, parts, console)

    stack = Stack(STATE, on_status=console.print, before_services=fill)
    with stack:
        is_consistent = _drain_and_verify(stack.run.mongo_uri, stack.run.amqp_uri, console)
    console.print("Start the installation with `kindhours run`.")
    return is_consistent


def _restore_external(manifest: Manifest, parts: Iterator[DocumentBatch], console: Console) -> bool:
    """Restore into external servers; the operator stops and starts the services."""
    mongo_uri, amqp_uri = os.environ["MONGO_URI"], os.environ["AMQP_URI"]
    _load_databases(mongo_uri, amqp_uri, manifest, parts, console)
    click.get_current_context().invoke(migrate.command)
    console.print("all data is restored: start the services now")
    return _drain_and_verify(mongo_uri, amqp_uri, console)


def _load_databases(
    mongo_uri: str,
    amqp_uri: str,
    manifest: Manifest,
    parts: Iterator[DocumentBatch],
    console: Console,
) -> None:
    """Load the databases and delete the queues, which ``migrate`` recreates and refills."""
    with MongoClient[Document](mongo_uri, appname="restore") as client:
        require_empty(client)
        with phase(console, "restoring") as on_progress:
            load(client, manifest, parts, on_progress)
    delete_queues(amqp_uri)


def _drain_and_verify(mongo_uri: str, amqp_uri: str, console: Console) -> bool:
    databases = open_databases(mongo_uri)
    since = oldest_message(databases.notifications)
    try:
        with phase(console, "processing replayed events") as on_progress:
            wait_until_drained(databases, amqp_uri, _TIMEOUT_SECONDS, on_progress)
    except QueuesStalled:
        raise click.ClickException(
            "all data is restored, but no service is consuming events: start the "
            "services, then run `kindhours verify`"
        ) from None
    with phase(console, "verifying"):
        verdict = verify_with_retries(databases, amqp_uri, Evidence(since=since))
    print_verdict(verdict, console)
    return verdict.exact


def _missing_keys_message(lost: list[str]) -> str:
    return (
        f"the data needs keys that are missing: {', '.join(lost)}. Restore the secrets "
        "saved with this backup, or continue without them using --other-secrets "
        "(docs/operate.md)"
    )
