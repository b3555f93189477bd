"""Put the successor in charge once she has accepted a hand-over."""

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import ActivityChanges
from services.activities.core.programme.store.writer import Announcement
from shared.people.mentions import is_mentioned
from shared.replicas.work_handovers import HandedOverWork


def take_over_work(handover: HandedOverWork, session: ClientSession, *, context: Context) -> None:
    """Pass on the predecessor's drafts, published activities and duties.

    Nothing else of an activity is validated again. One whose team was dissolved, for example, must
    still get its new person in charge. Finished activities go on naming the predecessor.
    """
    if "charge" not in handover.parts:
        return
    store = context.store
    predecessor = store.people.get_many([handover.predecessor_id])[handover.predecessor_id]
    activities = store.organiser_queries.list_in_charge(
        handover.predecessor_id, handover.paths, session=session
    )
    for activity in activities:
        changes: ActivityChanges = {"person_in_charge_id": handover.successor_id}
        if is_mentioned(activity.get("contact") or "", predecessor):
            changes["contact"] = None  # without one, the number of the person in charge is shown
        announcement = Announcement.of_changes(*changes)
        saved = store.activities.apply(activity, changes, context.clock(), announcement, session)
        if saved["status"] == "published":  # conflicts with a concurrent sign-up
            store.places.set_places(saved, saved["revision"], session)
    store.duties.hand_over(handover.predecessor_id, handover.successor_id, handover.paths, session)
