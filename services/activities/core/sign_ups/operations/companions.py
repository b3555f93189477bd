"""Note how many children come along with a volunteer."""

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.not_found import NoSuchSignUp
from services.activities.core.programme.operations import can_manage_activity
from services.activities.core.sign_ups.domain import companions, rules
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.changes import Change
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


def set_children_along(sign_up_id: str, count: int, by: Identity, *, context: Context) -> SignUp:
    """Set the number, as the volunteer or for her as an organiser.

    Raises NoSuchSignUp, NotLive, NoPlaceForChildren.
    """
    store = context.store

    def work(session: ClientSession) -> SignUp:
        row = store.sign_ups.get(sign_up_id, session)
        if row is None:
            raise NoSuchSignUp()
        activity = store.activities.require(row["activity_id"], session)
        is_organiser = can_manage_activity(by, activity)
        if row["volunteer_id"] != by.volunteer_id and not is_organiser:
            raise NoSuchSignUp()
        if is_retry(row):
            return row
        if not companions.can_bring_children(row, context.clock()):
            raise rules.NotLive()
        is_more = count > row.get("children_along", 0)
        if is_more and companions.needs_organiser(activity) and not is_organiser:
            raise companions.NoPlaceForChildren()
        return store.sign_ups.apply(
            Change(row, {"children_along": count}, context.clock()), session
        )

    return store.transaction(work)
