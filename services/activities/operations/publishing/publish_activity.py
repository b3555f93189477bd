"""Publish a draft activity so that volunteers can see it and sign up."""

from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import drafting, lifecycle, payloads
from services.activities.domain.not_found import NoSuchActivity
from services.activities.domain.records import Activity, ActivityChanges
from services.activities.operations.publishing.follow_closures import check_organisation_open
from services.activities.store import Store
from shared.auth import Identity
from shared.contracts.activities import ActivityPublished
from shared.refusal import Changed
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class PublishActivity:
    activity_id: str
    by: Identity


def publish_activity(message: PublishActivity, *, context: Context) -> Activity:
    """Publish the activity, create each role's capacity counter and return the activity.

    Raises NoSuchActivity, OutOfScope, WrongStatus, NotComplete, NoShifts, InThePast, Changed.
    """

    def work(session: ClientSession) -> Activity:
        now = context.clock()
        activity = get_activity_in_scope(message.activity_id, message.by, context.store, session)
        if is_retry(activity):
            return activity
        lifecycle.check_publishable(activity, now)
        drafting.validate_activity(
            activity, context.settings.longest_shift_hours, context.settings.location_people
        )
        changes: ActivityChanges = {"status": "published", "published_at": now}
        published: Activity = {**activity, **changes, "revision": activity["revision"] + 1}
        check_organisation_open(published, context)
        event = outbox_entry(
            ActivityPublished, activity["_id"], payloads.activity_data(published), at=now
        )
        if not context.store.activities.save(activity, changes, [event], session):
            raise Changed()
        context.store.places.set_places(published, published["revision"], session)
        return published

    return context.store.transaction(work)


def get_activity_in_scope(
    activity_id: str, by: Identity, store: Store, session: ClientSession | None = None
) -> Activity:
    """Return the activity if the caller is its organiser. Raises NoSuchActivity, OutOfScope."""
    activity = store.activities.get(activity_id, session)
    if activity is None:
        raise NoSuchActivity()
    by.must_reach("organiser", activity["organisation_path"])
    return activity
