"""Cancel the upcoming activities of closed organisations, and restore them on reopening.

After a merger, those that have not started pass to the successor instead, and the rest carry on.
Sign-ups follow through the usual events, which notify everyone affected.

``final_successor`` follows an organisation's mergers to the one that remains. For an organisation
that was never merged, it returns that one itself.
"""

from collections.abc import Iterable
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.store.series import series_of
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.publishing.domain import organisation_closure
from services.activities.core.sign_ups.domain.eligibility import OrganisationClosed
from shared.contracts.activities import ActivityCancelled
from shared.replicas.records import OrganisationReplica


def follow_closures(organisation_ids: Iterable[str] | None = None, *, context: Context) -> None:
    """Bring the activities of these organisations, or of all, in line with their status."""
    store = context.store
    merged_ids = store.replicas.merged_ids()
    for activity_id in store.activities.ids_to_hand_over(merged_ids, context.clock()):
        store.transaction(partial(_hand_over, activity_id, context))
    # A merger also affects the activities of other organisations than those that changed.
    activities = store.activities.unfinished(
        context.clock(), None if merged_ids else organisation_ids, brief=True
    )
    owner_ids = {activity["organisation_id"] for activity in activities}
    organisations: dict[str, OrganisationReplica | None] = {
        **store.replicas.organisations(owner_ids)
    }
    organisations |= {key: store.replicas.final_successor(key) for key in owner_ids & {*merged_ids}}
    by_series: dict[str, list[str]] = {}
    for activity in activities:
        # ``by_closure`` marks an activity that was cancelled because its organisation closed.
        # The two differ if the activity has yet to be cancelled, or to be restored.
        if _is_closed(organisations.get(activity["organisation_id"])) != bool(
            activity.get("by_closure")
        ):
            by_series.setdefault(series_of(activity), []).append(activity["_id"])

    def work(activity_ids: list[str], session: ClientSession) -> None:
        for activity_id in activity_ids:
            _cancel_or_restore(activity_id, context, session)

    for activity_ids in by_series.values():  # together, so that each person gets one message
        store.transaction(partial(work, activity_ids))


def check_organisation_open(activity: Activity, context: Context) -> None:
    """Raise OrganisationClosed if the activity, as it would be saved, recruits for a closed one."""
    organisation = context.store.replicas.final_successor(activity["organisation_id"])
    if _is_closed(organisation) and organisation_closure.is_recruiting(activity, context.clock()):
        raise OrganisationClosed()


def _is_closed(organisation: OrganisationReplica | None) -> bool:
    return organisation is not None and organisation["status"] == "closed"


def _hand_over(activity_id: str, context: Context, session: ClientSession) -> None:
    """Give the activity to its organisation's successor, or back after a revoked merger."""
    old = context.store.activities.require(activity_id, session)
    # ``handed_over_from`` keeps the first owner through any number of mergers.
    origin = old.get("handed_over_from") or old["organisation_id"]
    owner = context.store.replicas.final_successor(origin)
    if owner is None or owner["_id"] == old["organisation_id"]:
        return
    changes: ActivityChanges = {
        "organisation_id": owner["_id"],
        "organisation_path": owner["path"],
        "handed_over_from": None if owner["_id"] == origin else origin,
    }
    now = context.clock()
    is_published = old["status"] == "published"
    announcement = Announcement.of_changes("organisation_id") if is_published else None
    new = context.store.activities.apply(old, changes, now, announcement, session)
    context.store.sign_up_sync.sync_organisation(new, now, session)


def _cancel_or_restore(activity_id: str, context: Context, session: ClientSession) -> None:
    store = context.store
    now = context.clock()
    old = store.activities.require(activity_id, session)
    is_closed = _is_closed(store.replicas.final_successor(old["organisation_id"]))
    changes = (
        organisation_closure.cancellation(old, now)
        if is_closed
        else organisation_closure.restoration(old, now)
    )
    if not changes:
        return
    announcement = Announcement.of_changes("status")
    if is_closed:
        announcement = Announcement(ActivityCancelled, {"reason": organisation_closure.REASON})
    new = store.activities.apply(old, changes, now, announcement, session)
    # Recount now, so that restored sign-ups keep their places until the event has reached them.
    store.places.set_places(new, new["revision"], session)
    store.sign_up_sync.recount([new], session)
