"""Clear up after an interrupted command, before a start or a restore uses the locked folder."""

import os
from collections.abc import Mapping
from pathlib import Path

from deploy.data_folder import contents, removal
from deploy.example import leftovers
from deploy.install import data_copy
from deploy.keys import secret_store
from deploy.local import keys
from deploy.local.processes import StartFailed


def prepare_for_start(folder: Path) -> None:
    _require_data_folder(folder)
    data_copy.restore(folder)
    if not os.environ.get("MONGO_URI"):  # the folder's own databases are not used then
        leftovers.clear_obsolete_example(folder)


def prepare_for_restore(folder: Path, new_secrets: Mapping[str, str] | None) -> None:
    """Also keep the secrets of databases that were moved out, if the restore replaces them."""
    _require_data_folder(folder)
    data_copy.restore(folder)
    earlier = keys.load(folder)
    is_replaced = new_secrets and secret_store.digest(new_secrets) != secret_store.digest(earlier)
    if earlier and is_replaced and not contents.has_databases(folder):
        removal.set_aside(folder, "secrets", [])
    leftovers.make_room_for_restore(folder)


def _require_data_folder(folder: Path) -> None:
    """Refuse a folder such as the home folder, whose ``tmp`` every start would empty."""
    signs = ("secrets.json", "run.json", "mongo", *data_copy.STATES)
    if any(folder.glob("tmp/*")) and not any((folder / name).exists() for name in signs):
        raise StartFailed(
            f"{folder} is not a data folder, and Kindhours would empty its tmp: "
            "set KINDHOURS_DATA to a new folder"
        )
