"""Undo an activity's last edit or cancellation."""

from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import changing, facts, placing, taking_back
from services.activities.operations.publishing.follow_closures import check_organisation_open
from services.activities.operations.publishing.publish_activity import in_scope
from shared.auth import Identity
from shared.contracts.activities import ActivityChanged
from shared.contracts.activity_fields import BY_NAME
from shared.refusal import Changed
from shared.storage.mongo import Document
from shared.storage.outbox import fact
from shared.storage.repeats import is_repeat


@dataclass(frozen=True, slots=True)
class TakeBack:
    activity_id: str
    by: Identity


def take_back(message: TakeBack, *, context: Context) -> Document:
    """Restore and return the activity.

    Places are reserved immediately; an event handler then restores the sign-ups.

    Raises NoSuchActivity, OutOfScope, NothingToTakeBack, ShiftInUse, PlacesTaken, Changed.
    """

    def work(session: ClientSession) -> Document:
        now = context.clock()
        activity = in_scope(message.activity_id, message.by, context.store, session)
        if is_repeat(activity):
            return activity
        before = taking_back.fields_before(activity, now, context.settings.take_back_minutes)
        counters = context.store.places.of_activity(activity["_id"], session)
        booked_shift_ids = {
            counter["shift_id"] for counter in counters.values() if placing.in_use(counter)
        }
        fields = taking_back.without_added(before, activity, booked_shift_ids, now)
        changes = {**fields, "before": None}
        restored = {**activity, **changes, "revision": activity["revision"] + 1}
        check_organisation_open(restored, context)
        changing.check_places(restored, counters)
        names = [name for name in ("status", *BY_NAME) if name in fields]
        event = fact(
            ActivityChanged, activity["_id"], facts.activity_data(restored, changes=names), at=now
        )
        if not context.store.activities.save(activity, changes, [event], session):
            raise Changed()
        context.store.places.set_places(restored, restored["revision"], session)
        context.store.places.remove(changing.removed(restored, counters), session)
        context.store.places.set_counts(
            activity["_id"], context.store.followers.counts(restored, session), session
        )
        return restored

    return context.store.transaction(work)
