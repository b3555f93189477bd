"""Void an activity or restore it. Sign-ups, hours and registers follow through its event.

Voiding marks an activity as recorded twice or never held, so that its hours no longer count.
"""

from dataclasses import dataclass

from services.activities.context import Context
from services.activities.domain import payloads, voiding
from services.activities.domain.records import Activity
from services.activities.operations.publishing.publish_activity import get_activity_in_scope
from services.activities.operations.retries import retry_on_conflict
from shared.auth import Identity
from shared.contracts.activities import ActivityCancelled, ActivityChanged
from shared.refusal import Changed
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class VoidActivity:
    """A request to void an activity or, with ``undo``, to restore it."""

    activity_id: str
    reason: str
    by: Identity
    undo: bool = False


@retry_on_conflict
def void_activity(message: VoidActivity, *, context: Context) -> Activity:
    """Return the voided or restored activity.

    Raises StillAhead if people may still be planning to attend, CoordinatorNeeded if an organiser
    would change everyone's hours, and NoSuchActivity, OutOfScope, WrongStatus, NotVoided.
    """
    store, now, key = context.store, context.clock(), message.activity_id
    activity = get_activity_in_scope(key, message.by, store)
    if is_retry(activity):
        return activity
    transition = voiding.restore if message.undo else voiding.void
    changes = transition(activity, message.reason, message.by.volunteer_id, now)
    is_coordinator = message.by.reaches("coordinator", activity["organisation_path"])
    if not is_coordinator and store.voiding.count_attendees(key):
        raise voiding.CoordinatorNeeded
    updated: Activity = {**activity, **changes, "revision": activity["revision"] + 1}
    data = payloads.activity_data(updated, voided=not message.undo)
    if updated["status"] == "cancelled":
        since = payloads.format_timestamp(updated["cancelled_at"] or now)
        data |= {"reason": updated["reason"], "cancelled_at": since}
        event = outbox_entry(ActivityCancelled, key, data, at=now)
    else:
        event = outbox_entry(ActivityChanged, key, {**data, "changes": ["status"]}, at=now)
    if not store.activities.save(activity, changes, [event]):
        raise Changed()
    return updated
