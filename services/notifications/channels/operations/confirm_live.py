"""Confirm that a restored copy is the live installation, which lets it send messages."""

from datetime import datetime
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.notifications.channels.domain.configuration import SendingHeld
from services.notifications.store import Store
from shared.storage import restore_hold
from shared.storage.mongo import transaction


class LiveStatus(TypedDict):
    """The times are None if the installation was never restored."""

    is_live: bool
    backup_at: datetime | None
    confirmed_at: datetime | None
    confirmed_by: str | None
    waiting: int


def get_live_status(store: Store, now: datetime) -> LiveStatus:
    restore = restore_hold.load(store.database)
    is_held = restore_hold.is_held(store.database)
    return LiveStatus(
        is_live=not is_held,
        backup_at=restore["backup_at"] if restore else None,
        confirmed_at=restore["confirmed_at"] if restore else None,
        confirmed_by=restore["confirmed_by"] if restore else None,
        waiting=sum(queue.count_notices(now) for queue in store.queues.values()) if is_held else 0,
    )


def require_live(store: Store) -> None:
    if restore_hold.is_held(store.database):
        raise SendingHeld


def confirm_live(store: Store, by: str, now: datetime, *, discard_waiting: bool = False) -> None:
    """End the hold, if there is one. Open danger alerts are always sent, and at once."""
    restore = restore_hold.load(store.database)
    if restore is None or restore["confirmed_at"]:
        return
    if discard_waiting:  # first, so that an interruption leaves the rest held
        for queue in store.queues.values():
            queue.cancel_notices(now)

    def release(session: ClientSession) -> None:
        if restore_hold.release(store.database, restore["restore_id"], by, now, session):
            store.sending.publish_live(restore["restore_id"], by, now, session)
            for queue in store.queues.values():
                queue.retry_alerts(now, session)

    transaction(store.database, release)
