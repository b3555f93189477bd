"""``kindhours restore``: restore a backup into an empty installation.

A restore loads the databases and deletes the services' queues. ``migrate`` recreates the queues and
replays recent events into them. Once the services have processed those, the data is verified. The
target is the local stack, external servers (with ``MONGO_URI``), or a rehearsal's temporary stack.

The old server may still be running, so a restored copy sends no messages and calls no webhooks
until it is confirmed as live. The backup is streamed, so its ``parts`` can be read only once.
"""

import os
import shutil
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from tempfile import TemporaryFile
from typing import BinaryIO, NamedTuple, cast

import click
from rich.console import Console

from deploy import layout
from deploy.admin.opened_file import InputFile
from deploy.admin.own_office import record_own_office
from deploy.backup import rehearsal, status
from deploy.backup.before_restore import back_up_present_data
from deploy.backup.contents import DocumentBatch, Manifest, read
from deploy.backup.encryption import Header, MissingKey, Unreadable, decrypt_blocks, read_header
from deploy.backup.failures import BackupFailed
from deploy.backup.folders import newest_file
from deploy.backup.later_backup import LaterBackups
from deploy.backup.loader import (
    NotEmpty,
    load,
    require_empty,
    require_stopped,
    require_supported_format,
)
from deploy.backup.local_server import finish_loading, prepare_for_loading
from deploy.backup.post_restore import QueuesStalled, wait_for_erasures, wait_until_drained
from deploy.backup.progress_bar import phase
from deploy.backup.restored_data import prepare_restored_data
from deploy.backup.restored_senders import HELD, describe_senders, pause_endpoints
from deploy.backup.sealing import is_sealed, unseal
from deploy.backup.settings import backup_folder
from deploy.backup.trial_schedule import is_trial
from deploy.commands import migrate
from deploy.data_folder.contents import Client
from deploy.data_folder.removal import describe_set_aside
from deploy.example.leftovers import forget_replaced_example, has_people_but_no_example
from deploy.folder_preparation import prepare_for_restore
from deploy.keys import secret_store
from deploy.keys.secrets_file import MAX_BYTES, parse_secrets
from deploy.local import upgrade_backup
from deploy.local.discovery import STATE
from deploy.local.processes import StartFailed
from deploy.local.run_file import AlreadyRunning
from deploy.local.stack import Stack
from deploy.signals import interruptible
from deploy.verify import status as data_check
from deploy.verify.changes import take_checkpoint
from deploy.verify.main import print_verdict
from deploy.verify.readers import oldest_message, open_databases
from deploy.verify.verifier import TRANSIT_SECONDS, Evidence, verify
from services.notifications.channels.operations.confirm_live import confirm_live
from services.notifications.store import Store
from shared.health.store import SERVICE
from shared.settings import Keys
from shared.storage import restore_hold
from shared.storage.client import PrimaryClient
from shared.time.clock import system_clock

_TIMEOUT_SECONDS = 600
_QUICKLY_VERIFIED_BYTES = 200 * 2**20
"""About 40,000 attendances, which take a minute to verify."""
_LOADED = "the backup is loaded"
_INTERRUPTED = (
    f'interrupted: if "{_LOADED}" is printed above, start the services and run '
    "`kindhours verify`. Otherwise run this command again"
)
_DEFERRED = (
    "All data is restored. `kindhours watch` checks it in full while the services run, and reports "
    "on the status page. Without `watch`, run `kindhours verify`."
)
_GIVE_SECRETS = (
    "Give the secrets that were saved with this backup: --secrets FILE takes the installation's "
    "secrets.json, an export or an administrator's download"
)
_SET_SECRETS = (
    "With MONGO_URI, put the backup's secrets in the services' settings; "
    "`kindhours secrets unseal` prints those of a downloaded file"
)
_KEEP_SECRETS = "--replace takes no --secrets: the present data's backup needs the present ones"
_REHEARSAL_INTERRUPTED = "interrupted: the temporary servers are removed"


class _PresentData(NamedTuple):
    """Whether a restore replaces present data, and where it learns what that data has ended."""

    is_replaced: bool = False
    later_backups: LaterBackups | None = None


@click.command("restore")
@click.argument("file", type=InputFile(), required=False)
@click.option("--check", is_flag=True, help="Check FILE's integrity without restoring it.")
@click.option(
    "--rehearse",
    is_flag=True,
    help="Restore FILE, or else the newest backup, on temporary servers that send no messages.",
)
@click.option(
    "--secrets",
    "secrets_file",
    type=InputFile(),
    help="Use the secrets in this file, an administrator's download or an export.",
)
@click.option(
    "--other-secrets", is_flag=True, help=("Continue even if keys that the data needs are missing.")
)
@click.option(
    "--verify",
    "when",
    type=click.Choice(["now", "later"]),
    help="Run the full check before exiting, or leave it to `kindhours watch`. "
    "By default, only a small backup is checked now. A rehearsal always is.",
)
@click.option(
    "--live",
    is_flag=True,
    help="Confirm the copy as the live installation if the restore succeeds, so that it sends "
    "messages. Stop the old server first.",
)
@click.option(
    "--replace", is_flag=True, help="Back up the installation's present data, then replace it."
)
@click.option(
    "--as-it-was",
    is_flag=True,
    help="Bring back the passwords, roles and accounts that a later backup shows as ended.",
)
def command(
    file: BinaryIO | None,
    check: bool,
    rehearse: bool,
    secrets_file: BinaryIO | None,
    other_secrets: bool,
    when: str | None,
    live: bool,
    replace: bool,
    as_it_was: bool,
) -> None:
    """Restore a backup into an empty installation and verify it.

    FILE may be - for standard input. Without MONGO_URI and AMQP_URI, this restores the local
    installation; stop it first. With them, stop all services and restart them when prompted. If the
    loading is interrupted, run it again. A rehearsal leaves the installation running and unchanged.

    The restored copy sends no messages until it is confirmed: see --live and `kindhours live`.
    """
    console = Console(highlight=False, emoji=False)
    # A check needs no servers and a rehearsal starts its own, so both ignore MONGO_URI.
    is_external = bool(os.environ.get("MONGO_URI")) and not (check or rehearse)
    has_several_modes = sum((check, rehearse, live)) > 1
    is_file_missing = not file and not rehearse  # a rehearsal defaults to the newest backup
    if has_several_modes or is_file_missing:
        raise click.UsageError("give FILE, --live FILE, --check FILE or --rehearse [FILE]")
    if secrets_file and (is_external or replace):
        raise click.ClickException(_SET_SECRETS if is_external else _KEEP_SECRETS)
    try:
        file = file or _open_newest(console)
        given, header = _read_secrets(secrets_file, file) if secrets_file else (None, None)
        secrets = given or secret_store.load_secrets()
        file = _require_intact(file, secrets, console) if replace else file
        manifest, parts = read(decrypt_blocks(file, _get_backup_keys(secrets), header))
        require_supported_format(manifest)
        if check:
            _check(manifest, parts, console)
            return
        _require_data_keys(manifest, secrets, accepts_loss=other_secrets)
        defer = _is_verified_later(when, manifest)
        folders = [backup_folder(os.environ), STATE / upgrade_backup.FOLDER]
        present = _PresentData(replace, None if as_it_was else LaterBackups(folders, secrets))
        with interruptible(_REHEARSAL_INTERRUPTED if rehearse else _INTERRUPTED):
            if rehearse:
                is_consistent = _rehearse(secrets, manifest, parts, console)
            elif is_external:
                is_consistent = _restore_external(
                    manifest, parts, present, console, defer=defer, live=live
                )
            else:
                is_consistent = _restore_local(
                    given, manifest, parts, present, console, defer=defer, live=live
                )
    except MissingKey as error:
        advice = _SET_SECRETS if is_external else _GIVE_SECRETS
        raise click.ClickException(f"{error}. {advice} (docs/operate/backup.md)") from None
    except AlreadyRunning as error:
        raise click.ClickException(f"{error}: stop it first, or use --rehearse") from None
    except (Unreadable, NotEmpty, StartFailed, BackupFailed, OSError) as error:
        raise click.ClickException(str(error)) from None
    if not is_consistent:
        raise SystemExit(1)


def _get_backup_keys(secrets: Mapping[str, str]) -> Keys:
    if "BACKUP_KEYS" not in secrets:
        raise MissingKey("BACKUP_KEYS is missing")
    return secret_store.get_keys("BACKUP_KEYS", secrets)


def _require_data_keys(
    manifest: Manifest, secrets: Mapping[str, str], *, accepts_loss: bool
) -> None:
    lost = secret_store.missing_keys(manifest.secrets, secrets)
    if lost and not accepts_loss:
        raise MissingKey(
            f"the data needs keys that are missing: {', '.join(lost)}. "
            "--other-secrets continues without them"
        )


def _is_verified_later(when: str | None, manifest: Manifest) -> bool:
    """Follow ``--verify`` if it is given; otherwise leave only a large backup to ``watch``."""
    if when:
        return when == "later"
    return manifest.bytes > _QUICKLY_VERIFIED_BYTES


def _read_secrets(file: BinaryIO, backup: BinaryIO) -> tuple[dict[str, str], Header | None]:
    """Return the file's secrets, and the backup's first line if it was read to unseal them.

    The backup may be standard input, which cannot be rewound, so the caller must pass the header on
    to ``decrypt_blocks``.
    """
    content = file.read(MAX_BYTES)
    if not is_sealed(content):
        return parse_secrets(content), None
    header = read_header(backup)
    return unseal(content, header), header


def _open_newest(console: Console) -> BinaryIO:
    folder = backup_folder(os.environ)
    if not (path := newest_file(folder, system_clock())):
        raise click.ClickException(f"there is no backup in {folder}: name a FILE")
    console.print(f"rehearsing with {path}", soft_wrap=True, markup=False)
    return click.get_current_context().with_resource(path.open("rb"))


def _check(manifest: Manifest, parts: Iterator[DocumentBatch], console: Console) -> None:
    done = 0
    with phase(console, "reading") as on_progress:
        for part in parts:
            done += len(part.data)
            on_progress(done, manifest.bytes)
    console.print(f"the backup is intact: data as of {manifest.at:%Y-%m-%d %H:%M:%S} UTC")


def _require_intact(file: BinaryIO, secrets: Mapping[str, str], console: Console) -> BinaryIO:
    """Read the whole backup before it replaces anything, and return it rewound."""
    if not file.seekable():  # standard input; the copy is encrypted like the backup
        copy = click.get_current_context().with_resource(TemporaryFile())  # noqa: SIM115
        shutil.copyfileobj(file, copy)
        file = cast(BinaryIO, copy)
        file.seek(0)
    _check(*read(decrypt_blocks(file, _get_backup_keys(secrets))), console)
    file.seek(0)
    return file


def _rehearse(
    secrets: Mapping[str, str], manifest: Manifest, parts: Iterator[DocumentBatch], console: Console
) -> bool:
    """Restore into a temporary stack that has no channel to send messages through."""

    def fill(mongo_uri: str) -> None:
        prepare_for_loading(mongo_uri)
        _load_databases(mongo_uri, stack.run.amqp_uri, manifest, parts, _PresentData(), console)
        rehearsal.remove_channels(mongo_uri)
        finish_loading(mongo_uri)

    with rehearsal.temporary_folder(STATE, manifest, secrets) as folder:
        stack = Stack(
            folder, environment=rehearsal.ENVIRONMENT, on_status=console.print, before_services=fill
        )
        with stack:
            is_consistent = _drain_and_verify(stack.run.mongo_uri, stack.run.amqp_uri, console)
    console.print(
        f"The rehearsal {'succeeded' if is_consistent else 'FAILED'}: data as of "
        f"{manifest.at:%Y-%m-%d %H:%M:%S} UTC. The temporary servers are removed.",
        soft_wrap=True,
    )
    return is_consistent


def _restore_local(
    new_secrets: Mapping[str, str] | None,
    manifest: Manifest,
    parts: Iterator[DocumentBatch],
    present: _PresentData,
    console: Console,
    *,
    defer: bool,
    live: bool,
) -> bool:
    """Restore into the local stack, running it until the replayed events are processed."""

    def prepare() -> dict[str, str]:
        prepare_for_restore(STATE, new_secrets)
        for line in describe_set_aside(STATE):
            console.print(line, soft_wrap=True, markup=False)
        return {}

    def fill(mongo_uri: str) -> None:
        prepare_for_loading(mongo_uri)
        with PrimaryClient(mongo_uri, appname="restore") as client:
            if new_secrets:
                require_empty(client)  # no data may still need the earlier secrets
                secret_store.adopt(STATE, new_secrets)
            amqp_uri = stack.run.amqp_uri
            label = partial(_label_folder, is_going_back=present.is_replaced)
            _load_databases(mongo_uri, amqp_uri, manifest, parts, present, console, label)
        finish_loading(mongo_uri)

    url = os.environ.get("PUBLIC_URL")  # for the links in messages
    environment = {"PUBLIC_URL": url} if url else {}
    stack = Stack(
        STATE,
        environment=environment,
        on_status=console.print,
        prepare=prepare,
        before_services=fill,
    )
    with stack:
        is_consistent = _drain_and_verify(
            stack.run.mongo_uri, stack.run.amqp_uri, console, defer=defer
        )
        _report_hold(stack.run.mongo_uri, console, confirm=live and is_consistent)
    start = "sudo systemctl start kindhours" if STATE == layout.DATA else "kindhours run"
    console.print(f"Start the installation with `{start}`.")
    return is_consistent


def _label_folder(client: Client, *, is_going_back: bool) -> None:
    """Make the data folder's files describe the loaded data, before anything can start on it."""
    forget_replaced_example(STATE, client)
    # Only an office runs `watch`. The marker keeps `kindhours run` from treating it as a trial.
    health = client[f"kindhours_{SERVICE}"]
    was_office = status.load(health) and not is_trial(health)
    # A trial that has moved to another folder has no tour, and no example that could be removed.
    if was_office or (not is_going_back and has_people_but_no_example(STATE, client)):
        record_own_office(STATE)


def _restore_external(
    manifest: Manifest,
    parts: Iterator[DocumentBatch],
    present: _PresentData,
    console: Console,
    *,
    defer: bool,
    live: bool,
) -> bool:
    """Restore into external servers; the operator stops and starts the services."""
    mongo_uri = os.environ["MONGO_URI"]
    amqp_uri = os.environ["AMQP_URI"]
    _load_databases(mongo_uri, amqp_uri, manifest, parts, present, console)
    click.get_current_context().invoke(migrate.command)
    console.print("all data is restored: start the services now")
    is_consistent = _drain_and_verify(mongo_uri, amqp_uri, console, defer=defer)
    _report_hold(mongo_uri, console, confirm=live and is_consistent)
    return is_consistent


def _report_hold(mongo_uri: str, console: Console, *, confirm: bool) -> None:
    """Say whether the copy sends messages, after confirming it if that is wanted."""
    database = open_databases(mongo_uri).notifications
    if confirm:
        confirm_live(Store(database), restore_hold.OPERATOR, system_clock())
    text = HELD.en if restore_hold.is_held(database) else "Confirmed as the live installation."
    console.print(text, soft_wrap=True, style="bold")


def _load_databases(
    mongo_uri: str,
    amqp_uri: str,
    manifest: Manifest,
    parts: Iterator[DocumentBatch],
    present: _PresentData,
    console: Console,
    before_release: Callable[[Client], None] = lambda _: None,
) -> None:
    """Load the databases and delete the queues, which ``migrate`` recreates and refills."""

    def finish() -> None:
        for line in prepare_restored_data(client, amqp_uri, manifest, present.later_backups):
            console.print(line, soft_wrap=True)
        before_release(client)

    with PrimaryClient(mongo_uri, appname="restore") as client:
        if present.is_replaced:
            require_stopped(client)
            folder = backup_folder(os.environ)
            if saved := back_up_present_data(client, folder, secret_store.load_secrets()):
                console.print(f"The present data is saved in {saved}", soft_wrap=True, markup=False)
        else:
            require_empty(client)
        with phase(console, "restoring") as on_progress:
            batches = pause_endpoints(parts)
            load(client, manifest, batches, on_progress, finish, is_backed_up=present.is_replaced)
        for line in (_LOADED, *describe_senders(client)):
            console.print(line, soft_wrap=True)


def _drain_and_verify(
    mongo_uri: str, amqp_uri: str, console: Console, *, defer: bool = False
) -> bool:
    """Return whether no fault was found. With ``defer``, only account deletions are checked."""
    databases = open_databases(mongo_uri)
    # Inbox messages expire, so the check expects none for events before the oldest one.
    since = oldest_message(databases.notifications)
    try:
        with phase(console, "processing replayed events") as on_progress:
            wait_until_drained(databases, amqp_uri, _TIMEOUT_SECONDS, on_progress)
    except QueuesStalled:
        raise click.ClickException(
            "all data is restored, but no service is consuming events: start the "
            f"services, then run `kindhours verify`. {HELD.en}"
        ) from None
    if defer:
        findings = wait_for_erasures(databases)
        for finding in findings:
            console.print(f"✗ {finding}", soft_wrap=True, markup=False)
        console.print(_DEFERRED, soft_wrap=True)
        return not findings
    # If every check passes (``exact``), later checks of changes can start from this point.
    target = take_checkpoint(databases, system_clock(), None)
    with phase(console, "verifying"):
        verdict = verify(databases, amqp_uri, Evidence(since=since), patience=TRANSIT_SECONDS)
    if verdict.exact:
        data_check.record_success(databases.of(SERVICE), target, system_clock())
    print_verdict(verdict, console)
    return verdict.exact
