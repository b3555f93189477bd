"""Void or restore an activity, then its sign-ups and attendance.

Sign-ups, hours and registers follow through the activity's event. Its handler compares only the
current state, so interrupted runs resume and redelivery changes nothing.

A voided activity's status becomes "cancelled", its earlier state is saved in ``voided``, and its
attendance no longer counts.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.impacts.operations import build_impact
from services.activities.core.programme.domain import payloads
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import get_activity_in_scope, retry_on_conflict
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.sign_ups.domain.records import BACK_ENTRY
from services.activities.core.sign_ups.domain.roster_rows import valid_intervals
from services.activities.core.sign_ups.operations.rescheduling import BATCH_SIZE, recount
from services.activities.core.sign_ups.store.absences import absence_notice
from services.activities.core.sign_ups.store.changes import (
    Change,
)
from services.activities.core.voiding import domain as voiding_domain
from shared.contracts.activities import ActivityCancelled, ActivityChanged
from shared.contracts.envelope import Event
from shared.impacts.domain import ANY_IMPACT, Consent, Impact, SeatImpact
from shared.security.auth import Identity
from shared.sole_decisions.waivers import is_alone
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class VoidActivity:
    """A request to void an activity or, with ``undo``, to restore it.

    ``consent`` is the caller's confirmation of the impact: the people and hours affected. The
    default accepts any impact; otherwise ImpactNotConfirmed is raised if it is not the one shown.
    """

    activity_id: str
    reason: str
    by: Identity
    undo: bool = False
    consent: Consent = ANY_IMPACT


@retry_on_conflict
def void_activity(message: VoidActivity, *, context: Context) -> Activity:
    """Return the voided or restored activity.

    Raises StillAhead if people may still be planning to attend, CoordinatorNeeded if an organiser
    would change everyone's hours, and NoSuchActivity, OutOfScope, WrongStatus, NotVoided.
    """
    store = context.store
    now = context.clock()
    key = message.activity_id
    activity = get_activity_in_scope(key, message.by, store)
    if is_retry(activity):
        return activity
    actor_id = message.by.volunteer_id
    if message.undo:
        alone = is_alone(message.by, activity["organisation_path"], context)
        changes = voiding_domain.restore(activity, message.reason, actor_id, now, is_alone=alone)
    else:
        changes = voiding_domain.void(activity, message.reason, actor_id, now)
    is_coordinator = message.by.reaches("coordinator", activity["organisation_path"])
    if not is_coordinator and store.voiding.has_records(key):
        raise voiding_domain.CoordinatorNeeded
    # ``check`` takes a function that measures the impact. A restore has an empty ``Impact()``.
    message.consent.check(Impact if message.undo else partial(measure_voiding, activity, context))
    voided = {"voided": not message.undo}
    announcement = Announcement(ActivityChanged, {**voided, "changes": ["status"]})
    # This is true for every voiding, and for restoring an activity that had been cancelled before
    # it was voided. Consumers tell the two apart by ``voided``.
    if changes["status"] == "cancelled":
        since = payloads.format_timestamp(changes["cancelled_at"] or now)
        details = {**voided, "reason": changes["reason"], "cancelled_at": since}
        announcement = Announcement(ActivityCancelled, details)
    # The handler would skip a step that is undone before its event arrives. A restorer becomes a
    # witness only if the sign-ups pass through both the voiding and her restoring.
    if any(entry.get("is_witness") for entry in changes["void_log"][-2:]):
        _update_sign_ups(key, context)
    saved = store.activities.apply(activity, changes, now, announcement)
    if message.undo:  # the caller's next step may be to accept somebody who waits at the door
        _update_sign_ups(key, context)
        recount([key], store)
    return saved


def measure_voiding(activity: Activity, context: Context) -> Impact:
    """Return the attendance that voiding strikes out, with its credited minutes."""
    seats = [
        SeatImpact(
            row["start"].astimezone(context.zone).date(),
            row["shift_id"],
            row["volunteer_id"],
            "voided",
            # An attendance that is held has no credit, although her others may.
            sum(interval.get("credited", 0) for interval in valid_intervals(row)),
        )
        for row in context.store.voiding.list_attended(activity["_id"])
    ]
    impact = build_impact(seats, activity["organisation_path"], context)
    return replace(impact, totals_query=f"activity_id={activity['_id']}")


def apply_voiding(events: Sequence[Event], *, context: Context) -> None:
    """Update the activities that these events name; one query if none was ever voided."""
    store = context.store
    for key in store.voiding.ever_voided({event["data"]["activity_id"] for event in events}):
        _update_sign_ups(key, context)
        recount([key], store)


def _update_sign_ups(activity_id: str, context: Context) -> None:
    """Void or restore every sign-up that does not yet match the activity."""
    while context.store.transaction(partial(_apply_batch, activity_id, context)):
        pass


def _apply_batch(activity_id: str, context: Context, session: ClientSession) -> int:
    """Void or restore the next sign-ups to match the activity; return how many were saved."""
    store = context.store
    now = context.clock()
    activity = store.activities.require(activity_id, session)
    transition = (
        voiding_domain.void_sign_up if activity["voided"] else voiding_domain.restore_sign_up
    )
    changes = []
    for row in store.voiding.list_outdated(activity, BATCH_SIZE, session):
        update = transition(row, activity, now)
        status = update.fields.get("status", row["status"])
        notice = absence_notice(row, status, activity["void_log"][-1]["reason"])
        # A restored back-entry is credited a moment later, so its volunteer is not absent.
        if any(interval["checked_in_by"] == BACK_ENTRY for interval in row["intervals"]):
            notice = None
        change = Change(row, update.fields, now, notice)
        changes.append(change.with_first_check_in(update.first_in_at))
    store.sign_ups.save_in_transaction(changes, session)
    return len(changes)
