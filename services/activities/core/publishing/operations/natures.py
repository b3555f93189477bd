"""Correct what an activity counts as, also once it can no longer be edited."""

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle, natures
from services.activities.core.programme.domain.courses import lessons
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.programme.store.writer import Announcement
from shared.ids import new_id
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


def correct_nature(activity_id: str, nature: str, by: Identity, *, context: Context) -> Activity:
    """Save the nature and return the activity.

    Raises NoSuchActivity, OutOfScope and the errors of ``save_nature``.
    """

    def work(session: ClientSession) -> Activity:
        activity = get_activity_in_scope(activity_id, by, context.store, session)
        return activity if is_retry(activity) else save_nature(activity, nature, context, session)

    return context.store.transaction(work)


def save_nature(
    activity: Activity, nature: str, context: Context, session: ClientSession
) -> Activity:
    """Save the nature of an activity that the caller may edit.

    Raises WrongStatus, HasTrainees, HasLearnerRole, DutyIsService.
    """
    lifecycle.check_status(activity, "published", "ended", "closed")
    if nature == activity.get("nature"):
        return activity
    changes: ActivityChanges = {"nature": nature}
    sign_ups = context.store.sign_ups
    if activity["published_at"] is None:  # logged or imported, so nobody has chosen a role
        if lessons(activity) and sign_ups.list_for_course(activity["_id"], session=session):
            raise natures.HasTrainees(field="nature", title=activity["title"])
        changes["shifts"] = natures.fit_roles(activity["shifts"], nature, new_id)
    natures.decide_nature(activity | changes, nature)
    announcement = Announcement.of_changes("nature")
    return context.store.activities.apply(activity, changes, context.clock(), announcement, session)
