"""Load an activity and check that the caller may manage it."""

from services.activities.domain.not_found import NoSuchActivity
from services.activities.domain.records import Activity
from services.activities.store import Store
from shared.auth import Identity


def get_managed_activity(activity_id: str, identity: Identity, *, store: Store) -> Activity:
    """Return the activity if the caller is its person in charge or an organiser in scope.

    Raises NoSuchActivity, OutOfScope.
    """
    activity = store.activities.get(activity_id)
    if activity is None:
        raise NoSuchActivity()
    if activity["person_in_charge_id"] != identity.volunteer_id:
        identity.must_reach("organiser", activity["organisation_path"])
    return activity
