"""Notify volunteers of their sign-ups' present status, where earlier messages may be outdated.

That is needed after profiles are merged or separated, and after a death that was recorded by
mistake is undone. ``death_revision`` is the profile's latest revision with a recorded death, and
``reopened_revision`` the one at which her sign-ups were last announced again.
"""

from collections.abc import Collection
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import terminations
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.sign_up import EVENTS
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import placement_notice
from services.activities.core.sign_ups.operations.withdrawal import END_EVENTS
from services.activities.core.sign_ups.store.changes import Change

_EVENTS = EVENTS | END_EVENTS


def announce_status(
    row: SignUp, activity: Activity, transaction: TransactionContext, **extra: Any
) -> None:
    """Publish the event that states a sign-up's status, with ``extra`` data. Raises Changed."""
    status = row["status"]
    if status not in _EVENTS:
        return
    if status == "waitlisted":
        extra["position"] = transaction.store.sign_ups.waitlist_position(row)
    if status in ("declined", "cancelled"):
        extra["reason"] = row["reason"] or ""
    if status == "cancelled" and terminations.ended_by(row) != terminations.ACTIVITY:
        status = "withdrawn"  # the shift itself may be going ahead
    state: SignUp = {"bound_at": transaction.now, **row}
    notice = placement_notice(_EVENTS[status], state, activity, transaction.settings, **extra)
    transaction.store.sign_ups.apply(Change(row, {}, transaction.now, notice), transaction.session)


def has_missed_messages(person: VolunteerReplica) -> bool:
    """Return whether a recorded death, which stopped all messages, has just been undone."""
    is_unannounced = person.get("death_revision", 0) > person.get("reopened_revision", 0)
    return is_unannounced and not person.get("closed")


def announce_after_undone_death(
    volunteer_id: str, restored_ids: Collection[str], context: Context, session: ClientSession
) -> None:
    """Notify the volunteer once of each upcoming sign-up. A restored one has its own message."""
    store = context.store
    transaction = TransactionContext(store, context.settings, context.clock(), session)
    person = store.people.require(volunteer_id, session)
    if not has_missed_messages(person):
        return
    store.people.set_reopened(person, session)
    for row in store.merged_sign_ups.list_for_people([volunteer_id], session):
        if (
            row["end"] > transaction.now
            and not row.get("voided")
            and row["_id"] not in restored_ids
        ):
            activity = store.activities.require(row["activity_id"], session)
            announce_status(row, activity, transaction, reopened_revision=person["revision"])
