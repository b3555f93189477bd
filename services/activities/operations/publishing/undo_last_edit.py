"""Undo an activity's last edit or cancellation."""

from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import edit_rules, edit_undo, payloads, sign_up_rules
from services.activities.domain.records import Activity, ActivityChanges
from services.activities.operations.publishing.follow_closures import check_organisation_open
from services.activities.operations.publishing.publish_activity import get_activity_in_scope
from shared.auth import Identity
from shared.contracts.activities import ActivityChanged
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.refusal import Changed
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class UndoLastEdit:
    activity_id: str
    by: Identity


def undo_last_edit(message: UndoLastEdit, *, context: Context) -> Activity:
    """Restore and return the activity.

    Places are reserved immediately; an event handler then restores the sign-ups. Raises
    NothingToTakeBack if no edit can be undone, ShiftInUse or PlacesTaken if the earlier shifts
    cannot hold the current sign-ups, Changed on a concurrent edit, and NoSuchActivity, OutOfScope.
    """

    def work(session: ClientSession) -> Activity:
        now = context.clock()
        activity = get_activity_in_scope(message.activity_id, message.by, context.store, session)
        if is_retry(activity):
            return activity
        before = edit_undo.fields_before(activity, now, context.settings.take_back_minutes)
        counters = context.store.places.get_for_activity(activity["_id"], session)
        booked_shift_ids = {
            counter["shift_id"]
            for counter in counters.values()
            if sign_up_rules.count_active_sign_ups(counter)
        }
        fields = edit_undo.cancel_added_shifts(before, activity, booked_shift_ids, now)
        changes: ActivityChanges = {**fields, "before": None}
        restored: Activity = {**activity, **changes, "revision": activity["revision"] + 1}
        check_organisation_open(restored, context)
        edit_rules.check_places(restored, counters)
        names = [name for name in ("status", *FIELDS_BY_NAME) if name in fields]
        event = outbox_entry(
            ActivityChanged,
            activity["_id"],
            payloads.activity_data(restored, changes=names),
            at=now,
        )
        if not context.store.activities.save(activity, changes, [event], session):
            raise Changed()
        context.store.places.set_places(restored, restored["revision"], session)
        context.store.places.remove(edit_rules.removed_counter_ids(restored, counters), session)
        context.store.places.set_counts(
            activity["_id"], context.store.sign_up_sync.counts(restored, session), session
        )
        return restored

    return context.store.transaction(work)
