"""Delete an installation's data, after asking whether anybody's own records are in it.

``discard`` does so for a data folder's files, and ``drop_databases`` on a running server. No other
code deletes either. Callers hold the folder's lock.
"""

import os
import shutil
from collections.abc import Callable, Iterable, Sequence
from datetime import date, datetime
from itertools import count
from pathlib import Path

from deploy.data_folder import contents
from deploy.local.keys import write_private
from shared.contracts.catalogue import SERVICES
from shared.health.clock import office_zone
from shared.storage import format as storage_format
from shared.storage.kernel import BUS_STATUS

SET_ASIDE = "set-aside"
DISCARDED = ".discarded"
"""Entries are moved here to be deleted, so that a power cut leaves no half of a database in use."""
SERVER_DATA = ("rabbitmq", "mongo")
_SECRETS = "secrets.json"


class HoldsRecords(Exception):
    """Raised instead of dropping databases; the message summarises their records."""


def discard(
    folder: Path,
    reason: str,
    names: Iterable[str] = SERVER_DATA,
    find_own_records: Callable[[Path], Sequence[str]] = contents.find_own_records,
) -> Path | None:
    """Delete these entries of the folder, in order, unless they hold anybody's own records.

    In that case they are set aside, and the result says where. After an interruption, call again.
    """
    present = [name for name in names if os.path.lexists(folder / name)]
    if present and find_own_records(folder):
        return set_aside(folder, reason, present)
    _delete(folder / DISCARDED)
    for name in present:
        _delete((folder / name).rename(folder / DISCARDED))
    return None


def set_aside(folder: Path, reason: str, names: Iterable[str]) -> Path:
    """Move these entries into a new data folder, with a copy of the secrets, and return it."""
    (folder / SET_ASIDE).mkdir(mode=0o700, exist_ok=True)
    stem = f"{datetime.now(office_zone()):%Y-%m-%d-%H%M}-{reason}"
    paths = (folder / SET_ASIDE / (f"{stem}-{n}" if n > 1 else stem) for n in count(1))
    target = next(path for path in paths if not path.exists())
    target.mkdir()
    if (folder / _SECRETS).exists():
        write_private(target / _SECRETS, (folder / _SECRETS).read_text())
    for name in names:
        if os.path.lexists(folder / name):
            (folder / name).rename(target / name)
    return target


def list_set_aside(folder: Path) -> list[Path]:
    return sorted(folder.glob(f"{SET_ASIDE}/*"))


def has_records_set_aside(folder: Path, *, before: date) -> bool:
    """Return whether more than secrets was set aside before that day."""
    entries = folder.glob(f"{SET_ASIDE}/*/*")  # each parent's name begins with its day
    return any(path.name != _SECRETS and path.parent.name < str(before) for path in entries)


def describe_set_aside(folder: Path) -> list[str]:
    """Return the lines that name what was set aside. It is outside retention and erasure."""
    if not (paths := list_set_aside(folder)):
        return []
    return [
        *(f"Earlier data is set aside in {path}" for path in paths),
        "Once you no longer need it: kindhours delete-data --set-aside",
    ]


def drop_databases(
    client: contents.Client,
    *,
    is_backed_up: bool = False,
    before_dropping: Callable[[], None] = lambda: None,
) -> None:
    """Empty the services' databases, except for the marker of a restore.

    Raises HoldsRecords, unless the caller has just backed those records up.
    """
    if not is_backed_up and (records := contents.list_own_records(client)):
        raise HoldsRecords(contents.summarise(records))
    before_dropping()
    # The volunteers' status goes last, because it holds the note of an unfinished example.
    for service in sorted(SERVICES, key="volunteers".__eq__):
        database = client[f"kindhours_{service}"]
        kept = {storage_format.COLLECTION} if storage_format.is_restoring(database) else set()
        for name in sorted({*database.list_collection_names()} - kept, key=BUS_STATUS.__eq__):
            database.drop_collection(name)
        database[storage_format.COLLECTION].delete_many({"_id": {"$ne": "restore"}})


def _delete(path: Path) -> None:
    """Delete a folder, a file or a link, but never what a link leads to."""
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    elif os.path.lexists(path):
        path.unlink()
