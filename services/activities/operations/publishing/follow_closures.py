"""Cancel the upcoming activities of closed organisations, and restore them on reopening.

Sign-ups follow through the usual events, which notify everyone affected.
"""

from collections.abc import Iterable
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import closure, payloads
from services.activities.domain.eligibility import OrganisationClosed
from services.activities.domain.records import Activity
from shared.contracts.activities import ActivityCancelled, ActivityChanged
from shared.refusal import Changed
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry


def follow_closures(organisation_ids: Iterable[str] | None = None, *, context: Context) -> None:
    """Bring the activities of these organisations, or of all, in line with their status."""
    store = context.store
    activities = store.activities.unfinished(context.clock(), organisation_ids)
    organisations = store.copies.organisations(
        {activity["organisation_id"] for activity in activities}
    )
    for activity in activities:
        if _is_closed(organisations.get(activity["organisation_id"])) != bool(
            activity.get("by_closure")
        ):
            store.transaction(partial(_cancel_or_restore, activity["_id"], context))


def check_organisation_open(activity: Activity, context: Context) -> None:
    """Raise OrganisationClosed if the activity, as it would be saved, recruits for a closed one."""
    organisation = context.store.copies.organisation(activity["organisation_id"])
    if _is_closed(organisation) and closure.is_recruiting(activity, context.clock()):
        raise OrganisationClosed()


def _is_closed(organisation: Document | None) -> bool:
    return organisation is not None and organisation["status"] == "closed"


def _cancel_or_restore(activity_id: str, context: Context, session: ClientSession) -> None:
    store, now = context.store, context.clock()
    old = store.activities.require(activity_id, session)
    is_closed = _is_closed(store.copies.organisation(old["organisation_id"]))
    changes = closure.cancellation(old, now) if is_closed else closure.restoration(old, now)
    if not changes:
        return
    new: Activity = {**old, **changes, "revision": old["revision"] + 1}
    if is_closed:
        data = payloads.activity_data(new, reason=closure.REASON)
    else:
        data = payloads.activity_data(new, changes=["status"])
    event = outbox_entry(
        ActivityCancelled if is_closed else ActivityChanged, activity_id, data, at=now
    )
    if not store.activities.save(old, changes, [event], session):
        raise Changed()
    store.places.set_places(new, new["revision"], session)
    store.places.set_counts(activity_id, store.sign_up_sync.counts(new, session), session)
