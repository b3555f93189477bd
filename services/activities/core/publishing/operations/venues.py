"""Say in which venue an activity takes place, also once it has begun or ended."""

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import case_links, lifecycle
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.replicas.domain import CaseReplica
from shared.contracts.activity_fields import is_withheld
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


def list_venues(activity: Activity, by: Identity, context: Context) -> list[CaseReplica]:
    """Return the venues to choose from. A past activity may have used one that has since closed."""
    replicas = context.store.replicas
    paths = by.paths("organiser")
    venues = replicas.open_cases(case_links.PLACE, paths, below=True)
    if activity["status"] != "published":
        venues += replicas.closed_cases(case_links.PLACE, paths)
    chosen = replicas.cases([activity.get("place_id") or ""]).values()
    return venues + [venue for venue in chosen if venue not in venues]


def correct_venue(
    activity_id: str, place_id: str | None, by: Identity, *, context: Context
) -> Activity:
    """Let the activity count for a venue, or for none, and return it.

    It keeps the address that people were given, unless the venue is a shelter. Raises
    NoSuchActivity, OutOfScope, WrongStatus, UnknownCase.
    """
    store = context.store

    def work(session: ClientSession) -> Activity:
        activity = get_activity_in_scope(activity_id, by, store, session)
        if is_retry(activity):
            return activity
        lifecycle.check_status(activity, "published", "ended", "closed")
        if place_id == activity.get("place_id"):
            return activity
        changes: ActivityChanges = {"place_id": place_id}
        if place_id and place_id not in {row["_id"] for row in list_venues(activity, by, context)}:
            raise case_links.UnknownCase(field="place_id")
        if place_id and is_withheld(store.replicas.case(place_id)):
            # The writer withholds the location itself. These two could bring it back.
            changes |= {"before": None, "before_series_edit": {}}
        announcement = Announcement.of_changes("place_id")
        return store.activities.apply(activity, changes, context.clock(), announcement, session)

    return store.transaction(work)
