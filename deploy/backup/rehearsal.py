"""Keep a rehearsed restore away from the real installation and its users."""

import fcntl
import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import click
import psutil

from deploy.backup.contents import Manifest
from deploy.backup.folders import require_space
from deploy.keys import secret_store
from deploy.local import keys
from services.notifications.channels.store import configuration
from services.notifications.webhooks.store import ENDPOINTS
from shared.storage.client import PrimaryClient

ENVIRONMENT = {"SMTP_HOST": "", "SMS_APP_ID": "", "GROUP_KEY": "", "METRICS_PORT": "0"}
"""Switches off the channels and ports that the operator's settings would give the services."""
_SERVER_FILES_BYTES = 2**29
_MIN_MEMORY_BYTES = 2**30


@contextmanager
def temporary_folder(data: Path, manifest: Manifest, secrets: Mapping[str, str]) -> Iterator[Path]:
    """Create ``data``/rehearsal, replacing a killed rehearsal's, and delete it afterwards.

    Raises ClickException or BackupFailed if the machine cannot take a rehearsal now.
    """
    folder = data / "rehearsal"
    data.mkdir(parents=True, exist_ok=True)
    with (data / "rehearsal.lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise click.ClickException("another rehearsal is running") from None
        shutil.rmtree(folder, ignore_errors=True)
        require_space(data, 2 * manifest.bytes + _SERVER_FILES_BYTES)  # with indexes and the oplog
        if psutil.virtual_memory().available < _MIN_MEMORY_BYTES:
            raise click.ClickException("a rehearsal needs 1 GB of free memory: use another machine")
        folder.mkdir(mode=0o700)
        try:
            keys.save_secrets(
                folder,
                {name: secrets[name] for name in secret_store.SECRET_NAMES if name in secrets},
            )
            yield folder
        finally:
            shutil.rmtree(folder)


def remove_channels(mongo_uri: str, database: str = "kindhours_notifications") -> None:
    """Delete the restored copy of the channels' settings and the webhook endpoints."""
    with PrimaryClient(mongo_uri, appname="restore") as client:
        for collection in (configuration.COLLECTION, ENDPOINTS):
            client[database][collection].delete_many({})
