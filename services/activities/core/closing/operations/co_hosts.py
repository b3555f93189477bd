"""Name an activity's co-hosts, also once it can no longer be edited."""

from collections.abc import Sequence

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import get_activity_in_scope, retry_on_conflict
from services.activities.core.programme.store.writer import Announcement
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


@retry_on_conflict
def save_co_hosts(
    activity_id: str, names: Sequence[str], by: Identity, *, context: Context
) -> Activity:
    """Replace the names and return the activity. Raises NoSuchActivity, OutOfScope, WrongStatus."""
    activity = get_activity_in_scope(activity_id, by, context.store)
    if is_retry(activity):
        return activity
    lifecycle.check_status(activity, "published", "ended", "closed")
    if [*names] == activity.get("co_hosts", []):
        return activity
    announcement = Announcement.of_changes("co_hosts")
    return context.store.activities.apply(
        activity, {"co_hosts": [*names]}, context.clock(), announcement
    )
