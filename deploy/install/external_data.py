"""Undo a failed upgrade on the operator's own servers, at MONGO_URI and AMQP_URI.

The copy of the data folder holds a backup of the external databases. It is written once the service
has stopped, and is loaded as it is: nobody could reach the new release, so no access has ended.
"""

from collections.abc import Mapping
from pathlib import Path

from deploy.backup.contents import read
from deploy.backup.encryption import decrypt_blocks
from deploy.backup.loader import load, require_stopped
from deploy.backup.writer import open_atomic, write
from deploy.declare import delete_queues
from deploy.keys import secret_store
from deploy.local import keys
from shared.settings import Keys
from shared.storage.client import PrimaryClient

_BACKUP = "external.kindhours"


def save(copy: Path, settings: Mapping[str, str]) -> None:
    """Back up the external databases, if there are any.

    Raises NotEmpty if another host's services run, whose writes ``put_back`` would lose.
    """
    if mongo_uri := settings.get("MONGO_URI"):
        with PrimaryClient(mongo_uri, appname="upgrade") as client:
            require_stopped(client)
            with open_atomic(copy / _BACKUP) as out:
                write(out, client, _read_keys(copy, settings), {}, lambda *_: 0)


def put_back(copy: Path, settings: Mapping[str, str]) -> None:
    """Call this before the copy returns to its place. It can be interrupted and repeated."""
    backup = copy / _BACKUP
    mongo_uri = settings.get("MONGO_URI")
    if not (backup if mongo_uri else copy).exists():
        return  # the new release has not run, or this is done already
    if amqp_uri := settings.get("AMQP_URI"):
        delete_queues(amqp_uri)  # so that `migrate` replays the events that the new release took
    if mongo_uri:
        with PrimaryClient(mongo_uri, appname="upgrade") as client, backup.open("rb") as file:
            manifest, parts = read(decrypt_blocks(file, _read_keys(copy, settings)))
            load(client, manifest, parts, lambda *_: 0, is_backed_up=True)
        backup.unlink()


def _read_keys(copy: Path, settings: Mapping[str, str]) -> Keys:
    chosen = {name: value for name, value in settings.items() if value}
    return secret_store.get_keys("BACKUP_KEYS", keys.load_or_generate(copy) | chosen)
