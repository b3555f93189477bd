"""Cancel a published activity or one of its shifts. Event handlers notify the volunteers."""

from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.programme.domain import lifecycle, validation
from services.activities.programme.domain.not_found import NoSuchShift
from services.activities.programme.domain.records import Activity, ActivityChanges
from services.activities.programme.operations.permissions import get_activity_in_scope
from services.activities.programme.store.writer import Announcement
from services.activities.voiding.operations import VoidActivity, void_activity
from shared.contracts.activities import ActivityCancelled
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class CancelActivity:
    activity_id: str
    reason: str
    by: Identity


@dataclass(frozen=True, slots=True)
class CancelShift:
    shift_id: str
    reason: str
    by: Identity


def cancel_activity(message: CancelActivity, *, context: Context) -> Activity:
    """Return the cancelled activity. One that was only logged afterwards is voided.

    Raises NoSuchActivity, OutOfScope, WrongStatus, AlreadyOver, CoordinatorNeeded.
    """
    if (
        get_activity_in_scope(message.activity_id, message.by, context.store)["published_at"]
        is None
    ):
        request = VoidActivity(message.activity_id, message.reason, message.by)
        return void_activity(request, context=context)
    return context.store.transaction(lambda session: apply_cancellation(message, context, session))


def apply_cancellation(
    message: CancelActivity, context: Context, session: ClientSession
) -> Activity:
    """Cancel a published activity in an open transaction. Refusals are raised before any write."""
    now = context.clock()
    activity = get_activity_in_scope(message.activity_id, message.by, context.store, session)
    if is_retry(activity):
        return activity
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
    return cancelled


def cancel_shift(message: CancelShift, *, context: Context) -> Activity:
    """Cancel a shift and return the activity. Cancelling the last shift cancels the activity.

    Raises NoSuchShift, OutOfScope, WrongStatus, AlreadyOver.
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
        if span["starts_at"] is None:
            return None
        changes: ActivityChanges = {"shifts": shifts, **span}
        changes |= lifecycle.undo_snapshot(
            activity, changes, now, context.settings.take_back_minutes
        )
        announcement = Announcement.of_changes("shifts")
        changed = context.store.activities.apply(activity, changes, now, announcement, session)
        context.store.places.set_places(changed, changed["revision"], session)
        return changed

    updated = context.store.transaction(work)
    if updated is not None:
        return updated
    activity = context.store.activities.get_by_shift(message.shift_id) or {}
    command = CancelActivity(activity["_id"], message.reason, message.by)
    return cancel_activity(command, context=context)
