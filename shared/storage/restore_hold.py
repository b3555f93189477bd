"""Keep an installation that was restored from a backup from sending any message.

The hold lasts until someone confirms that the copy is the live installation.
``kindhours restore`` stores it as the document "restore_hold" of ``bus_seen``. The notifications
service owns it; the volunteers service has a replica, so that it promises no sign-in code.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any, TypedDict, cast

from pymongo.client_session import ClientSession

from shared.storage.format import is_restoring
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db

OWNER = "notifications"
REPLICA = "volunteers"
OPERATOR = "operator"
_KEY = {"_id": "restore_hold"}


class Restore(TypedDict):
    """The latest restore. ``confirmed_by`` is a volunteer's id or ``OPERATOR``."""

    restore_id: str
    backup_at: datetime
    confirmed_at: datetime | None
    confirmed_by: str | None


def start(database: Db, restore_id: str, backup_at: datetime) -> None:
    """Start the hold, replacing any confirmation that the backup contained."""
    restore = Restore(
        restore_id=restore_id, backup_at=backup_at, confirmed_at=None, confirmed_by=None
    )
    database[BUS_STATUS].replace_one(_KEY, restore, upsert=True)


def load(database: Db) -> Restore | None:
    return cast("Restore | None", database[BUS_STATUS].find_one(_KEY))


def is_held(database: Db) -> bool:
    """Return whether the data is being restored, or is restored and not yet confirmed."""
    if is_restoring(database):  # first, because that ends only after the hold has started
        return True
    restore = load(database)
    return restore is not None and restore["confirmed_at"] is None


def release(
    database: Db, restore_id: str, by: str, at: datetime, session: ClientSession | None = None
) -> bool:
    """End this restore's hold, and return whether it was still in force."""
    held = {**_KEY, "restore_id": restore_id, "confirmed_at": None}
    change = {"$set": {"confirmed_at": at, "confirmed_by": by}}
    return bool(database[BUS_STATUS].update_one(held, change, session=session).modified_count)


def apply_confirmations(database: Db, confirmations: Iterable[Mapping[str, Any]]) -> None:
    """Apply ``LiveConfirmed`` events. Those of an earlier restore change nothing."""
    for data in confirmations:
        release(database, data["restore_id"], data["by"], datetime.fromisoformat(data["at"]))
