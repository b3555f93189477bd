"""Cancel a published activity or one of its shifts. Event handlers notify the volunteers.

``consent`` is the effect on volunteers that the caller has accepted. It is checked after the
writes but inside their transaction, so ImpactNotConfirmed rolls them back. ``set_places`` changes
no capacity here: it writes the counters so that a concurrent sign-up conflicts.
"""

from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.impacts.operations import Edit, measure_edits
from services.activities.core.programme.domain import lifecycle, validation
from services.activities.core.programme.domain.not_found import NoSuchShift
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.voiding.operations import VoidActivity, void_activity
from shared.contracts.activities import ActivityCancelled
from shared.impacts.domain import ANY_IMPACT, Consent
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class CancelActivity:
    activity_id: str
    reason: str
    by: Identity
    consent: Consent = ANY_IMPACT


@dataclass(frozen=True, slots=True)
class CancelShift:
    shift_id: str
    reason: str
    by: Identity
    consent: Consent = ANY_IMPACT


def cancel_activity(message: CancelActivity, *, context: Context) -> Activity:
    """Return the cancelled activity. One that was only logged afterwards is voided.

    Raises NoSuchActivity, OutOfScope, WrongStatus, AlreadyOver, CoordinatorNeeded,
    ImpactNotConfirmed.
    """
    activity = get_activity_in_scope(message.activity_id, message.by, context.store)
    if activity["published_at"] is None:
        request = VoidActivity(activity["_id"], message.reason, message.by, consent=message.consent)
        return void_activity(request, context=context)

    def work(session: ClientSession) -> Activity:
        edit = apply_cancellation(message, context, session)
        message.consent.check(lambda: measure_edits([edit], context))
        return edit.after

    return context.store.transaction(work)


def apply_cancellation(message: CancelActivity, context: Context, session: ClientSession) -> Edit:
    """Cancel a published activity in an open transaction. The caller checks the consent.

    Refusals are raised before any write.
    """
    now = context.clock()
    activity = get_activity_in_scope(message.activity_id, message.by, context.store, session)
    if is_retry(activity):
        return Edit(activity, activity)
    lifecycle.check_cancellable(activity, now)
    changes: ActivityChanges = {
        "status": "cancelled",
        "reason": message.reason,
        "cancelled_at": now,
    }
    changes |= lifecycle.undo_snapshot(activity, changes, now, context.settings.take_back_minutes)
    announcement = Announcement(ActivityCancelled, {"reason": message.reason})
    cancelled = context.store.activities.apply(activity, changes, now, announcement, session)
    context.store.places.set_places(cancelled, cancelled["revision"], session)
    return Edit(activity, cancelled)


def cancel_shift(message: CancelShift, *, context: Context) -> Activity:
    """Cancel a shift and return the activity. Cancelling the last shift cancels the activity.

    Raises NoSuchShift, OutOfScope, WrongStatus, AlreadyOver, ImpactNotConfirmed.
    """

    def work(session: ClientSession) -> Activity | None:
        now = context.clock()
        activity = context.store.activities.get_by_shift(message.shift_id, session)
        if activity is None:
            raise NoSuchShift()
        message.by.must_reach("organiser", activity["organisation_path"])
        if is_retry(activity):
            return activity
        shifts = lifecycle.with_shift_cancelled(activity, message.shift_id, message.reason, now)
        span = validation.span(shifts)
        if span["starts_at"] is None:  # no shift is left: cancel the whole activity below
            return None
        changes: ActivityChanges = {"shifts": shifts, **span}
        changes |= lifecycle.undo_snapshot(
            activity, changes, now, context.settings.take_back_minutes
        )
        announcement = Announcement.of_changes("shifts")
        changed = context.store.activities.apply(activity, changes, now, announcement, session)
        context.store.places.set_places(changed, changed["revision"], session)
        message.consent.check(lambda: measure_edits([Edit(activity, changed)], context))
        return changed

    updated = context.store.transaction(work)
    if updated is not None:
        return updated
    activity = context.store.activities.get_by_shift(message.shift_id) or {}
    command = CancelActivity(activity["_id"], message.reason, message.by, message.consent)
    return cancel_activity(command, context=context)
