"""Void or restore sign-ups and attendance so that they match their activity.

Only the current state is compared, so interrupted runs resume and redelivery changes nothing.

Voiding marks an activity as recorded twice or never held, so that its hours no longer count.
"""

from collections.abc import Sequence
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import voiding
from services.activities.domain.attendance import attendance_data
from services.activities.operations.sign_ups.reschedule_sign_ups import BATCH_SIZE, recount
from shared.contracts.activities import AttendanceRecorded
from shared.contracts.envelope import Event
from shared.storage.outbox import outbox_entry


def apply_voiding(events: Sequence[Event], *, context: Context) -> None:
    """Update the activities that these events name; one query if none was ever voided."""
    store = context.store
    for key in store.voiding.ever_voided({event["data"]["activity_id"] for event in events}):
        while store.transaction(partial(_apply_batch, key, context)):
            pass
        recount(key, store)


def _apply_batch(activity_id: str, context: Context, session: ClientSession) -> int:
    store, now = context.store, context.clock()
    activity = store.activities.require(activity_id, session)
    transition = voiding.void_sign_up if activity["voided"] else voiding.restore_sign_up
    updates = []
    for row in store.voiding.list_outdated(activity, BATCH_SIZE, session):
        update = transition(row, activity, now)
        events = [
            outbox_entry(AttendanceRecorded, row["_id"], attendance_data(row, interval), at=now)
            for interval in update.attendances
        ]
        updates.append((row, update, events))
    store.voiding.save(updates, session)
    return len(updates)
